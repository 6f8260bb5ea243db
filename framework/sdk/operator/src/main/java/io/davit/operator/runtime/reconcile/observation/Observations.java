package io.davit.operator.runtime.reconcile.observation;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepScope;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The observations of one reconciliation. Each is valid until the operator changes something. */
public final class Observations {
    private final OperatorPlan plan;
    private final Observer observer;
    private final StepScope scope;
    private final Map<String, Report> reports = new LinkedHashMap<>();
    private final Set<String> fresh = new HashSet<>();

    Observations(OperatorPlan plan, Observer observer, StepScope scope) {
        this.plan = plan;
        this.observer = observer;
        this.scope = scope;
    }

    /** Makes an observation, unless it is fresh. */
    public void observe(Step step) {
        if (fresh.add(step.name())) {
            refreshInputsOf(step);
            StepOutcome outcome = observer.observe(step, scope);
            scope.put(step, outcome.result());
            reports.put(step.name(), outcome.report());
        }
    }

    /** Repeats the outdated observations that a method takes. */
    public void refreshInputsOf(Step step) {
        if (!reports.isEmpty()) {
            step.inputStepNames().filter(reports::containsKey).map(plan::step).forEach(this::observe);
        }
    }

    /** Marks all observations as outdated, because the system may have changed. */
    public void invalidate() {
        fresh.clear();
    }

    /** Returns the report of the latest observations. */
    public Report report() {
        return reports.isEmpty() ? Report.EMPTY : Report.of(List.copyOf(reports.values()));
    }
}
