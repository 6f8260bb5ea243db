package io.davit.operator;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a method that cannot give its result yet. It is called again when something that it takes changes, and after growing pauses.
 *
 * <p>The reason, one word in CamelCase, and the message become those of the {@code Ready} condition.
 */
public final class Waiting extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;
    private @Nullable Duration pause;

    public Waiting(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Calls again after this time instead of growing pauses. */
    public Waiting retryAfter(Duration given) {
        pause = given;
        return this;
    }

    public String reason() {
        return reason;
    }

    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(pause);
    }
}
