package io.davit.operator.runtime.apply;

/** Thrown if a method returns an invalid result. The message names the method and the fix. */
public final class InvalidResultException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public InvalidResultException(String message) {
        super(message);
    }

    public static InvalidResultException forNull(String method) {
        return new InvalidResultException(
                method + " returned null; return a value, or an Optional if there may be none");
    }
}
