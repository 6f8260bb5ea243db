package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Visits methods in dependency order, and passes each result on to the later ones. A reconciliation, a preview, a forecast
 * and a cleanup differ only in what they do at a method.
 */
public record MethodWalk(List<Step> steps) {

    public static MethodWalk ofAll(OperatorPlan plan) {
        return new MethodWalk(plan.steps());
    }

    /** @param isCalled selects the methods whose own inputs are needed too */
    public static MethodWalk ofInputs(OperatorPlan plan, Step target, Predicate<Step> isCalled) {
        Set<String> needed = new HashSet<>(target.inputStepNames().toList());
        for (Step step : plan.steps().reversed()) {
            if (needed.contains(step.name()) && isCalled.test(step)) {
                step.inputStepNames().forEach(needed::add);
            }
        }
        return new MethodWalk(plan.steps().stream()
                .filter(step -> needed.contains(step.name()))
                .toList());
    }

    /** @param visitor returns empty to leave the method's entry in the scope as it is */
    public Report run(StepScope scope, Function<Step, Optional<StepOutcome>> visitor) {
        Report report = Report.EMPTY;
        for (Step step : steps) {
            if (visitor.apply(step).orElse(null) instanceof StepOutcome outcome) {
                scope.put(step, outcome.result());
                report = report.and(outcome.report());
            }
        }
        return report;
    }
}
