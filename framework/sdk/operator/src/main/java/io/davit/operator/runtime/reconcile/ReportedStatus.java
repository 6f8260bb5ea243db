package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code @Reported} methods of a reconciliation have returned.
 *
 * @param status null to keep the stored one
 * @param complete whether there is a status, and none of its inputs was unknown
 */
record ReportedStatus(@Nullable Object status, List<Condition> conditions, boolean complete) {

    static ReportedStatus of(OperatorPlan plan, StepScope scope) {
        Object status = null;
        boolean complete = false;
        List<Condition> conditions = new ArrayList<>();
        for (Step step : plan.steps()) {
            if (step.role() == Role.REPORTED && scope.resultOf(step.name()) instanceof StepResult.Value result) {
                for (Object each : Arguments.asList(Objects.requireNonNull(result.value()))) {
                    if (each instanceof Condition condition) {
                        conditions.add(condition);
                    } else if (each != null) {
                        status = each;
                        complete = result.complete();
                    }
                }
            }
        }
        return new ReportedStatus(status, conditions, complete);
    }
}
