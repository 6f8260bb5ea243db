package io.davit.operator.runtime.lead;

import java.time.Duration;

/**
 * Leader election timing, as in client-go.
 *
 * @param lease how long other replicas wait before they take over a Lease that is not renewed
 * @param renewDeadline how long a leader continues without a successful renewal
 * @param retry the interval between attempts
 */
public record LeaseTimes(Duration lease, Duration renewDeadline, Duration retry) {

    public LeaseTimes {
        if (renewDeadline.compareTo(lease) >= 0 || retry.compareTo(renewDeadline) >= 0 || retry.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "leader election needs retry-period < renew-deadline < lease-duration, not %s, %s, %s"
                            .formatted(retry, renewDeadline, lease));
        }
    }
}
