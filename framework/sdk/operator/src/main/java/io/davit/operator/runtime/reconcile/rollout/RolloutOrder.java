package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Proof;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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
 * @param proofs what the resources have recorded about the current release
 */
record RolloutOrder(List<Participant> participants, List<Proof> proofs, Pacing pacing, Instant now) {

    /** What is known about the release. */
    enum Standing {
        PROVEN,
        UNPROVEN,
        /** It is not proven, but no resource waits for it. */
        UNAWAITED
    }

    /**
     * A completed turn proves the release. So does a resource that it has not changed, if only edits wait for it. An update
     * without an ID of its own needs a proof from after its arrival.
     */
    Standing standing() {
        List<Participant> waiting =
                ofRelease().filter(each -> each.phase().isWaiting()).toList();
        Instant arrival = waiting.stream()
                .filter(Participant::sameRelease)
                .map(Participant::since)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        boolean onlyEdits = waiting.stream().allMatch(Participant::edited)
                && ofRelease().noneMatch(Participant::wasReady)
                && ofRelease().anyMatch(each -> isOlder(each, pacing.minReadyTime()));
        if (proofs.stream().anyMatch(each -> each.time().isAfter(arrival) && (onlyEdits || !each.unaffected()))) {
            return Standing.PROVEN;
        }
        return waiting.isEmpty() ? Standing.UNAWAITED : Standing.UNPROVEN;
    }

    /** Returns the resource that halts the rollout of each cause. One that overstays without saying why does that too. */
    Map<String, Key> findFailures() {
        Duration limit = pacing.progressDeadline().plus(pacing.minReadyTime());
        List<Participant> trials = findTrials();
        boolean deadEnd = trials.stream().allMatch(each -> isOlder(each, limit))
                && ofRelease().anyMatch(each -> each.isPending() && isOlder(each, limit))
                && ofRelease()
                        .noneMatch(each -> each.wasReady()
                                && (!each.isPending() || trials.size() <= pacing.maxConcurrentDisruptions()));
        Stream<Participant> failed = participants.stream()
                .filter(each -> each.phase() == Phase.FAILED
                        || (each.phase() == Phase.UPDATING && each.wasReady() && isOlder(each, limit)));
        return Stream.concat(failed, trials.stream().filter(any -> deadEnd))
                .sorted(Participant.IN_ORDER)
                .collect(Collectors.toMap(Participant::cause, Participant::key, (first, later) -> first, TreeMap::new));
    }

    /** Returns the resources that have the unproven release, and whose failure would say nothing about it. */
    private List<Participant> findTrials() {
        return standing() == Standing.PROVEN
                ? List.of()
                : ofRelease()
                        .filter(each -> !each.isPending() && !each.wasReady())
                        .toList();
    }

    /** Returns the resources that may start now. An update brings all of its causes, so each of them must allow it. */
    Set<Key> next() {
        Set<String> halted = findFailures().keySet();
        List<Participant> trials = findTrials();
        Set<Key> stuck = keysOf(pending(participants).filter(each -> halted.contains(each.cause())));
        stuck.addAll(keysOf(ofRelease().filter(each -> each.isPending() && !each.wasReady() && !trials.isEmpty())));
        Set<Participant> allowed = participants.stream()
                .filter(each -> !each.isPending() || !stuck.contains(each.key()))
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
        boolean unproven = rollout.getFirst().cause().equals(RolloutState.RELEASE) && standing() != Standing.PROVEN;
        // Only one trial leaves the budget, or edits during their turns would pass a bad release on to all resources.
        long free = pacing.maxConcurrentDisruptions()
                - rollout.stream().filter(this::usesBudget).count()
                - rollout.stream()
                        .filter(each -> unproven && !each.isPending() && !usesBudget(each))
                        .skip(1)
                        .count();
        Optional<Participant> open = findOpenGroup(rollout);
        List<Participant> next = new ArrayList<>();
        boolean trialOffered = false;
        for (Participant each : pending(rollout).sorted(Participant.IN_ORDER).toList()) {
            boolean inOrder = each.isNeeded()
                    || open.filter(first -> Participant.BY_GROUP.compare(each, first) == 0)
                            .isPresent();
            boolean aboveLimit = each.stage() == Participant.Stage.URGENT || (each.edited() && !unproven);
            if ((aboveLimit || (inOrder && free > 0)) && (each.wasReady() || !trialOffered)) {
                next.add(each);
                // A resource that has missed its turn may never take it.
                if (each.stage() != Participant.Stage.OVERDUE) {
                    trialOffered |= unproven && !each.wasReady();
                    free--;
                }
            }
        }
        return next.stream();
    }

    /** A resource that was not ready may never be, so it holds up the others only briefly. */
    private boolean usesBudget(Participant each) {
        return !each.isPending()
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
                .filter(each -> !growing && !each.isNeeded() && (each.isPending() || usesBudget(each)))
                .min(Participant.BY_GROUP);
    }

    private boolean isOlder(Participant each, Duration age) {
        return Duration.between(each.since(), now).abs().compareTo(age) >= 0;
    }

    private Stream<Participant> ofRelease() {
        return participants.stream().filter(each -> each.cause().equals(RolloutState.RELEASE));
    }

    private static Stream<Participant> pending(List<Participant> rollout) {
        return rollout.stream().filter(Participant::isPending);
    }

    private static Set<Key> keysOf(Stream<Participant> selected) {
        return selected.map(Participant::key).collect(Collectors.toCollection(HashSet::new));
    }
}
