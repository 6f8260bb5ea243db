package io.davit.controllers.workloads.replicas;

import static io.davit.controllers.workloads.ReplicaCounts.nullIfZero;
import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.davit.controllers.workloads.PodStates;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetConditionBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Computes the status of a ReplicaSet from its pods. */
record ReplicaSetStatusCalculator(ReplicaSetSpec spec, List<Pod> active, List<Pod> terminating, Instant now) {

    private static final String REPLICA_FAILURE_CONDITION = "ReplicaFailure";

    /** A failure to create or delete pods. */
    record Failure(String reason, KubernetesClientException cause) {}

    ReplicaSetStatus toStatus(ReplicaSetStatus before, Long generation, Optional<Failure> failure) {
        Map<String, String> labels =
                Objects.requireNonNullElse(spec.getTemplate().getMetadata().getLabels(), Map.of());
        return new ReplicaSetStatusBuilder()
                .withReplicas(active.size())
                .withFullyLabeledReplicas(nullIfZero((int) active.stream()
                        .filter(pod -> Objects.requireNonNullElse(
                                        pod.getMetadata().getLabels(), Map.<String, String>of())
                                .entrySet()
                                .containsAll(labels.entrySet()))
                        .count()))
                .withReadyReplicas(nullIfZero(
                        (int) active.stream().filter(PodStates::isReady).count()))
                .withAvailableReplicas(nullIfZero((int) active.stream()
                        .flatMap(pod -> PodStates.availableAt(pod, minReadySeconds()).stream())
                        .filter(time -> !time.isAfter(now))
                        .count()))
                .withTerminatingReplicas(terminating.size())
                .withObservedGeneration(generation)
                .withConditions(computeConditions(before.getConditions(), failure))
                .build();
    }

    /** Returns when the next ready pod becomes available. */
    Optional<Instant> nextAvailableTime() {
        return active.stream()
                .flatMap(pod -> PodStates.availableAt(pod, minReadySeconds()).stream())
                .filter(time -> time.isAfter(now))
                .min(Comparator.naturalOrder());
    }

    private int minReadySeconds() {
        return orZero(spec.getMinReadySeconds());
    }

    private List<ReplicaSetCondition> computeConditions(List<ReplicaSetCondition> before, Optional<Failure> failure) {
        List<ReplicaSetCondition> conditions = new ArrayList<>(before);
        boolean failed = conditions.stream().anyMatch(each -> each.getType().equals(REPLICA_FAILURE_CONDITION));
        if (failure.isEmpty()) {
            conditions.removeIf(each -> each.getType().equals(REPLICA_FAILURE_CONDITION));
        } else if (!failed) {
            conditions.add(new ReplicaSetConditionBuilder()
                    .withType(REPLICA_FAILURE_CONDITION)
                    .withStatus("True")
                    .withReason(failure.get().reason())
                    .withMessage(failure.get().cause().getMessage())
                    .withLastTransitionTime(now.truncatedTo(ChronoUnit.SECONDS).toString())
                    .build());
        }
        return conditions;
    }
}
