package io.davit.controllers.quotas;

import io.fabric8.kubernetes.api.model.ResourceQuota;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when the usage of one namespace is recalculated.
 *
 * <p>Admission reserves usage before the object is stored. A recalculation in between would take the reservation back, and the
 * quota would admit one object too many. So a change of the usage alone is first given time to settle.
 */
final class RecalculationSchedule {

    static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    /** Recalculation takes at most one part in this many of the elapsed time, regardless of churn. */
    private static final int DELAY_FACTOR = 10;

    private Instant earliest;
    private Instant settled;
    private Set<String> resourceVersions = Set.of();
    private boolean usageReleased = true;

    RecalculationSchedule(Instant now) {
        earliest = now;
        settled = now;
    }

    /** Records that a counted object may have been deleted. */
    synchronized void onUsageReleased() {
        usageReleased = true;
    }

    /** Returns how long to wait. If that is not positive, the caller recalculates. */
    synchronized Duration tryStart(List<ResourceQuota> quotas, Instant now) {
        Set<String> current = quotas.stream()
                .map(quota -> quota.getMetadata().getResourceVersion())
                .collect(Collectors.toSet());
        if (!current.equals(resourceVersions)) {
            resourceVersions = current;
            settled = now.plus(SETTLING_TIME);
        }
        boolean isUrgent = usageReleased || quotas.stream().anyMatch(RecalculationSchedule::hasNewLimits);
        Duration delay = Duration.between(now, isUrgent || earliest.isAfter(settled) ? earliest : settled);
        usageReleased &= delay.isPositive();
        return delay;
    }

    synchronized void onFinished(Duration took, Instant now) {
        Duration delay = took.multipliedBy(DELAY_FACTOR);
        earliest = now.plus(delay.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : delay);
    }

    private static boolean hasNewLimits(ResourceQuota quota) {
        return quota.getStatus() == null
                || !Objects.equals(quota.getSpec().getHard(), quota.getStatus().getHard());
    }
}
