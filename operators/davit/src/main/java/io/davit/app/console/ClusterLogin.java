package io.davit.app.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.app.client.ClientConfig;
import io.davit.app.client.ClientException;
import io.davit.app.client.RawApiClient;
import io.davit.console.IdentityProvider;
import io.davit.console.oidc.OidcSettings;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;

/**
 * Completes a login only if the cluster accepts its ID token. Otherwise the session would end with its first request,
 * and the user would not learn why.
 */
record ClusterLogin(IdentityProvider provider, OidcSettings settings, ClientConfig cluster)
        implements IdentityProvider {

    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public Redirect start(String redirectUri) {
        return provider.start(redirectUri);
    }

    @Override
    public Login complete(String pending, Query response) {
        Login login = provider.complete(pending, response);
        try {
            login.user().ifPresent(this::requireAccepted);
            return login;
        } catch (ApiException e) {
            login.end("");
            throw e;
        }
    }

    private void requireAccepted(Visitor user) {
        try (RawApiClient api = new RawApiClient(cluster.withToken(user.token()))) {
            if (api.get("/api").code() == 401) {
                throw new ApiException(
                        Reason.UNAUTHORIZED,
                        cluster.server() + " rejected the ID token: check that its API server trusts the issuer "
                                + settings.issuer() + " with the audience " + Json.quote(settings.clientId()));
            }
        } catch (ClientException e) {
            throw new ApiException(Reason.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }
}
