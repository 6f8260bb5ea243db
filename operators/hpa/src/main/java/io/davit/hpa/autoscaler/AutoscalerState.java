package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.recording.HpaRecording;
import java.time.Instant;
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

    public static AutoscalerState of(Autoscaler.@Nullable Status status, Instant now) {
        return status == null
                ? NONE
                : new AutoscalerState(
                        HpaRecording.parseHistory(status.history(), now),
                        status.inactiveSince(),
                        status.failingSince(),
                        status.currentReplicas());
    }

    public static HpaRecording parseRecording(Autoscaler.@Nullable Status status, Instant now) {
        return HpaRecording.parse(status == null ? null : status.history(), now);
    }
}
