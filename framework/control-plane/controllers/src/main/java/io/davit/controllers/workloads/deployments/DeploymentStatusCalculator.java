package io.davit.controllers.workloads.deployments;

import static io.davit.controllers.workloads.ReplicaCounts.nullIfZero;
import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentConditionBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes the status of a Deployment, including the progress of its rollout.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#deployment-status">Deployment
 *     status</a>
 */
final class DeploymentStatusCalculator {

    private static final String PROGRESSING_CONDITION = "Progressing";
    private static final String AVAILABLE_CONDITION = "Available";
    private static final String REPLICA_FAILURE_CONDITION = "ReplicaFailure";
    private static final String NEW_REPLICA_SET_AVAILABLE_REASON = "NewReplicaSetAvailable";
    private static final String TIMED_OUT_REASON = "ProgressDeadlineExceeded";
    private static final String PAUSED_REASON = "DeploymentPaused";
    private static final int NO_PROGRESS_DEADLINE = Integer.MAX_VALUE;

    private final Deployment deployment;
    private final Instant now;
    private final List<DeploymentCondition> conditions;
    private int collisionCount;

    DeploymentStatusCalculator(Deployment deployment, Instant now) {
        this.deployment = deployment;
        this.now = now;
        this.conditions = new ArrayList<>(previousStatus().getConditions());
        this.collisionCount = orZero(previousStatus().getCollisionCount());
    }

    private DeploymentStatus previousStatus() {
        return deployment.getStatus() == null ? new DeploymentStatus() : deployment.getStatus();
    }

    int collisionCount() {
        return collisionCount;
    }

    /** Increments the collision count after a name collision, so that the next ReplicaSet gets a different hash. */
    void incrementCollisionCount() {
        collisionCount++;
    }

    boolean hasProgressDeadline() {
        Integer deadline = deployment.getSpec().getProgressDeadlineSeconds();
        return deadline != null && deadline != NO_PROGRESS_DEADLINE;
    }

    void onReplicaSetFound(ReplicaSet set) {
        if (hasProgressDeadline() && findCondition(PROGRESSING_CONDITION).isEmpty()) {
            setProgressing("True", "FoundNewReplicaSet", "Found new replica set \"%s\"".formatted(name(set)));
        }
    }

    void onReplicaSetCreated(ReplicaSet set) {
        if (hasProgressDeadline()) {
            setProgressing("True", "NewReplicaSetCreated", "Created new replica set \"%s\"".formatted(name(set)));
        }
    }

    void onCreateFailed(String message) {
        if (hasProgressDeadline()) {
            setProgressing("False", "ReplicaSetCreateError", message);
        }
    }

    /** Reports that the rollout is paused or resumed. */
    void updatePausedCondition() {
        String reason = findCondition(PROGRESSING_CONDITION)
                .map(DeploymentCondition::getReason)
                .orElse("");
        if (!hasProgressDeadline() || reason.equals(TIMED_OUT_REASON)) {
            return;
        }
        boolean paused = Boolean.TRUE.equals(deployment.getSpec().getPaused());
        if (paused && !reason.equals(PAUSED_REASON)) {
            setProgressing("Unknown", PAUSED_REASON, "Deployment is paused");
        } else if (!paused && reason.equals(PAUSED_REASON)) {
            setProgressing("Unknown", "DeploymentResumed", "Deployment is resumed");
        }
    }

    /** Computes the replica counts and the {@code Available} condition. */
    DeploymentStatus calculateStatus(Rollout rollout, @Nullable ReplicaSet current, List<ReplicaSet> all) {
        int available = sum(all, ReplicaSetStatus::getAvailableReplicas);
        int desired = all.stream().mapToInt(set -> set.getSpec().getReplicas()).sum();
        if (available >= rollout.minAvailable()) {
            setCondition(
                    AVAILABLE_CONDITION, "True", "MinimumReplicasAvailable", "Deployment has minimum availability.");
        } else {
            setCondition(
                    AVAILABLE_CONDITION,
                    "False",
                    "MinimumReplicasUnavailable",
                    "Deployment does not have minimum availability.");
        }
        return new DeploymentStatusBuilder()
                .withObservedGeneration(deployment.getMetadata().getGeneration())
                .withReplicas(nullIfZero(sum(all, ReplicaSetStatus::getReplicas)))
                .withUpdatedReplicas(
                        nullIfZero(current == null ? 0 : sum(List.of(current), ReplicaSetStatus::getReplicas)))
                .withReadyReplicas(nullIfZero(sum(all, ReplicaSetStatus::getReadyReplicas)))
                .withAvailableReplicas(nullIfZero(available))
                .withUnavailableReplicas(nullIfZero(Math.max(0, desired - available)))
                .withTerminatingReplicas(sum(all, ReplicaSetStatus::getTerminatingReplicas))
                .withCollisionCount(nullIfZero(collisionCount))
                .withConditions(conditions)
                .build();
    }

