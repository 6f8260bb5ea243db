package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whose turn it is. Each cause has its own budget and halt. Every replica comes to the same result from the same
 * resources. All methods are pure.
 *
 * @param releaseProven whether any resource has been ready with the release
 */
record RolloutOrder(List<Participant> participants, boolean releaseProven, Pacing pacing, Instant now) {

    /** Returns the resource that halts the rollout of each cause. One that overstays without saying why does that too. */
    Map<String, Key> findFailures() {
        Duration limit = pacing.progressDeadline().plus(pacing.minReadyTime());
        return participants.stream()
                .filter(each -> each.phase() == Phase.FAILED
                        || (each.phase() == Phase.UPDATING && each.wasReady() && isOlder(each, limit)))
                .sorted(Participant.IN_ORDER)
                .collect(Collectors.toMap(Participant::cause, Participant::key, (first, later) -> first, TreeMap::new));
    }

    /** Returns the resources that may start now. An update brings all of its causes, so each of them must allow it. */
    Set<Key> next() {
        Set<String> halted = findFailures().keySet();
        Set<Key> stuck = keysOf(pending(participants).filter(each -> halted.contains(each.cause())));
        Set<Participant> allowed = participants.stream()
                .filter(each -> each.phase() != Phase.PENDING || !stuck.contains(each.key()))
                .collect(Collectors.groupingBy(Participant::cause))
                .values()
                .stream()
                .flatMap(this::next)
                .collect(Collectors.toSet());
        Set<Key> next = keysOf(allowed.stream());
        next.removeAll(keysOf(pending(participants).filter(each -> !allowed.contains(each))));
        return next;
    }

    private Stream<Participant> next(List<Participant> rollout) {
        boolean limitsUnready = !releaseProven && rollout.getFirst().cause().equals(RolloutState.RELEASE);
        boolean unreadyHasTurn = rollout.stream().anyMatch(each -> each.phase() != Phase.PENDING && !each.wasReady());
        long free = pacing.maxConcurrentDisruptions()
                - rollout.stream().filter(this::usesBudget).count();
        Optional<Participant> open = findOpenGroup(rollout);
        List<Participant> next = new ArrayList<>();
        for (Participant each : pending(rollout).sorted(Participant.IN_ORDER).toList()) {
            boolean inOrder = each.isNeeded()
                    || open.filter(first -> Participant.BY_GROUP.compare(each, first) == 0)
                            .isPresent();
            boolean spared = limitsUnready && unreadyHasTurn && !each.wasReady();
            if (!spared && (each.stage() == Participant.Stage.URGENT || (inOrder && next.size() < free))) {
                next.add(each);
                unreadyHasTurn |= !each.wasReady();
            }
        }
        return next.stream();
    }

    /** A resource that was not ready may never be, so it holds up the others only briefly. */
    private boolean usesBudget(Participant each) {
        return each.phase() != Phase.PENDING
                && (each.wasReady() || each.phase() == Phase.STARTING || !isOlder(each, pacing.minReadyTime()));
    }

    /**
     * Returns a resource of the first group. That is unknown while resources are still finding out that they need the update.
     * A steady trickle of them postpones the others only up to the progress deadline.
     */
    private Optional<Participant> findOpenGroup(List<Participant> rollout) {
        boolean growing = pending(rollout).anyMatch(each -> !isOlder(each, pacing.minReadyTime()))
                && pending(rollout).noneMatch(each -> isOlder(each, pacing.progressDeadline()));
        return rollout.stream()
                .filter(each -> !growing && !each.isNeeded() && (each.phase() == Phase.PENDING || usesBudget(each)))
                .min(Participant.BY_GROUP);
    }

    private boolean isOlder(Participant each, Duration age) {
        return Duration.between(each.since(), now).abs().compareTo(age) >= 0;
    }

    private static Stream<Participant> pending(List<Participant> rollout) {
        return rollout.stream().filter(each -> each.phase() == Phase.PENDING);
    }

    private static Set<Key> keysOf(Stream<Participant> selected) {
        return selected.map(Participant::key).collect(Collectors.toCollection(HashSet::new));
    }
}
