package io.davit.kubelet;

import io.davit.kubelet.access.PodContainers;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodReadinessGate;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the pod conditions that the kubelet owns. They are listed after those of other controllers. */
final class PodConditions {

    private static final String READY_CONDITION = "Ready";
    private static final String CONTAINERS_READY_CONDITION = "ContainersReady";
    private static final String INITIALIZED_CONDITION = "Initialized";
    private static final String READY_TO_START_CONTAINERS_CONDITION = "PodReadyToStartContainers";
    private static final String POD_SCHEDULED_CONDITION = "PodScheduled";
    private static final String DISRUPTION_TARGET_CONDITION = "DisruptionTarget";
    private static final Set<String> KUBELET_CONDITION_TYPES = Set.of(
            READY_TO_START_CONTAINERS_CONDITION,
            INITIALIZED_CONDITION,
            READY_CONDITION,
            CONTAINERS_READY_CONDITION,
            POD_SCHEDULED_CONDITION);

    private final Pod pod;
    private final List<PodCondition> previousConditions;
    private final Instant now;

    private PodConditions(Pod pod, List<PodCondition> previousConditions, Instant now) {
        this.pod = pod;
        this.previousConditions = previousConditions;
        this.now = now;
    }

    /** The reason why a condition is false. */
    private record ConditionFailure(String reason, @Nullable String message) {}

    /**
     * Returns the pod's conditions.
     *
     * @param status the current containers and phase, with the previous conditions
     */
    static List<PodCondition> compute(Pod pod, PodStatus status, boolean initialized, Instant now) {
        PodConditions conditions = new PodConditions(pod, status.getConditions(), now);
        List<PodCondition> all = new ArrayList<>();
        status.getConditions().stream()
                .filter(each -> !KUBELET_CONDITION_TYPES.contains(each.getType()))
                .forEach(all::add);
        Optional<ConditionFailure> containers = containersNotReadyReason(pod, status);
        boolean hasSandbox = !PodLifecycle.isTerminal(status.getPhase()) && status.getPodIP() != null;
        all.add(conditions.buildCondition(
                READY_TO_START_CONTAINERS_CONDITION,
                hasSandbox ? Optional.empty() : Optional.of(new ConditionFailure("", null))));
        all.add(conditions.buildCondition(
                INITIALIZED_CONDITION,
                initialized ? Optional.empty() : Optional.of(notInitializedReason(pod, status))));
        if (status.getPhase().equals("Succeeded")) {
            all.getLast().setReason("PodCompleted");
        }
        all.add(conditions.buildCondition(
                READY_CONDITION, containers.or(() -> readinessGatesNotReadyReason(pod, status))));
        all.add(conditions.buildCondition(CONTAINERS_READY_CONDITION, containers));
        all.add(conditions.buildCondition(POD_SCHEDULED_CONDITION, Optional.empty()));
        return all;
    }

    /** Returns the conditions of a pod that its node terminated. */
    static List<PodCondition> withDisruptionTarget(Pod pod, PodStatus status, String message, Instant now) {
        List<PodCondition> all = compute(pod, status, true, now);
        all.removeIf(each -> each.getType().equals(DISRUPTION_TARGET_CONDITION));
        all.addFirst(new PodConditionBuilder()
                .withType(DISRUPTION_TARGET_CONDITION)
                .withStatus("True")
                .withReason("TerminationByKubelet")
                .withMessage(message)
                .withLastTransitionTime(ContainerLifecycle.formatTime(now))
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .build());
        return all;
    }

    private PodCondition buildCondition(String type, Optional<ConditionFailure> falseReason) {
        String status = falseReason.isEmpty() ? "True" : "False";
        String since = previousConditions.stream()
                .filter(each -> each.getType().equals(type) && status.equals(each.getStatus()))
                .map(PodCondition::getLastTransitionTime)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> ContainerLifecycle.formatTime(now));
        return new PodConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(falseReason
                        .map(ConditionFailure::reason)
                        .filter(reason -> !reason.isEmpty())
                        .orElse(null))
                .withMessage(falseReason.map(ConditionFailure::message).orElse(null))
                .withLastTransitionTime(since)
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .build();
    }

    private static Optional<ConditionFailure> containersNotReadyReason(Pod pod, PodStatus status) {
        if (status.getPhase().equals("Succeeded")) {
            return Optional.of(new ConditionFailure("PodCompleted", null));
        }
        if (status.getPhase().equals("Failed")) {
            return Optional.of(new ConditionFailure("PodFailed", null));
        }
        Set<String> ready = Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(each -> Boolean.TRUE.equals(each.getReady()))
                .map(ContainerStatus::getName)
                .collect(Collectors.toSet());
        List<String> unready = PodContainers.longRunningContainers(pod)
                .map(Container::getName)
                .filter(name -> !ready.contains(name))
                .toList();
        return unready.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConditionFailure(
                        "ContainersNotReady", "containers with unready status: [" + String.join(" ", unready) + "]"));
    }

    private static Optional<ConditionFailure> readinessGatesNotReadyReason(Pod pod, PodStatus status) {
        List<String> problems = new ArrayList<>();
        for (PodReadinessGate gate : pod.getSpec().getReadinessGates()) {
            String type = gate.getConditionType();
            Optional<PodCondition> condition = status.getConditions().stream()
                    .filter(each -> each.getType().equals(type))
                    .findFirst();
            if (condition.isEmpty()) {
                problems.add("corresponding condition of pod readiness gate \"%s\" does not exist.".formatted(type));
            } else if (!condition.get().getStatus().equals("True")) {
                problems.add("the status of pod readiness gate \"%s\" is not \"True\", but %s"
                        .formatted(type, condition.get().getStatus()));
            }
        }
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConditionFailure("ReadinessGatesNotReady", String.join(", ", problems)));
    }

    private static ConditionFailure notInitializedReason(Pod pod, PodStatus status) {
        List<String> incomplete = new ArrayList<>();
        List<Container> containers = pod.getSpec().getInitContainers();
        for (int i = 0; i < containers.size(); i++) {
            if (!PodLifecycle.isInitContainerDone(
                    containers.get(i), status.getInitContainerStatuses().get(i))) {
                incomplete.add(containers.get(i).getName());
            }
        }
        return new ConditionFailure(
                "ContainersNotInitialized",
                "containers with incomplete status: [" + String.join(" ", incomplete) + "]");
    }
}
