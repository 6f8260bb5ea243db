package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Acts on the result of a {@code @TargetCluster} method: it records the placement before any object is written there. */
public record TargetSelection(Placements placements, Pruners pruners) {

    /** The annotation with which a user confirms a move. Its value is a {@link Placement#confirmation}. */
    static final String MOVE_ANNOTATION = "davit.io/move-to";

    /**
     * Returns the method's outcome if its target is recorded and available.
     *
     * @param annotate adds annotations to the resource
     * @throws Waiting if the target is unavailable
     * @throws Stalled if it is unknown, or is not the recorded one
     */
    public StepOutcome select(
            Step step, StepOutcome outcome, HasMetadata resource, Consumer<Map<String, String>> annotate) {
        if (!(outcome.result() instanceof StepResult.Value(String target, Permit permit))) {
            return outcome;
        }
        Placement wanted = placements.sessionOf(target, resource).placement();
        if (wanted.equals(placements.annotation().read(resource).get(step.name()))) {
            return outcome;
        }
        if (!permit.allows(Permit.DELETE)) {
            throw new Waiting("Waiting", "the target is not chosen while an input is unknown or the spec is invalid");
        }
        Map<String, Placement> recorded = placements.of(resource);
        Placement current = recorded.put(step.name(), wanted);
        Report move = current == null || current.isSamePlaceAs(wanted)
                ? Report.EMPTY
                : leave(step, current, wanted, resource);
        if (move.hasProblems()) {
            return new StepOutcome(new StepResult.Unavailable(move.problems().getFirst()), move);
        }
        // The entry of a method that has been renamed is no longer needed.
        recorded.entrySet().removeIf(each -> each.getValue().isSamePlaceAs(wanted) && !isMethod(each.getKey()));
        annotate.accept(placements.annotation().format(resource, recorded));
        return outcome.after(move);
    }

    private Report leave(Step step, Placement current, Placement wanted, HasMetadata resource) {
        // Under the same name, the target no longer leads to the objects.
        boolean deletes = !current.target().equals(wanted.target())
                && placements.connections().find(current.target()).isPresent()
                && !DeletionPolicy.isRetain(resource);
        if (!Annotations.get(resource, MOVE_ANNOTATION).equals(Optional.of(wanted.confirmation()))) {
            throw new Stalled(
                    "TargetChanged",
                    "%s; undo that change, or %s and create new ones with: %s %s=%s"
                            .formatted(
                                    current.describeChangeTo(wanted),
                                    deletes ? "delete the objects with their data" : "abandon the objects",
                                    Commands.annotate(resource),
                                    MOVE_ANNOTATION,
                                    wanted.confirmation()));
        }
        return deletes ? pruners.deleteObjectsOf(step, current, resource) : Report.EMPTY;
    }

    private boolean isMethod(String name) {
        return placements.plan().steps().stream()
                .anyMatch(step -> step.selectsTarget() && step.name().equals(name));
    }
}
