package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Acts on the result of a {@code @TargetCluster} method: it acquires the namespace and records the placement before any
 * object is written there, and lets the objects be in no other place unless a move was confirmed.
 */
public record TargetSelection(Placements placements) {

    /**
     * Returns the method's outcome if its target is recorded and available.
     *
     * @param annotate adds annotations to the resource
     * @throws Waiting if the target is unavailable
     * @throws Stalled if it is unknown, or is not the one that has the objects
     */
    public StepOutcome select(
            Step step, StepOutcome outcome, HasMetadata resource, Consumer<Map<String, String>> annotate) {
        if (!(outcome.result() instanceof StepResult.Value(String target, Permit permit))) {
            return outcome;
        }
        TargetSession session = placements.sessionOf(target, resource);
        Map<String, Placement> stored = placements.annotation().read(resource);
        Placement wanted = Optional.ofNullable(stored.get(step.name()))
                .filter(session.placement()::isSameAs)
                .orElseGet(session::placement);
        if (!stored.containsKey(step.name()) && session.isCongestedFor(Key.of(resource))) {
            throw new Waiting("TargetUnavailable", "too many requests to the target " + target + " await a response");
        }
        boolean certain = permit.allows(Permit.DELETE);
        if (!certain && !wanted.equals(stored.get(step.name()))) {
            throw new Waiting("Waiting", "the target is not chosen while an input is unknown or the spec is invalid");
        }
        if (stored.containsKey(step.name())) {
            awaitOtherTargets(step, session, resource);
        }
        Map<String, Placement> next =
                new TreeMap<>(wanted.equals(stored.get(step.name())) ? stored : placements.of(resource));
        Placement recorded = next.put(step.name(), wanted);
        Confirmations confirmations = placements.confirmationsOf(resource);
        int moves = confirmations.moves();
        StepOutcome result = outcome;

        if (recorded != null && !recorded.isSamePlaceAs(wanted)) {
            next.putAll(leave(step, recorded, session, confirmations));
            moves++;
            result = outcome.and(Requeue.IMMEDIATELY); // to look for a second copy
        } else if (findSecondCopy(step, session, next, resource).orElse(null) instanceof Placement other) {
            if (certain && confirmations.allowsMove(step, other, wanted)) {
                next.putAll(new Moves(placements).begin(step, other, session, resource));
                moves++;
            } else {
                result = reportSecondCopy(step, outcome, other, session, confirmations);
            }
        }
        // The entry of a renamed method is no longer needed, and neither is that of a move which was undone.
        next.entrySet()
                .removeIf(each -> each.getValue().isSamePlaceAs(wanted) && !isNeeded(each.getKey(), step, resource));
        if (certain) {
            Map<String, String> annotations =
                    new TreeMap<>(session.mappedNamespaces().acquire(resource));
            if (moves != confirmations.moves() || !next.equals(stored)) {
                annotations.putAll(placements.annotation().format(resource, next, moves));
            }
            if (!annotations.isEmpty()) {
                annotate.accept(annotations);
            }
        }
        return result;
    }

    /** A resource that has no objects where it has recorded them may have been restored from before a move. */
    private void awaitOtherTargets(Step step, TargetSession session, HasMetadata resource) {
        if (placements
                        .plan()
                        .steps(Role.DESIRED)
                        .noneMatch(each -> each.targetMethod().equals(step.name()))
                || session.objectsOf(step, resource).findAny().isPresent()) {
            return;
        }
        for (TargetConnection other : placements.connections().all()) {
            if (other.availabilityFor(Key.of(resource)) instanceof Availability.Connecting
                    || other.fencingReason().isPresent()) {
                throw new Waiting(Problem.PROGRESSING, "the operator has yet to look for the objects in another target")
                        .retryAfter(Duration.ofSeconds(5));
            }
        }
    }

    /** Returns the entry for the former placement; empty if its objects are abandoned. */
    private Map<String, Placement> leave(
            Step step, Placement former, TargetSession session, Confirmations confirmations) {
        Placement wanted = session.placement();
        boolean hasObjects =
                session.objectsOf(step, confirmations.resource()).findAny().isPresent();
        // Under the same name, the target no longer leads to the objects.
        boolean deletes = !former.target().equals(wanted.target())
                && placements.connections().find(former.target()).isPresent()
                && !DeletionPolicy.isRetain(confirmations.resource());
        if (!confirmations.allowsMove(step, former, wanted)) {
            throw new Stalled(
                    "TargetChanged",
                    "%s; undo that change, or %s and %s with: %s"
                            .formatted(
                                    former.describeChangeTo(wanted),
                                    hasObjects ? "keep those that exist in " + wanted.target() : "create new ones",
                                    deletes
                                            ? "then delete the objects with their data from %s (both copies run until the new ones are ready)"
                                                    .formatted(former.target())
                                            : "abandon the objects",
                                    confirmations.moveCommand(step, former, wanted)));
        }
        return deletes ? new Moves(placements).begin(step, former, session, confirmations.resource()) : Map.of();
    }

    /** Finds another target that has objects of the method, as after a restore from before a move. */
    private Optional<Placement> findSecondCopy(
            Step step, TargetSession current, Map<String, Placement> recorded, HasMetadata resource) {
        if (DeletionPolicy.isRetain(resource)) {
            return Optional.empty();
        }
        return placements.connections().all().stream()
                .flatMap(connection -> connection.availability() instanceof Availability.Available(TargetSession other)
                                && !other.equals(current)
                        ? Stream.of(other)
                        : Stream.empty())
                .filter(other -> other.objectsOf(step, resource)
                        .anyMatch(object ->
                                !other.metadata().isRetained(object, null) && !current.holds(other, object, resource)))
                .map(TargetSession::placement)
                .filter(place -> recorded.entrySet().stream()
                        .noneMatch(each -> Moves.isFormer(each.getKey(), step, resource)
                                && each.getValue().isSamePlaceAs(place)))
                .findFirst();
    }

    /** The objects that exist here are still maintained. If there are none, the others may have the only data. */
    private static StepOutcome reportSecondCopy(
            Step step, StepOutcome outcome, Placement other, TargetSession session, Confirmations confirmations) {
        Stalled copy = new Stalled(
                "SecondCopy",
                "the resource selects the target %s, but has objects in %s; select that target, or delete the objects with their data once those in %1$s are ready with: %s"
                        .formatted(
                                session.placement().target(),
                                other.target(),
                                confirmations.moveCommand(step, other, session.placement())));
        if (session.objectsOf(step, confirmations.resource()).findAny().isEmpty()) {
            throw copy;
        }
        return outcome.after(
                Failure.of(confirmations.resource(), step.name(), copy).report());
    }

    private boolean isNeeded(String key, Step selected, HasMetadata resource) {
        return placements.plan().steps().stream()
                .filter(Step::selectsTarget)
                .anyMatch(step ->
                        step.name().equals(key) || (!step.equals(selected) && Moves.isFormer(key, step, resource)));
    }
}
