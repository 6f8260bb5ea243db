package io.davit.admission.verdict;

import io.davit.model.error.Reason;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The result of evaluating one policy against a matching request.
 *
 * @param violations empty if the request passes
 * @param exceptionName the name of the exception that exempts the violations or skips the mutation; empty if there is none
 * @param auditAnnotations the policy's audit annotations, by key
 * @param durationNanos the evaluation time
 */
public record Result(
        String policy,
        List<Violation> violations,
        String exceptionName,
        Map<String, String> auditAnnotations,
        long durationNanos) {

    /**
     * A failed validation.
     *
     * @param validation the index of the CEL validation that is false; empty for an error or a Java policy
     */
    public record Violation(Action action, String message, Reason reason, Cause cause, OptionalInt validation) {

        public Violation(Action action, String message, Reason reason, Cause cause) {
            this(action, message, reason, cause, OptionalInt.empty());
        }

        public Violation(Action action, String message, Reason reason) {
            this(action, message, reason, Cause.POLICY);
        }

        Violation asWarning() {
            return new Violation(Action.Warn, message, reason, cause, validation);
        }

        Violation withCause(Cause other) {
            return new Violation(action, message, reason, other, validation);
        }

        Violation withNote(String note) {
            return new Violation(action, message + "; " + note, reason, cause, validation);
        }
    }

    /** What a violation results from. */
    public enum Cause {
        /** The policy's verdict on the request, or an error in the policy. */
        POLICY,
        /** The policy reads objects that were evicted from the cache, so its verdict is unknown. */
        EVICTED_OBJECTS,
        /** The policy verifies images, and was evaluated outside the webhook service, so its verdict is unknown. */
        SKIPPED_VERIFICATION
    }

    /** The outcome, as labeled in metrics. */
    public enum Outcome {
        ALLOW,
        DENY,
        WARN,
        AUDIT,
        EXCEPTED
    }

    /** Returns the violations that are not exempt. */
    public List<Violation> nonExemptViolations() {
        return exceptionName.isEmpty() ? violations : List.of();
    }

    /** Returns the strictest resulting action. */
    public Outcome outcome() {
        if (!exceptionName.isEmpty()) {
            return Outcome.EXCEPTED;
        }
        if (violations.isEmpty()) {
            return Outcome.ALLOW;
        }
        return hasAction(Action.Deny) ? Outcome.DENY : hasAction(Action.Warn) ? Outcome.WARN : Outcome.AUDIT;
    }

    public boolean isAudited() {
        return !nonExemptViolations().isEmpty() && hasAction(Action.Audit);
    }

    private boolean hasAction(Action action) {
        return violations.stream().anyMatch(each -> each.action() == action);
    }

    /** Returns the distinct messages, regardless of action. */
    public List<String> messages() {
        return violations.stream().map(Violation::message).distinct().toList();
    }
}
