package io.davit.operator;

/**
 * Thrown by an {@link External} method that has proof that its external resource no longer exists. Its stored result is
 * discarded, and it is called again with a new idempotency key.
 */
public final class Gone extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Gone(String message) {
        super(message);
    }
}
