package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.recording.HpaRecording;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a decision needs to know about earlier ones. It is stored in the status, so it survives a restart.
 *
 * @param inactiveSince the start of the cooldown period; null while the workload is active or its activity is unknown
 * @param failingSince the time since which metrics have been failing; null if they work
 * @param replicas the replica count after the last evaluation; null if it is unknown
 */
public record AutoscalerState(
        ScalingHistory history,
        @Nullable Instant inactiveSince,
        @Nullable Instant failingSince,
        @Nullable Integer replicas) {

    public static final AutoscalerState NONE = new AutoscalerState(ScalingHistory.NONE, null, null, null);

    /** How late an evaluation may be, as after a slow response, before the time counts as unobserved. */
    private static final Duration MAX_LATENESS = Duration.ofMinutes(1);

    public static AutoscalerState of(Autoscaler.@Nullable Status status, Instant now) {
        return status == null
                ? NONE
                : new AutoscalerState(
                        HpaRecording.parseHistory(status.history(), now),
                        status.inactiveSince(),
                        status.failingSince(),
                        status.currentReplicas());
    }

    /** Returns whether evaluations have been missed since the given one. */
    public static boolean isOverdue(Duration pollingInterval, Instant lastEvaluation, Instant now) {
        return now.isAfter(lastEvaluation.plus(pollingInterval).plus(MAX_LATENESS));
    }

    /**
     * Returns the state for the next evaluation. Work may have come and gone unobserved, so after a gap the
     * cooldown period restarts, and the stabilization window has not advanced.
     *
     * @param lastEvaluation the last one by this process, or the epoch if there is none
     */
    public AutoscalerState resume(Autoscaler.Spec spec, Instant lastEvaluation, Instant now) {
        if (Objects.equals(replicas, 0) || !isOverdue(AutoscalerSpecs.pollingInterval(spec), lastEvaluation, now)) {
            return this;
        }
        return new AutoscalerState(
                history.extendedBy(Duration.between(lastEvaluation, now), now), null, failingSince, replicas);
    }

    public static HpaRecording parseRecording(Autoscaler.@Nullable Status status, Instant now) {
        return HpaRecording.parse(status == null ? null : status.history(), now);
    }
}
