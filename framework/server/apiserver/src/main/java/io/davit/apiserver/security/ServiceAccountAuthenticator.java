package io.davit.apiserver.security;

import io.davit.apiserver.account.ServiceAccountToken;
import io.davit.apiserver.account.ServiceAccountTokenIssuer;
import io.davit.apiserver.published.LegacyTokenTracker;
import io.davit.registry.request.Caller;
import io.davit.registry.subresource.TokenGrant.BoundObject;
import org.jspecify.annotations.Nullable;

/** Authenticates service account tokens that this server signed. */
public final class ServiceAccountAuthenticator implements Authenticator {

    private final ServiceAccountTokenIssuer tokens;
    private final LegacyTokenTracker use;

    public ServiceAccountAuthenticator(ServiceAccountTokenIssuer tokens, LegacyTokenTracker use) {
        this.tokens = tokens;
        this.use = use;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (credentials.token().isEmpty()) {
            return null;
        }
        ClientConnection connection = credentials.connection();
        ServiceAccountToken token = connection == null
                ? tokens.read(credentials.token())
                : connection.accountToken(credentials.token(), tokens::read);
        Caller account = token == null ? null : tokens.caller(token, credentials.audiences(), credentials::reject);
        if (token == null || account == null) {
            return null;
        }
        BoundObject secret = token.bound().get("secret");
        if (secret != null) {
            use.recordUse(token.namespace(), secret.name());
        }
        return new Identity(account, token.audiences());
    }
}