    /** Like {@link #calculateStatus}, and also computes the {@code Progressing} condition. */
    DeploymentStatus calculateStatusWithProgress(Rollout rollout, @Nullable ReplicaSet current, List<ReplicaSet> all) {
        DeploymentStatus status = calculateStatus(rollout, current, all);
        if (!hasProgressDeadline()) {
            conditions.removeIf(each -> each.getType().equals(PROGRESSING_CONDITION));
        } else if (!(allReplicasUpdated(status) && progressingReason().equals(NEW_REPLICA_SET_AVAILABLE_REASON))) {
            String name = current == null
                    ? "Deployment \"%s\"".formatted(deployment.getMetadata().getName())
                    : "ReplicaSet \"%s\"".formatted(name(current));
            if (isComplete(status)) {
                setProgressing("True", NEW_REPLICA_SET_AVAILABLE_REASON, name + " has successfully progressed.");
            } else if (hasProgressed(status)) {
                String since = findCondition(PROGRESSING_CONDITION)
                        .filter(each -> each.getStatus().equals("True"))
                        .map(DeploymentCondition::getLastTransitionTime)
                        .orElseGet(this::timestamp);
                conditions.removeIf(each -> each.getType().equals(PROGRESSING_CONDITION));
                conditions.add(newCondition(
                        PROGRESSING_CONDITION, "True", "ReplicaSetUpdated", name + " is progressing.", since));
            } else if (progressDeadline().filter(end -> !end.isAfter(now)).isPresent()) {
                setProgressing("False", TIMED_OUT_REASON, name + " has timed out progressing.");
            }
        }
        copyReplicaFailure(current, all);
        return new DeploymentStatusBuilder(status).withConditions(conditions).build();
    }

    /** Returns the progress deadline; empty if the rollout is complete or cannot time out. */
    Optional<Instant> progressDeadline() {
        return hasProgressDeadline()
                        && !progressingReason().equals(NEW_REPLICA_SET_AVAILABLE_REASON)
                        && !progressingReason().equals(TIMED_OUT_REASON)
                ? findCondition(PROGRESSING_CONDITION)
                        .map(each -> Instant.parse(each.getLastUpdateTime())
                                .plusSeconds(deployment.getSpec().getProgressDeadlineSeconds()))
                : Optional.empty();
    }

    boolean isComplete(DeploymentStatus status) {
        int replicas = deployment.getSpec().getReplicas();
        return orZero(status.getUpdatedReplicas()) == replicas
                && orZero(status.getReplicas()) == replicas
                && orZero(status.getAvailableReplicas()) == replicas;
    }

    private static boolean allReplicasUpdated(DeploymentStatus status) {
        return orZero(status.getReplicas()) == orZero(status.getUpdatedReplicas());
    }

    private boolean hasProgressed(DeploymentStatus status) {
        DeploymentStatus before = previousStatus();
        int updated = orZero(status.getUpdatedReplicas());
        int updatedBefore = orZero(before.getUpdatedReplicas());
        return updated > updatedBefore
                || orZero(status.getReplicas()) - updated < orZero(before.getReplicas()) - updatedBefore
                || orZero(status.getReadyReplicas()) > orZero(before.getReadyReplicas())
                || orZero(status.getAvailableReplicas()) > orZero(before.getAvailableReplicas());
    }

    /** Copies a ReplicaSet's failure condition to the Deployment, preferring the current ReplicaSet's. */
    private void copyReplicaFailure(@Nullable ReplicaSet current, List<ReplicaSet> all) {
        Optional<ReplicaSetCondition> failure = Optional.ofNullable(current)
                .flatMap(DeploymentStatusCalculator::replicaFailureCondition)
                .or(() -> all.stream()
                        .flatMap(set -> replicaFailureCondition(set).stream())
                        .findFirst());
        failure.ifPresentOrElse(
                each -> setCondition(REPLICA_FAILURE_CONDITION, each.getStatus(), each.getReason(), each.getMessage()),
                () -> conditions.removeIf(each -> each.getType().equals(REPLICA_FAILURE_CONDITION)));
    }

    private static Optional<ReplicaSetCondition> replicaFailureCondition(ReplicaSet set) {
        return set.getStatus() == null
                ? Optional.empty()
                : set.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals(REPLICA_FAILURE_CONDITION))
                        .findFirst();
    }

    private void setProgressing(String status, String reason, String message) {
        setCondition(PROGRESSING_CONDITION, status, reason, message);
    }

    /** Sets a condition, unless it already has this status and reason. */
    private void setCondition(String type, String status, String reason, String message) {
        Optional<DeploymentCondition> existing = findCondition(type);
        if (existing.filter(each -> each.getStatus().equals(status) && reason.equals(each.getReason()))
                .isPresent()) {
            return;
        }
        String since = existing.filter(each -> each.getStatus().equals(status))
                .map(DeploymentCondition::getLastTransitionTime)
                .orElseGet(this::timestamp);
        conditions.removeIf(each -> each.getType().equals(type));
        conditions.add(newCondition(type, status, reason, message, since));
    }

    private DeploymentCondition newCondition(String type, String status, String reason, String message, String since) {
        return new DeploymentConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastUpdateTime(timestamp())
                .withLastTransitionTime(since)
                .build();
    }

    private Optional<DeploymentCondition> findCondition(String type) {
        return conditions.stream().filter(each -> each.getType().equals(type)).findFirst();
    }

    private String progressingReason() {
        return findCondition(PROGRESSING_CONDITION)
                .map(each -> Objects.requireNonNullElse(each.getReason(), ""))
                .orElse("");
    }

    private String timestamp() {
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String name(ReplicaSet set) {
        return set.getMetadata().getName();
    }

    private static int sum(List<ReplicaSet> sets, Function<ReplicaSetStatus, @Nullable Integer> count) {
        return sets.stream()
                .filter(set -> set.getStatus() != null)
                .mapToInt(set -> orZero(count.apply(set.getStatus())))
                .sum();
    }
}
