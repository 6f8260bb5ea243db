package io.davit.console;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.apiserver.security.SavedCredentials;
import io.davit.console.IdentityProvider.Tokens;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a session secret or a one-time code stands for. It is stored as JSON.
 *
 * <p>A session is only as good as the credential that started it, which is verified again for each request: a bearer
 * token, a provider's tokens, or other credentials such as a password. A client certificate cannot be revoked, so it
 * counts until it expires, like an ID token that the provider cannot confirm. A session with none of these is that of an authenticating proxy, and names no user by itself.
 *
 * @param visitor the user at the time of sign-in
 * @param credentials those of a user without a token or a certificate
 * @param tokens determine the user of each request, if the user signed in through an identity provider
 * @param confirmed when the provider last issued or accepted these tokens
 * @param refresh the last attempt to refresh these tokens
 */
record Session(
        Visitor visitor,
        @Nullable SavedCredentials credentials,
        @Nullable Tokens tokens,
        @Nullable Instant confirmed,
        @Nullable RefreshAttempt refresh) {

    /**
     * An attempt to refresh the tokens.
     *
     * @param until no other attempt starts before this time
     * @param failure empty while the attempt is in progress
     */
    record RefreshAttempt(Instant until, String failure) {}

    static Session of(Visitor visitor) {
        return new Session(visitor, null, null, null, null);
    }

    Session with(SavedCredentials saved) {
        return new Session(visitor, saved, null, null, null);
    }

    Session with(Tokens refreshed, Instant now) {
        return new Session(visitor, null, refreshed, now, null);
    }

    Session with(RefreshAttempt attempt) {
        return new Session(visitor, credentials, tokens, confirmed, attempt);
    }

    boolean hasToken() {
        return tokens != null || !visitor.token().isEmpty();
    }

    boolean hasCertificate() {
        return visitor.notAfter().isBefore(Instant.MAX);
    }

    boolean dependsOnProxy() {
        return !hasToken() && !hasCertificate() && credentials == null;
    }
}
