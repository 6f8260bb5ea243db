package io.davit.operator.runtime.reconcile.step;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Recognizes the pods that a ReplicaSet or a Job has given up and replaced. Those controllers do not delete a failed pod,
 * and a pod on an unreachable node never finishes terminating, so waiting for either would not end.
 *
 * <p>A pod records neither its predecessor nor its position among its controller's pods, so only the creation times relate
 * them. A pod from the same second counts as a successor, because the kubelet can reject a pod within a second, and
 * that pod would otherwise be awaited forever.
 */
final class ReplacedPods {
    private static final String COMPLETION_INDEX = "batch.kubernetes.io/job-completion-index";

    private ReplacedPods() {}

    /** Returns the objects without the replaced pods. A pod remains until the list has a successor for it. */
    static List<?> removeFrom(List<?> objects) {
        Map<String, String> latestCreationByRole = new HashMap<>();
        for (Object each : objects) {
            if (each instanceof Pod pod && !isGivenUp(pod)) {
                roleOf(pod)
                        .ifPresent(role -> latestCreationByRole.merge(
                                role, creationOf(pod), BinaryOperator.maxBy(String::compareTo)));
            }
        }
        return objects.stream()
                .filter(each -> !(each instanceof Pod pod
                        && isGivenUp(pod)
                        && roleOf(pod)
                                .map(latestCreationByRole::get)
                                .filter(latest -> latest.compareTo(creationOf(pod)) >= 0)
                                .isPresent()))
                .toList();
    }

    /** A pod that should run forever has the phase {@code Succeeded} after a graceful shutdown of its node. */
    private static boolean isGivenUp(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return pod.isMarkedForDeletion()
                || "Failed".equals(phase)
                || ("Succeeded".equals(phase) && "Always".equals(pod.getSpec().getRestartPolicy()));
    }

    /** Returns what a pod has in common with its successor; empty if its controller deletes it first. */
    private static Optional<String> roleOf(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst()
                .flatMap(controller -> roleOf(pod, controller))
                .map(role -> pod.getMetadata().getNamespace() + "/" + role);
    }

    private static Optional<String> roleOf(Pod pod, OwnerReference controller) {
        return switch (controller.getKind()) {
            // The successor may belong to a later ReplicaSet of the same Deployment.
            case "ReplicaSet" ->
                Optional.of(controller
                        .getName()
                        .replace("-" + pod.getMetadata().getLabels().get("pod-template-hash"), ""));
            case "ReplicationController", "Job" ->
                Optional.of(controller.getUid() + "/"
                        + Annotations.get(pod, COMPLETION_INDEX).orElse(""));
            default -> Optional.empty();
        };
    }

    /** Kubernetes writes it in UTC and in whole seconds, so the order of the texts is that of the times. */
    private static String creationOf(Pod pod) {
        return pod.getMetadata().getCreationTimestamp();
    }
}
