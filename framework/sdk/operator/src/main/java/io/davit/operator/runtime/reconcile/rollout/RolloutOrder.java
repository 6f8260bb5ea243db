package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whose turn it is. Every replica comes to the same result from the same resources. All methods are pure. */
record RolloutOrder(List<Participant> participants, Pacing pacing, Instant now) {

    /** Returns the resource that halts the rollout. One that overstays without saying why does that too. */
    Optional<Key> findFailure() {
        Duration limit = pacing.progressDeadline().plus(pacing.minReadyTime());
        return participants.stream()
                .filter(each -> each.phase() == Phase.FAILED
                        || (each.phase() == Phase.UPDATING
                                && each.wasReady()
                                && Duration.between(each.since(), now).abs().compareTo(limit) > 0))
                .min(Participant.IN_ORDER)
                .map(Participant::key);
    }

    Set<Key> slotHolders() {
        return participants.stream()
                .filter(each -> each.phase().hasSlot())
                .map(Participant::key)
                .collect(Collectors.toSet());
    }

    /** Returns the resources that may start now. */
    List<Key> next(int freeSlots) {
        Participant first = participants.stream().min(Participant.BY_GROUP).orElse(null);
        if (first == null || freeSlots <= 0 || findFailure().isPresent() || isStillGrowing()) {
            return List.of();
        }
        return pending()
                .filter(each -> Participant.BY_GROUP.compare(each, first) == 0)
                .sorted(Participant.IN_ORDER)
                .limit(freeSlots)
                .map(Participant::key)
                .toList();
    }

    /**
     * Returns whether resources are still finding out that they need an update, so that one which belongs first may not
     * be known yet. A steady trickle of them postpones the others only up to the progress deadline.
     */
    private boolean isStillGrowing() {
        return pending().anyMatch(each -> now.isBefore(each.since().plus(pacing.minReadyTime())))
                && pending().allMatch(each -> now.isBefore(each.since().plus(pacing.progressDeadline())));
    }

    private Stream<Participant> pending() {
        return participants.stream().filter(each -> each.phase() == Phase.PENDING);
    }
}
