package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerStatuses;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the latest status of one Autoscaler, and writes it only when that matters to a user or to the next leader. */
final class StatusBuffer {

    /** For a changed message or a lower recommendation. */
    private static final Duration MINOR_CHANGE_WRITE_INTERVAL = Duration.ofMinutes(1);

    /** For values and the recorded load. */
    private static final Duration METRIC_VALUE_WRITE_INTERVAL = Duration.ofMinutes(5);

    private final ClusterView cluster;
    private Autoscaler.Status latestStatus = AutoscalerStatuses.NONE;
    private Autoscaler.Status storedStatus = AutoscalerStatuses.NONE;
    private List<Condition> storedConditions = List.of();
    private Instant storedAt = Instant.EPOCH;
    private boolean isStoredAsStalled;
    private @Nullable Instant unableToScaleSince;

    StatusBuffer(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** Returns the status that the next decision builds on. One that another leader has written takes precedence. */
    Autoscaler.Status latestStatus(Autoscaler autoscaler) {
        if (!statusOf(autoscaler).equals(storedStatus)) {
            storedStatus = statusOf(autoscaler);
            latestStatus = storedStatus;
            forceNextWrite();
        }
        return latestStatus;
    }

    /** Makes the next update write the status. */
    void forceNextWrite() {
        storedAt = Instant.EPOCH;
    }

    void update(Autoscaler autoscaler, Evaluation evaluation, Instant now) {
        latestStatus = evaluation.status();
        unableToScaleSince = evaluation.isUnableToScale() ? Objects.requireNonNullElse(unableToScaleSince, now) : null;
        boolean isStalled = evaluation.isStalled(unableToScaleSince, now);
        if (isStalled == isStoredAsStalled && !isWriteDue(autoscaler, evaluation, now)) {
            return;
        }
        forceNextWrite(); // in case the write fails
        evaluation
                .findFailedCondition()
                .ifPresent(problem -> cluster.events().warning(autoscaler, problem.getReason(), problem.getMessage()));
        Optional<Autoscaler> written = cluster.withWritePermit(
                autoscaler,
                () -> cluster.findLatest(autoscaler)
                        .flatMap(live -> cluster.api()
                                .reportStatus(
                                        autoscaler,
                                        latestStatus,
                                        evaluation.conditions(),
                                        evaluation.notReadyCause(isStalled).orElse(null),
                                        AutoscalerController.NAME,
                                        now)));
        written.ifPresent(cluster.autoscalers()::wrote);
        storedStatus = statusOf(written.orElse(autoscaler));
        storedConditions = evaluation.conditions();
        isStoredAsStalled = isStalled;
        storedAt = now;
    }

    private boolean isWriteDue(Autoscaler autoscaler, Evaluation evaluation, Instant now) {
        if (hasNewPeriodStarted(METRIC_VALUE_WRITE_INTERVAL, autoscaler, now)
                || !summarizeConditions(evaluation.conditions()).equals(summarizeConditions(storedConditions))) {
            return true;
        }
        if (evaluation.hasUnusableSpec()) {
            return false;
        }
        Autoscaler.Spec spec = autoscaler.getSpec();
        return AutoscalerStatuses.needsImmediateWrite(spec, storedStatus, latestStatus)
                || (hasNewPeriodStarted(MINOR_CHANGE_WRITE_INTERVAL, autoscaler, now)
                        && (!evaluation.conditions().equals(storedConditions)
                                || AutoscalerStatuses.latestRecommendation(spec, latestStatus)
                                        != AutoscalerStatuses.latestRecommendation(spec, storedStatus)));
    }

    /** The periods of each Autoscaler begin at a different time, which spreads the writes. */
    private boolean hasNewPeriodStarted(Duration period, Autoscaler autoscaler, Instant now) {
        long offset = Integer.toUnsignedLong(autoscaler.getMetadata().getUid().hashCode());
        return (now.getEpochSecond() + offset) / period.toSeconds()
                != (storedAt.getEpochSecond() + offset) / period.toSeconds();
    }

    /** Omits the messages, which may differ with each response of a failing server. */
    private static List<String> summarizeConditions(List<Condition> conditions) {
        return conditions.stream()
                .map(each -> each.getStatus().equals("True") ? each.getType() : each.getType() + "/" + each.getReason())
                .toList();
    }

    private static Autoscaler.Status statusOf(Autoscaler autoscaler) {
        return Objects.requireNonNullElse(autoscaler.getStatus(), AutoscalerStatuses.NONE);
    }
}
