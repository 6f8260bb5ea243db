package io.davit.app.console;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.apiserver.request.Query;
import io.davit.console.IdentityProvider;
import io.davit.console.oidc.OidcSettings;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.util.Optional;

/**
 * Completes a login only if the cluster accepts its ID token. Otherwise the session would end with its first request,
 * and the user would not learn why.
 */
record ClusterVerifyingIdentityProvider(IdentityProvider provider, OidcSettings settings, ClientConfig clientConfig)
        implements IdentityProvider {

    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public Redirect startLogin(String redirectUri, boolean silent) {
        return provider.startLogin(redirectUri, silent);
    }

    @Override
    public LoginStep completeLogin(String pending, Query response) {
        LoginStep step = provider.completeLogin(pending, response);
        if (step instanceof Tokens tokens) {
            try {
                requireAcceptedByCluster(tokens);
            } catch (ApiException e) {
                provider.revoke(tokens);
                throw e;
            }
        }
        return step;
    }

    @Override
    public Caller authenticate(Tokens tokens) {
        return provider.authenticate(tokens);
    }

    @Override
    public Tokens refresh(Tokens tokens) {
        return provider.refresh(tokens);
    }

    @Override
    public void revoke(Tokens tokens) {
        provider.revoke(tokens);
    }

    @Override
    public Optional<String> logoutUrl(Tokens tokens, String returnUri) {
        return provider.logoutUrl(tokens, returnUri);
    }

    private void requireAcceptedByCluster(Tokens tokens) {
        try (RawApiClient api = new RawApiClient(clientConfig.withToken(tokens.idToken()))) {
            if (api.get("/api").code() == 401) {
                throw new ApiException(
                        Reason.UNAUTHORIZED,
                        clientConfig.server() + " rejected the ID token: check that its API server trusts the issuer "
                                + settings.issuer() + " with the audience " + Json.quote(settings.clientId()));
            }
        } catch (ClientException e) {
            throw new ApiException(Reason.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }
}
