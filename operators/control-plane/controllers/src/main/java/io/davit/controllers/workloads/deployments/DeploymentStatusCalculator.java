package io.davit.controllers.workloads.deployments;

import static io.davit.controllers.workloads.ReplicaCounts.orNull;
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

    private static final String PROGRESSING = "Progressing";
    private static final String AVAILABLE = "Available";
    private static final String FAILURE = "ReplicaFailure";
    private static final String DONE = "NewReplicaSetAvailable";
    private static final String TIMED_OUT = "ProgressDeadlineExceeded";
    private static final String PAUSED = "DeploymentPaused";
    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private final Deployment deployment;
    private final Instant now;
    private final List<DeploymentCondition> conditions;
    private int collisions;

    DeploymentStatusCalculator(Deployment deployment, Instant now) {
        this.deployment = deployment;
        this.now = now;
        this.conditions = new ArrayList<>(before().getConditions());
        this.collisions = orZero(before().getCollisionCount());
    }

    private DeploymentStatus before() {
        return deployment.getStatus() == null ? new DeploymentStatus() : deployment.getStatus();
    }

    int collisions() {
        return collisions;
    }

    /** Increments the collision count after a name collision, so that the next ReplicaSet gets a different hash. */
    void countCollision() {
        collisions++;
    }

    boolean hasDeadline() {
        Integer deadline = deployment.getSpec().getProgressDeadlineSeconds();
        return deadline != null && deadline != NO_LIMIT;
    }

    void onReplicaSetFound(ReplicaSet set) {
        if (hasDeadline() && condition(PROGRESSING).isEmpty()) {
            progress("True", "FoundNewReplicaSet", "Found new replica set \"%s\"".formatted(name(set)));
        }
    }

    void onReplicaSetCreated(ReplicaSet set) {
        if (hasDeadline()) {
            progress("True", "NewReplicaSetCreated", "Created new replica set \"%s\"".formatted(name(set)));
        }
    }

    void notCreated(String message) {
        if (hasDeadline()) {
            progress("False", "ReplicaSetCreateError", message);
        }
    }

    /** Reports that the rollout is paused or resumed. */
    void updatePausedCondition() {
        String reason =
                condition(PROGRESSING).map(DeploymentCondition::getReason).orElse("");
        if (!hasDeadline() || reason.equals(TIMED_OUT)) {
            return;
        }
        boolean paused = Boolean.TRUE.equals(deployment.getSpec().getPaused());
        if (paused && !reason.equals(PAUSED)) {
            progress("Unknown", PAUSED, "Deployment is paused");
        } else if (!paused && reason.equals(PAUSED)) {
            progress("Unknown", "DeploymentResumed", "Deployment is resumed");
        }
    }

    /** Computes the replica counts and the {@code Available} condition. */
    DeploymentStatus count(Rollout rollout, @Nullable ReplicaSet current, List<ReplicaSet> all) {
        int available = sum(all, ReplicaSetStatus::getAvailableReplicas);
        int desired = all.stream().mapToInt(set -> set.getSpec().getReplicas()).sum();
        if (available >= rollout.minAvailable()) {
            set(AVAILABLE, "True", "MinimumReplicasAvailable", "Deployment has minimum availability.");
        } else {
            set(AVAILABLE, "False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.");
        }
        return new DeploymentStatusBuilder()
                .withObservedGeneration(deployment.getMetadata().getGeneration())
                .withReplicas(orNull(sum(all, ReplicaSetStatus::getReplicas)))
                .withUpdatedReplicas(orNull(current == null ? 0 : sum(List.of(current), ReplicaSetStatus::getReplicas)))
                .withReadyReplicas(orNull(sum(all, ReplicaSetStatus::getReadyReplicas)))
                .withAvailableReplicas(orNull(available))
                .withUnavailableReplicas(orNull(Math.max(0, desired - available)))
                .withTerminatingReplicas(sum(all, ReplicaSetStatus::getTerminatingReplicas))
                .withCollisionCount(orNull(collisions))
                .withConditions(conditions)
                .build();
    }

    /** Like {@link #count}, and also computes the {@code Progressing} condition. */
    DeploymentStatus withProgress(Rollout rollout, @Nullable ReplicaSet current, List<ReplicaSet> all) {
        DeploymentStatus status = count(rollout, current, all);
        if (!hasDeadline()) {
            conditions.removeIf(each -> each.getType().equals(PROGRESSING));
        } else if (!(isSettled(status) && reason().equals(DONE))) {
            String name = current == null
                    ? "Deployment \"%s\"".formatted(deployment.getMetadata().getName())
                    : "ReplicaSet \"%s\"".formatted(name(current));
            if (isComplete(status)) {
                progress("True", DONE, name + " has successfully progressed.");
            } else if (hasMoved(status)) {
                String since = condition(PROGRESSING)
                        .filter(each -> each.getStatus().equals("True"))
                        .map(DeploymentCondition::getLastTransitionTime)
                        .orElseGet(this::time);
                conditions.removeIf(each -> each.getType().equals(PROGRESSING));
                conditions.add(condition(PROGRESSING, "True", "ReplicaSetUpdated", name + " is progressing.", since));
            } else if (deadline().filter(end -> !end.isAfter(now)).isPresent()) {
                progress("False", TIMED_OUT, name + " has timed out progressing.");
            }
        }
        failures(current, all);
        return new DeploymentStatusBuilder(status).withConditions(conditions).build();
    }

    /** Returns the progress deadline; empty if the rollout is complete or cannot time out. */
    Optional<Instant> deadline() {
        return hasDeadline() && !reason().equals(DONE) && !reason().equals(TIMED_OUT)
                ? condition(PROGRESSING)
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

    private static boolean isSettled(DeploymentStatus status) {
        return orZero(status.getReplicas()) == orZero(status.getUpdatedReplicas());
    }

    private boolean hasMoved(DeploymentStatus status) {
        DeploymentStatus before = before();
        int updated = orZero(status.getUpdatedReplicas());
        int updatedBefore = orZero(before.getUpdatedReplicas());
        return updated > updatedBefore
                || orZero(status.getReplicas()) - updated < orZero(before.getReplicas()) - updatedBefore
                || orZero(status.getReadyReplicas()) > orZero(before.getReadyReplicas())
                || orZero(status.getAvailableReplicas()) > orZero(before.getAvailableReplicas());
    }

    /** Copies a ReplicaSet's failure condition to the Deployment, preferring the current ReplicaSet's. */
    private void failures(@Nullable ReplicaSet current, List<ReplicaSet> all) {
        Optional<ReplicaSetCondition> failure = Optional.ofNullable(current)
                .flatMap(DeploymentStatusCalculator::failure)
                .or(() -> all.stream().flatMap(set -> failure(set).stream()).findFirst());
        failure.ifPresentOrElse(
                each -> set(FAILURE, each.getStatus(), each.getReason(), each.getMessage()),
                () -> conditions.removeIf(each -> each.getType().equals(FAILURE)));
    }

    private static Optional<ReplicaSetCondition> failure(ReplicaSet set) {
        return set.getStatus() == null
                ? Optional.empty()
                : set.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals(FAILURE))
                        .findFirst();
    }

    private void progress(String status, String reason, String message) {
        set(PROGRESSING, status, reason, message);
    }

    /** Sets a condition, unless it already has this status and reason. */
    private void set(String type, String status, String reason, String message) {
        Optional<DeploymentCondition> existing = condition(type);
        if (existing.filter(each -> each.getStatus().equals(status) && reason.equals(each.getReason()))
                .isPresent()) {
            return;
        }
        String since = existing.filter(each -> each.getStatus().equals(status))
                .map(DeploymentCondition::getLastTransitionTime)
                .orElseGet(this::time);
        conditions.removeIf(each -> each.getType().equals(type));
        conditions.add(condition(type, status, reason, message, since));
    }

    private DeploymentCondition condition(String type, String status, String reason, String message, String since) {
        return new DeploymentConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastUpdateTime(time())
                .withLastTransitionTime(since)
                .build();
    }

    private Optional<DeploymentCondition> condition(String type) {
        return conditions.stream().filter(each -> each.getType().equals(type)).findFirst();
    }

    private String reason() {
        return condition(PROGRESSING)
                .map(each -> Objects.requireNonNullElse(each.getReason(), ""))
                .orElse("");
    }

    private String time() {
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
