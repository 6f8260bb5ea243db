package io.davit.admission.verdict;

import io.davit.model.error.Reason;
import java.util.List;
import java.util.Map;

/**
 * What one policy says about a request that it applies to.
 *
 * @param violations empty if the request passes
 * @param exception the name of the one that excuses the violations; empty if none does
 * @param annotations the policy's own for the audit event, by key
 * @param nanos how long the policy took
 */
public record Result(
        String policy, List<Violation> violations, String exception, Map<String, String> annotations, long nanos) {

    /** A rule that does not hold. */
    public record Violation(Action action, String message, Reason reason) {}

    /** In the words of metrics. */
    public enum Outcome {
        ALLOW,
        DENY,
        WARN,
        AUDIT,
        EXCEPTED
    }

    /** The violations that no exception excuses. */
    public List<Violation> counting() {
        return exception.isEmpty() ? violations : List.of();
    }

    /** The strictest action that follows. */
    public Outcome outcome() {
        if (violations.isEmpty()) {
            return Outcome.ALLOW;
        }
        if (!exception.isEmpty()) {
            return Outcome.EXCEPTED;
        }
        return has(Action.Deny) ? Outcome.DENY : has(Action.Warn) ? Outcome.WARN : Outcome.AUDIT;
    }

    private boolean has(Action action) {
        return violations.stream().anyMatch(each -> each.action() == action);
    }

    /** Each message once, whatever the actions. */
    public List<String> messages() {
        return violations.stream().map(Violation::message).distinct().toList();
    }
}
