package io.davit.registry.admission.podsecurity;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of evaluating a pod or a pod template.
 *
 * @param rejectionReason the reason for rejecting it; empty if it is allowed
 * @param warning the warning for the client; empty if there is none
 * @param auditAnnotations audit annotations, with unprefixed keys
 */
public record PodSecurityResult(String rejectionReason, String warning, Map<String, String> auditAnnotations) {

    private static final String ENFORCE_POLICY_ANNOTATION = "enforce-policy";

    /** The result for any pod in a fully privileged namespace. */
    public static final PodSecurityResult ALLOWED =
            new PodSecurityResult("", "", Map.of(ENFORCE_POLICY_ANNOTATION, LevelVersion.PRIVILEGED.toString()));

    /** Evaluates a pod, which may be rejected or cause a warning. */
    public static PodSecurityResult ofPod(NamespacePolicy policy, EvaluatedPod pod) {
        Evaluation evaluation = new Evaluation(policy, pod);
        String violations = evaluation.formatViolations(policy.enforceLevel());
        Map<String, String> annotations = evaluation.auditAnnotations();
        annotations.put(ENFORCE_POLICY_ANNOTATION, policy.enforceLevel().toString());
        return violations.isEmpty()
                ? new PodSecurityResult("", evaluation.warning(), annotations)
                : new PodSecurityResult("violates PodSecurity " + violations, "", annotations);
    }

    /** Evaluates a pod template, which is never rejected. Its pods are checked when they are created. */
    public static PodSecurityResult ofTemplate(NamespacePolicy policy, EvaluatedPod template) {
        Evaluation evaluation = new Evaluation(policy, template);
        return new PodSecurityResult("", evaluation.warning(), evaluation.auditAnnotations());
    }

    /** Caches a pod's results, because a policy often uses the same level and version for several modes. */
    private record Evaluation(NamespacePolicy policy, EvaluatedPod pod, Map<LevelVersion, String> cache) {

        Evaluation(NamespacePolicy policy, EvaluatedPod pod) {
            this(policy, pod, new HashMap<>());
        }

        String warning() {
            return wouldViolateMessage(policy.warnLevel());
        }

        Map<String, String> auditAnnotations() {
            Map<String, String> annotations = new TreeMap<>();
            if (!policy.errors().isEmpty()) {
                annotations.put("error", "Failed to parse policy: " + policy.formatErrors());
            }
            String violations = wouldViolateMessage(policy.auditLevel());
            if (!violations.isEmpty()) {
                annotations.put("audit-violations", violations);
            }
            return annotations;
        }

        private String wouldViolateMessage(LevelVersion levelVersion) {
            String violations = formatViolations(levelVersion);
            return violations.isEmpty() ? "" : "would violate PodSecurity " + violations;
        }

        /** Formats the level, version and violations; empty if there are no violations. */
        String formatViolations(LevelVersion levelVersion) {
            return cache.computeIfAbsent(levelVersion, version -> {
                AggregateCheckResult result = Checks.evaluate(version, pod);
                return result.isEmpty() ? "" : "\"" + version + "\": " + result.details();
            });
        }
    }
}
