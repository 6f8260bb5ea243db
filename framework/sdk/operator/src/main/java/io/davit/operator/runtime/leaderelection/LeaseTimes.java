package io.davit.operator.runtime.leaderelection;

import java.time.Duration;

/**
 * Leader election timing, as in client-go.
 *
 * @param leaseDuration how long other replicas wait before they take over a Lease that is not renewed
 * @param renewDeadline how long a leader continues without a successful renewal
 * @param retryPeriod the interval between attempts
 */
public record LeaseTimes(Duration leaseDuration, Duration renewDeadline, Duration retryPeriod) {

    public LeaseTimes {
        if (renewDeadline.compareTo(leaseDuration) >= 0
                || retryPeriod.compareTo(renewDeadline) >= 0
                || retryPeriod.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "leader election needs retry-period < renew-deadline < lease-duration, not %s, %s, %s"
                            .formatted(retryPeriod, renewDeadline, leaseDuration));
        }
    }
}
