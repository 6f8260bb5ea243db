package io.davit.registry.admission.podsecurity;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of evaluating a pod or a pod template.
 *
 * @param rejection the reason for rejecting it; empty if it is allowed
 * @param warning the warning for the client; empty if there is none
 * @param notes audit annotations, with unprefixed keys
 */
public record PodSecurityResult(String rejection, String warning, Map<String, String> notes) {

    private static final String ENFORCED = "enforce-policy";

    /** The result for any pod in a fully privileged namespace. */
    public static final PodSecurityResult ALLOWED =
            new PodSecurityResult("", "", Map.of(ENFORCED, LevelVersion.PRIVILEGED.toString()));

    /** Evaluates a pod, which may be rejected or cause a warning. */
    public static PodSecurityResult ofPod(NamespacePolicy policy, EvaluatedPod pod) {
        Trial trial = new Trial(policy, pod);
        String violations = trial.violations(policy.enforce());
        Map<String, String> notes = trial.notes();
        notes.put(ENFORCED, policy.enforce().toString());
        return violations.isEmpty()
                ? new PodSecurityResult("", trial.warning(), notes)
                : new PodSecurityResult("violates PodSecurity " + violations, "", notes);
    }

    /** Evaluates a pod template, which is never rejected. Its pods are checked when they are created. */
    public static PodSecurityResult ofTemplate(NamespacePolicy policy, EvaluatedPod template) {
        Trial trial = new Trial(policy, template);
        return new PodSecurityResult("", trial.warning(), trial.notes());
    }

    /** Caches a pod's results, because a policy often uses the same level and version for several modes. */
    private record Trial(NamespacePolicy policy, EvaluatedPod pod, Map<LevelVersion, String> cache) {

        Trial(NamespacePolicy policy, EvaluatedPod pod) {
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

        private String would(LevelVersion levelVersion) {
            String violations = violations(levelVersion);
            return violations.isEmpty() ? "" : "would violate PodSecurity " + violations;
        }

        /** Formats the level, version and violations; empty if there are no violations. */
        String violations(LevelVersion levelVersion) {
            return cache.computeIfAbsent(levelVersion, version -> {
                AggregateCheckResult result = Checks.find(version, pod);
                return result.isEmpty() ? "" : "\"" + version + "\": " + result.details();
            });
        }
    }
}
