package io.davit.operator;

/**
 * A terminal error, thrown by a method that cannot succeed until the resource or another of its arguments changes. The
 * method is not retried.
 *
 * <p>The reason, a single CamelCase word, and the message are set on the {@code Ready} and {@code Stalled} conditions.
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
