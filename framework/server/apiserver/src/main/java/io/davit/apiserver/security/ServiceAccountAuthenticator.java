package io.davit.apiserver.security;

import io.davit.apiserver.account.ServiceAccountToken;
import io.davit.apiserver.account.ServiceAccountTokenIssuer;
import io.davit.apiserver.published.LegacyTokenTracker;
import io.davit.registry.request.Caller;
import io.davit.registry.subresource.TokenGrant.BoundObject;
import org.jspecify.annotations.Nullable;

/** Authenticates service account tokens that this server signed. */
public final class ServiceAccountAuthenticator implements Authenticator {

    private final ServiceAccountTokenIssuer tokenIssuer;
    private final LegacyTokenTracker legacyTokenTracker;

    public ServiceAccountAuthenticator(ServiceAccountTokenIssuer tokenIssuer, LegacyTokenTracker legacyTokenTracker) {
        this.tokenIssuer = tokenIssuer;
        this.legacyTokenTracker = legacyTokenTracker;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (credentials.token().isEmpty()) {
            return null;
        }
        ClientConnection connection = credentials.connection();
        ServiceAccountToken token = connection == null
                ? tokenIssuer.parseAndVerify(credentials.token())
                : connection.parseServiceAccountToken(credentials.token(), tokenIssuer::parseAndVerify);
        Caller account = token == null
                ? null
                : tokenIssuer.authenticate(token, credentials.audiences(), credentials::recordRejection);
        if (token == null || account == null) {
            return null;
        }
        BoundObject secret = token.boundObjects().get("secret");
        if (secret != null) {
            legacyTokenTracker.recordUse(token.namespace(), secret.name());
        }
        return new Identity(account, token.audiences());
    }
}
