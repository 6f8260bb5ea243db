package io.davit.operator.runtime.lead;

import java.time.Duration;

/**
 * The times of a leader election, as Kubernetes' own components have them.
 *
 * @param lease how long others wait for a leader that no longer renews
 * @param renewDeadline how long a leader acts without a renewal
 * @param retry the pause between two tries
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
