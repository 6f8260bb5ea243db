package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Limits how many of an operator's resources are disrupted at once. The resources record who has a slot, so the limit
 * holds across a restart.
 *
 * <p>A resource has a slot while one of its guarded members is disrupted. That slot expires, so that a stuck resource does
 * not hold up the others forever. Paced rollouts have their own budgets instead.
 */
public final class DisruptionSlots {
    private static final Duration EXPIRY = Duration.ofMinutes(10);
    private static final String INDEX = "disrupted";

    private final int limit;
    private final InformerCache<HasMetadata> resources;
    private final RosterAnnotation rosters;

    /** The resources whose guard is deciding. */
    private final Set<Key> reserved = new HashSet<>();

    public DisruptionSlots(int limit, InformerCache<HasMetadata> resources, RosterAnnotation rosters) {
        this.limit = limit;
        this.resources = resources;
        this.rosters = rosters;
    }

    /** Must be called before the informer starts. */
    public void addIndex() {
        resources.addIndex(INDEX, resource -> slotSince(resource).isPresent() ? List.of(INDEX) : List.of());
    }

    /** Reserves a slot for the disruption of a member. */
    synchronized boolean tryReserve(Key resource, Instant now) {
        Set<Key> holders = findHolders(now);
        if (!holders.contains(resource) && holders.size() >= limit) {
            return false;
        }
        reserved.add(resource);
        return true;
    }

    private Set<Key> findHolders(Instant now) {
        Set<Key> holders = new HashSet<>(reserved);
        for (HasMetadata each : resources.find(INDEX, INDEX)) {
            // A time in the future would let a tenant hold a slot for good.
            if (slotSince(each)
                    .filter(since -> Duration.between(since, now).abs().compareTo(EXPIRY) < 0)
                    .isPresent()) {
                holders.add(Key.of(each));
            }
        }
        return holders;
    }

    synchronized void endReservation(Key resource) {
        reserved.remove(resource);
    }

    /** Returns when a guarded member was last taken out of service, if that disruption has not ended. */
    public Optional<Instant> slotSince(HasMetadata resource) {
        try {
            return resource.isMarkedForDeletion()
                    ? Optional.empty()
                    : Optional.ofNullable(rosters.read(resource).last()).map(Roster.LastDisruption::slotSince);
        } catch (Stalled e) {
            return Optional.empty(); // its reconciliation reports that, and disrupts nothing
        }
    }
}
