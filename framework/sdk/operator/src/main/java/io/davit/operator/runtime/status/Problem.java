package io.davit.operator.runtime.status;

import io.davit.operator.runtime.event.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * Why a resource is not ready.
 *
 * @param method that could not do its part, such as {@code database}; null where it concerns the resource as a whole
 * @param reason one word in CamelCase
 * @param message a sentence
 */
public record Problem(@Nullable String method, Severity severity, String reason, String message) {

    /** Whatever a method threw becomes a valid reason, and a message without credentials. */
    public Problem {
        reason = Conditions.reason(reason);
        message = Credentials.redact(message);
    }

    /** What it takes until it is solved. */
    public enum Severity {
        /** Time, or a change of something that is watched. */
        WAITING,
        /** Another try, later. */
        FAILED,
        /** Somebody who changes the resource. */
        STALLED
    }

    @Override
    public String toString() {
        return method == null || isNamed(method) ? message : method + ": " + message;
    }

    /** Whether the message begins with the method itself, as in {@code WebPages.door returned null}. */
    private boolean isNamed(String given) {
        return message.substring(0, message.indexOf(' ') + 1).contains("." + given);
    }
}
