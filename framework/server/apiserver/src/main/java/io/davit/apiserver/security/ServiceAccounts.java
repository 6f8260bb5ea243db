package io.davit.apiserver.security;

import io.davit.apiserver.account.AccountToken;
import io.davit.apiserver.account.AccountTokens;
import io.davit.apiserver.published.TokenUse;
import io.davit.registry.request.Caller;
import io.davit.registry.subresource.TokenGrant.Named;
import org.jspecify.annotations.Nullable;

/** Authenticates service account tokens that this server signed. */
public final class ServiceAccounts implements Authenticator {

    private final AccountTokens tokens;
    private final TokenUse use;

    public ServiceAccounts(AccountTokens tokens, TokenUse use) {
        this.tokens = tokens;
        this.use = use;
    }

    @Override
    public @Nullable Identity identify(Credentials shown) {
        if (shown.token().isEmpty()) {
            return null;
        }
        ClientConnection connection = shown.connection();
        AccountToken token =
                connection == null ? tokens.read(shown.token()) : connection.accountToken(shown.token(), tokens::read);
        Caller account = token == null ? null : tokens.caller(token, shown.audiences(), shown::reject);
        if (token == null || account == null) {
            return null;
        }
        Named secret = token.bound().get("secret");
        if (secret != null) {
            use.note(token.namespace(), secret.name());
        }
        return new Identity(account, token.audiences());
    }
}
