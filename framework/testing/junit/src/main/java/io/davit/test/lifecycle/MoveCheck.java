package io.davit.test.lifecycle;

import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Checks that objects leave a target only in a confirmed move, and after their successors. */
final class MoveCheck {

    private final String placementsKey;
    private final NamespaceState state;
    private final Predicate<String> isWanted;

    /** The selected target, and an earlier one on which the operator may still be acting. */
    private final Set<SimulatedTarget> selected = EnumSet.of(SimulatedTarget.FIRST);

    /** The targets that the resource may leave. */
    private final Set<SimulatedTarget> confirmed = EnumSet.noneOf(SimulatedTarget.class);

    /** The objects that have existed since the last confirmation, and have been ready if the resource waits for that. */
    private final Set<String> successors = new HashSet<>();

    /** Whether the operator has recorded a move since the last confirmation. It cannot while a target is unavailable. */
    private boolean confirmationUsed;

    /** @param isWanted tests whether the spec asks for the object with this ID in a fresh installation */
    MoveCheck(String operatorName, NamespaceState state, Predicate<String> isWanted) {
        this.placementsKey = operatorName + TargetOwnershipMetadata.PLACEMENTS_SUFFIX;
        this.state = state;
        this.isWanted = isWanted;
    }

    /** Call it after the state has applied the fact. */
    void accept(Journal.Fact fact) {
        switch (fact) {
            case Journal.Stored write -> {
                selected.add(state.selectedTarget());
                noteSuccessor(write.object());
                if (write.after() == null && state.isResource(write.object())) {
                    confirmed.clear();
                }
                confirmationUsed |= changesPlacements(write);
            }
            case Journal.CaughtUp ignored -> selected.retainAll(Set.of(state.selectedTarget()));
            case Journal.MoveConfirmed(SimulatedTarget from) -> {
                if (confirmed.isEmpty()) {
                    successors.clear();
                    state.all().forEach(this::noteSuccessor);
                }
                confirmed.add(from);
                confirmationUsed = false;
            }
            // A confirmation counts once. One for leaving the selected target is still unused.
            case Journal.Idle ignored
            when confirmationUsed
                    && selected.size() == 1
                    && state.all().anyMatch(it -> state.isResource(it) && it.isReady()) ->
                confirmed.retainAll(selected);
            default -> {}
        }
    }

    private boolean changesPlacements(Journal.Stored write) {
        return write.before() instanceof StoredObject before
                && state.isResource(before)
                && !before.annotations()
                        .path(placementsKey)
                        .equals(write.object().annotations().path(placementsKey));
    }

    private void noteSuccessor(StoredObject object) {
        boolean awaited = (object.is(Deployment.class) || object.is(Pod.class))
                && state.methodOf(object)
                        .filter(step -> step.desiredAnnotation().awaited() && !state.hasReadinessMethod(step))
                        .isPresent();
        if (!awaited || object.isReady()) {
            successors.add(object.id());
        }
    }

    /** A release may have renamed the object while its former copy was out of reach. */
    private boolean hasRenamedSuccessor(StoredObject object, SimulatedTarget destination) {
        return state.all()
                .anyMatch(other -> other.target().equals(Optional.of(destination))
                        && successors.contains(other.id())
                        && state.methodOf(other).equals(state.methodOf(object))
                        && !isWanted.test(other.freshId()));
    }

    /** Returns whether a confirmed move explains the deletion of an object. */
    boolean isLeaving(StoredObject object) {
        return object.target()
                .filter(target -> confirmed.contains(target) && selected.contains(target.other()))
                .isPresent();
    }

    /** Checks a deletion by the operator, while the resource remains. A Job may expire by itself. */
    void checkDeletion(StoredObject object) {
        SimulatedTarget target = object.target().orElse(null);
        if (target == null
                || selected.contains(target)
                || state.methodOf(object).isEmpty()
                || object.is(Job.class)) {
            return;
        }
        if (!confirmed.contains(target)) {
            throw new Violation(Promise.MOVES_SAFELY, object.id() + " was deleted without a confirmation");
        }
        if (isWanted.test(object.freshId())
                && !successors.contains(object.idIn(target.other()))
                && !hasRenamedSuccessor(object, target.other())) {
            throw new Violation(Promise.MOVES_SAFELY, object.id() + " was deleted before its successor was ready");
        }
    }
}
