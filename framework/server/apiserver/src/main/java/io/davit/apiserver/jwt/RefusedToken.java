package io.davit.apiserver.jwt;

/** A token of a known issuer does not let in its owner. The message says why, without showing the token. */
final class RefusedToken extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RefusedToken(String message) {
        super(message, null, false, false);
    }
}
