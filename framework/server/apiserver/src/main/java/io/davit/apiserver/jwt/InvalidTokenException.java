package io.davit.apiserver.jwt;

/** Thrown when a token from a known issuer is rejected. The message gives the reason and never contains the token. */
public final class InvalidTokenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean temporary;

    InvalidTokenException(String message) {
        this(message, false);
    }

    InvalidTokenException(String message, boolean temporary) {
        super(message, null, false, false);
        this.temporary = temporary;
    }

    /** Returns whether the token could not be verified, and may be accepted later. */
    public boolean isTemporary() {
        return temporary;
    }
}
