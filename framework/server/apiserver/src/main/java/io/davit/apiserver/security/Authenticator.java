package io.davit.apiserver.security;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the user of a request, for example from a client certificate, a token or proxy headers. For each request,
 * the server tries its authenticators in order until one succeeds.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/">Authenticating</a>
 */
@FunctionalInterface
public interface Authenticator {

    /** Returns the identity for the credentials, or null to defer to the next authenticator. Must be thread-safe. */
    @Nullable
    Identity identify(Credentials credentials);

    /**
     * Returns whether authenticating these credentials may block on disk or network I/O. If so, {@link #identify} runs
     * on a separate thread and does not delay other requests.
     */
    default boolean waits(Credentials credentials) {
        return false;
    }
}
