package io.davit.registry.admission.podsecurity;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of evaluating a pod or a pod template.
 *
 * @param refusal the reason for rejecting it; empty if it is allowed
 * @param warning the warning for the client; empty if there is none
 * @param notes audit annotations, with unprefixed keys
 */
public record Judgement(String refusal, String warning, Map<String, String> notes) {

    private static final String ENFORCED = "enforce-policy";

    /** The result for any pod in a fully privileged namespace. */
    public static final Judgement ALLOWED = new Judgement("", "", Map.of(ENFORCED, Standard.PRIVILEGED.toString()));

    /** Evaluates a pod, which may be rejected or cause a warning. */
    public static Judgement ofPod(Policy policy, Pod pod) {
        Trial trial = new Trial(policy, pod);
        String violations = trial.violations(policy.enforce());
        Map<String, String> notes = trial.notes();
        notes.put(ENFORCED, policy.enforce().toString());
        return violations.isEmpty()
                ? new Judgement("", trial.warning(), notes)
                : new Judgement("violates PodSecurity " + violations, "", notes);
    }

    /** Evaluates a pod template, which is never rejected. Its pods are checked when they are created. */
    public static Judgement ofTemplate(Policy policy, Pod template) {
        Trial trial = new Trial(policy, template);
        return new Judgement("", trial.warning(), trial.notes());
    }

    /** Caches a pod's results, because a policy often uses the same level and version for several modes. */
    private record Trial(Policy policy, Pod pod, Map<Standard, String> known) {

        Trial(Policy policy, Pod pod) {
            this(policy, pod, new HashMap<>());
        }

        String warning() {
            return would(policy.warn());
        }

        Map<String, String> notes() {
            Map<String, String> notes = new TreeMap<>();
            if (!policy.errors().isEmpty()) {
                notes.put("error", "Failed to parse policy: " + policy.problems());
            }
            String violations = would(policy.audit());
            if (!violations.isEmpty()) {
                notes.put("audit-violations", violations);
            }
            return notes;
        }

        private String would(Standard standard) {
            String violations = violations(standard);
            return violations.isEmpty() ? "" : "would violate PodSecurity " + violations;
        }

        /** Formats the level, version and violations; empty if there are no violations. */
        String violations(Standard standard) {
            return known.computeIfAbsent(standard, asked -> {
                Findings found = Checks.find(asked, pod);
                return found.isEmpty() ? "" : "\"" + asked + "\": " + found.details();
            });
        }
    }
}
