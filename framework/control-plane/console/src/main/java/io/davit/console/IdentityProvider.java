package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.registry.request.Caller;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Signs users in by redirecting their browser to another site. It keeps no state, so any server can continue a login.
 *
 * <p>All methods but {@link #name} may block, and report a failure with an {@link io.davit.model.error.ApiException}
 * whose message is shown to the user. Status 401 is final; any other failure is temporary.
 */
public interface IdentityProvider {

    /** Returns the name for the sign-in button. */
    String name();

    /**
     * Starts a login, at the end of which the provider redirects the browser to the given URI.
     *
     * @param silent whether the provider must fail instead of prompting the user
     */
    Redirect startLogin(String redirectUri, boolean silent);

    /**
     * Completes a login, or starts another attempt.
     *
     * @param pending as returned by {@link #startLogin} for the same browser
     * @param response the query that the provider added to the redirect URI
     */
    LoginStep completeLogin(String pending, Query response);

    /** Verifies the ID token and returns its user. */
    Caller authenticate(Tokens tokens);

    /** Confirms that the account still exists. Redeems the refresh token, if any, which may be valid only once. */
    Tokens refresh(Tokens tokens);

    /** Revokes the refresh token in the background. */
    void revoke(Tokens tokens);

    /**
     * Returns where to send the browser, if signing out is to end the provider's own session as well.
     *
     * @param returnUri where the provider should send the browser afterwards
     */
    Optional<String> logoutUrl(Tokens tokens, String returnUri);

    /** The progress of a login. */
    sealed interface LoginStep {}

    /**
     * The browser has to visit the provider.
     *
     * @param pending the secrets that are needed when it returns
     */
    record Redirect(String location, String pending) implements LoginStep {}

    /**
     * A completed login.
     *
     * @param expiry that of the ID token
     * @param refreshToken empty if the provider issued none
     * @param accessToken only kept if there is no refresh token, and the provider's UserInfo endpoint accepts it
     */
    record Tokens(
            String subject,
            String idToken,
            Instant expiry,
            String refreshToken,
            @Nullable String accessToken) implements LoginStep {

        /** Omits the tokens. */
        @Override
        public String toString() {
            return subject;
        }
    }
}
