package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Frontend.Visitor;
import java.util.Optional;

/**
 * Signs users in by redirecting their browser to another site. All methods but {@link #name} may block, and report a
 * failure with an {@link io.davit.model.error.ApiException} whose message is shown to the user.
 */
public interface IdentityProvider {

    /** Returns the name for the sign-in button. */
    String name();

    /** Starts a login, at the end of which the provider redirects the browser to the given URI. */
    Redirect start(String redirectUri);

    /**
     * Completes a login.
     *
     * @param pending as returned by {@link #start} to the same browser
     * @param response the query that the provider added to the redirect URI
     */
    Login complete(String pending, Query response);

    /**
     * The first step of a login.
     *
     * @param location where to send the browser
     * @param pending an opaque value that the browser keeps until it returns
     */
    record Redirect(String location, String pending) {}

    /** A completed login. Thread-safe. */
    interface Login {

        /**
         * Returns the user and their current token, renewing it if necessary. Once it is empty, the login has ended for
         * good.
         */
        Optional<Visitor> user();

        /**
         * Ends the login.
         *
         * @param returnUri where the provider should send the browser afterwards
         * @return where to send the browser, if the provider's own session is to end as well
         */
        Optional<String> end(String returnUri);
    }
}
