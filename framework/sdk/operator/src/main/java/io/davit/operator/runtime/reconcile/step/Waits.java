package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the methods for which a method waits in one reconciliation. */
public record Waits(OperatorPlan plan, StepScope scope) {

    /**
     * Returns the methods without a result that keep it from being called, or from returning more than a guess, and those
     * whose guarded procedure must end first.
     */
    public Set<Step> of(Step step) {
        Set<Step> awaited = new LinkedHashSet<>();
        collect(step, awaited);
        return awaited;
    }

    /** Returns whether the method cannot be called until a guarded procedure has ended, because it needs a result that waits for one. */
    public boolean hasInputBehindProcedure(Step step) {
        return step.inputs().stream()
                .anyMatch(input -> input instanceof Input.Result result
                        && OptionalInputs.waitsWhileUnknown(plan, result, scope)
                        && isBehindProcedure(plan.step(result.stepName())));
    }

    private boolean isBehindProcedure(Step source) {
        return (isUnknown(source) || isMissingGuess(source))
                && of(source).stream().anyMatch(this::hasProcedure);
    }

    private void collect(Step step, Set<Step> awaited) {
        List<Step> guessed = awaitedGuessesOf(step).flatMap(this::withCauses).toList();
        // An outcome does not keep its method from being called, but from returning more than a guess.
        Stream<Input> outcomes = guessed.stream()
                .filter(this::isGuess)
                .flatMap(guess -> guess.inputs().stream())
                .map(input -> input instanceof Input.OutcomeInput(Input.Result result) ? result : input);
        for (Input input : Stream.concat(step.inputs().stream(), outcomes).toList()) {
            if (input instanceof Input.Result result
                    && result.requiresReady()
                    && hasProcedure(plan.step(result.stepName()))) {
                awaited.add(plan.step(result.stepName()));
            }
        }
        for (Step source : Stream.concat(inputsOf(step), guessed.stream()).toList()) {
            if (isUnknown(source) && awaited.add(source)) {
                collect(source, awaited);
            }
        }
    }

    private Stream<Step> awaitedGuessesOf(Step step) {
        return isGuess(step) ? Stream.of(step) : inputsOf(step).filter(this::isMissingGuess);
    }

    private Stream<Step> withCauses(Step guess) {
        return Stream.concat(MethodWalk.ofInputs(plan, guess, this::isGuess).steps().stream(), Stream.of(guess));
    }

    private Stream<Step> inputsOf(Step step) {
        return step.inputStepNames().map(plan::step);
    }

    private boolean isUnknown(Step step) {
        return scope.resultOf(step.name()) instanceof StepResult.Unknown;
    }

    /** A reference to a missing object may name another one once it is certain. */
    private boolean isMissingGuess(Step step) {
        return scope.resultOf(step.name()) instanceof StepResult.Absent && isGuess(step);
    }

    private boolean isGuess(Step step) {
        return scope.permitOf(step) != Permit.NOTHING && !scope.permitOf(step).allows(Permit.DELETE);
    }

    private boolean hasProcedure(Step step) {
        return scope.resultOf(step.name()) instanceof StepResult.Objects result && result.procedure() != null;
    }
}
