package io.davit.operator;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a method that cannot produce its result yet. The method is retried with exponential backoff, and whenever
 * one of its arguments changes.
 *
 * <p>The reason, a single CamelCase word, and the message are set on the {@code Ready} condition.
 */
public final class Waiting extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;
    private @Nullable Duration retryDelay;

    public Waiting(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Retries after the given delay instead of using exponential backoff. */
    public Waiting retryAfter(Duration newDelay) {
        retryDelay = newDelay;
        return this;
    }

    public String reason() {
        return reason;
    }

    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryDelay);
    }
}
