package io.davit.apiserver.jwt;

/** Thrown when a token from a known issuer is rejected. The message gives the reason and never contains the token. */
public final class InvalidTokenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InvalidTokenException(String message) {
        super(message, null, false, false);
    }
}
