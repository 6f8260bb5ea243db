package io.davit.apiserver.security;

import org.jspecify.annotations.Nullable;

/**
 * One way to find out who makes a request: by a client certificate, a kind of token, the headers of a proxy. The server asks its
 * authenticators in order, with every request, until one knows the client.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/">Authenticating</a>
 */
@FunctionalInterface
public interface Authenticator {

    /**
     * Who has shown these credentials; null when this authenticator does not know, so that the next one is asked. Many threads may ask at once.
     */
    @Nullable
    Identity identify(Credentials shown);

    /**
     * Whether the answer to these credentials may take more than a moment, since a disk or another server is asked. Then a thread of its own waits for
     * it, and no other request does.
     */
    default boolean waits(Credentials shown) {
        return false;
    }
}
