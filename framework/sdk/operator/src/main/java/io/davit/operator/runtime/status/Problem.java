package io.davit.operator.runtime.status;

import io.davit.operator.runtime.event.CredentialRedactor;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A reason why a resource is not ready.
 *
 * @param method the affected method, such as {@code database}, or null for the resource as a whole
 * @param reason a single CamelCase word
 * @param message a sentence
 * @param failedObject set if the problem is that an object has failed permanently
 * @param fault whether something is wrong, as opposed to taking its time. The operator also waits for some faults to end.
 */
public record Problem(
        @Nullable String method,
        Severity severity,
        String reason,
        String message,
        @Nullable FailedObject failedObject,
        boolean fault) {

    /**
     * An object that has failed permanently.
     *
     * @param argument whether the method waits for the object, and has not returned it
     */
    public record FailedObject(String name, boolean argument) {}

    /** The reason while an ordinary change takes effect. */
    public static final String PROGRESSING = "Progressing";

    /** The reasons for waiting that no healthy resource has. */
    private static final Set<String> FAULT_REASONS =
            Set.of("Exists", "MissingKind", "StateKeyMissing", "TargetUnavailable", "Timeout");

    /** Normalizes the reason and redacts credentials from the message. */
    public Problem {
        reason = ResourceConditions.normalizeReason(reason);
        message = CredentialRedactor.redact(message);
    }

    public Problem(
            @Nullable String method,
            Severity severity,
            String reason,
            String message,
            @Nullable FailedObject failedObject) {
        this(
                method,
                severity,
                reason,
                message,
                failedObject,
                severity != Severity.WAITING || FAULT_REASONS.contains(reason));
    }

    public Problem(@Nullable String method, Severity severity, String reason, String message) {
        this(method, severity, reason, message, null);
    }

    public Problem withMessage(String other) {
        return new Problem(method, severity, reason, other, failedObject, fault);
    }

    public Problem asFault() {
        return new Problem(method, severity, reason, message, failedObject, true);
    }

    /** How the problem can be resolved. */
    public enum Severity {
        /** Resolved by time or by a change to a watched object. */
        WAITING,
        /** May be resolved by a retry. */
        FAILED,
        /** Requires a change to the resource. */
        STALLED
    }

    @Override
    public String toString() {
        return method == null || startsWithMethod(method) ? message : method + ": " + message;
    }

    /** Whether the message begins with the method itself, as in {@code WebPages.door returned null}. */
    private boolean startsWithMethod(String methodName) {
        return message.substring(0, message.indexOf(' ') + 1).contains("." + methodName);
    }
}
