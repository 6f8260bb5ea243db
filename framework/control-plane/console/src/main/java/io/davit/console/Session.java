package io.davit.console;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.console.IdentityProvider.Tokens;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a session secret or a one-time code stands for. It is stored as JSON.
 *
 * @param visitor the user at the time of sign-in
 * @param tokens determine the user of each request, if the user signed in through an identity provider
 * @param refresh the last attempt to refresh these tokens
 */
record Session(
        Visitor visitor, @Nullable Tokens tokens, @Nullable RefreshAttempt refresh) {

    /**
     * An attempt to refresh the tokens.
     *
     * @param until no other attempt starts before this time
     * @param failure empty while the attempt is in progress
     */
    record RefreshAttempt(Instant until, String failure) {}

    static Session of(Visitor visitor) {
        return new Session(visitor, null, null);
    }

    Session with(Tokens refreshed) {
        return new Session(visitor, refreshed, null);
    }

    Session with(RefreshAttempt attempt) {
        return new Session(visitor, tokens, attempt);
    }
}
