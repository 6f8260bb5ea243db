package io.davit.operator;

/**
 * Thrown by a method that cannot succeed until somebody changes the resource or another object that the method takes. There are no retries.
 *
 * <p>The reason, one word in CamelCase, and the message become those of the {@code Ready} and {@code Stalled} conditions.
 */
public final class Stalled extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;

    public Stalled(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
