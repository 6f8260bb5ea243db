package io.davit.controllers.workloads.jobs;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyOnExitCodesRequirement;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyRule;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Evaluates a Job's pod failure policy for a failed pod.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-failure-policy">Pod failure
 *     policy</a>
 */
final class PodFailureRules {

    private PodFailureRules() {}

    /**
     * The result of the first matching rule.
     *
     * @param action {@code Count}, {@code Ignore}, {@code FailIndex} or {@code FailJob}
     * @param message why the Job fails
     */
    record RuleMatch(String action, String message) {

        boolean isIgnored() {
            return action.equals("Ignore");
        }
    }

    static final RuleMatch DEFAULT_MATCH = new RuleMatch("Count", "");

    static RuleMatch evaluate(Job job, Pod pod) {
        if (job.getSpec().getPodFailurePolicy() == null) {
            return DEFAULT_MATCH;
        }
        List<PodFailurePolicyRule> rules = job.getSpec().getPodFailurePolicy().getRules();
        for (int i = 0; i < rules.size(); i++) {
            PodFailurePolicyRule rule = rules.get(i);
            Optional<String> match = rule.getOnExitCodes() != null
                    ? matchOnExitCodes(pod, rule.getOnExitCodes())
                    : matchOnPodConditions(pod, rule);
            if (match.isPresent()) {
                return new RuleMatch(
                        rule.getAction(),
                        "%s matching %s rule at index %d".formatted(match.get(), rule.getAction(), i));
            }
        }
        return DEFAULT_MATCH;
    }

    private static Optional<String> matchOnExitCodes(Pod pod, PodFailurePolicyOnExitCodesRequirement desired) {
        return JobPods.containerStatuses(pod)
                .filter(status -> desired.getContainerName() == null
                        || desired.getContainerName().equals(status.getName()))
                .filter(status -> status.getState() != null && status.getState().getTerminated() != null)
                .filter(status -> matches(desired, status))
                .findFirst()
                .map(status -> "Container %s for pod %s failed with exit code %d"
                        .formatted(
                                status.getName(),
                                namespacedName(pod),
                                status.getState().getTerminated().getExitCode()));
    }

    private static boolean matches(PodFailurePolicyOnExitCodesRequirement desired, ContainerStatus status) {
        int code = status.getState().getTerminated().getExitCode();
        return code != 0
                && desired.getValues().contains(code) == desired.getOperator().equals("In");
    }

    private static Optional<String> matchOnPodConditions(Pod pod, PodFailurePolicyRule rule) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> rule.getOnPodConditions().stream()
                                .anyMatch(desired -> desired.getType().equals(condition.getType())
                                        && Objects.requireNonNullElse(desired.getStatus(), "True")
                                                .equals(condition.getStatus())))
                        .findFirst()
                        .map(PodCondition::getType)
                        .map(type -> "Pod %s has condition %s".formatted(namespacedName(pod), type));
    }

    private static String namespacedName(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }
}
