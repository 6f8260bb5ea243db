package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.recording.Recording;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a decision needs to know about earlier ones. It is stored in the status, so it survives a restart.
 *
 * @param inactiveSince the start of the cooldown period; null while the workload is active or its activity is unknown
 * @param failingSince the time since which metrics have been failing; null if they work
 */
public record AutoscalerState(
        ScalingHistory history,
        @Nullable Instant inactiveSince,
        @Nullable Instant failingSince) {

    public static final AutoscalerState NONE = new AutoscalerState(ScalingHistory.NONE, null, null);

    public static AutoscalerState of(Autoscaler autoscaler, Instant now) {
        Autoscaler.Status status = autoscaler.getStatus();
        return status == null
                ? NONE
                : new AutoscalerState(
                        recording(autoscaler, now).history(), status.inactiveSince(), status.failingSince());
    }

    public static Recording recording(Autoscaler autoscaler, Instant now) {
        return Recording.parse(
                autoscaler.getStatus() == null ? null : autoscaler.getStatus().history(), now);
    }
}
