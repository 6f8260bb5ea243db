package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code @Reported} methods of a reconciliation have returned.
 *
 * @param status null to keep the stored one
 * @param exhaustive whether all of the methods have returned
 * @param complete whether there is also a status, and none of their inputs was unknown
 */
record ReportedStatus(@Nullable Object status, List<Condition> conditions, boolean exhaustive, boolean complete) {

    static ReportedStatus of(OperatorPlan plan, StepScope scope, StatusWriter<?> writer) {
        return of(plan, scope, writer, List.of(), false);
    }

    /** Keeps what the methods that take the problems have last reported, because a cause is still being looked for. */
    static ReportedStatus keepingProblems(
            OperatorPlan plan, StepScope scope, StatusWriter<?> writer, HasMetadata stored) {
        return of(plan, scope, writer, writer.reader().storedConditions(stored), true);
    }

    private static ReportedStatus of(
            OperatorPlan plan, StepScope scope, StatusWriter<?> writer, List<Condition> stored, boolean keepsProblems) {
        Object status = null;
        boolean exhaustive = true;
        boolean complete = true;
        List<Condition> conditions = new ArrayList<>();
        for (Step step : plan.steps(Role.REPORTED).toList()) {
            if (!(scope.resultOf(step.name()) instanceof StepResult.Value result)) {
                exhaustive = false;
                continue;
            }
            complete &= result.permit().allows(Permit.DELETE);
            boolean kept = keepsProblems && step.takesProblems();
            for (Object each : Arguments.asList(Objects.requireNonNull(result.value()))) {
                if (each != null && writer.statusClass().isConditionOf(step)) {
                    Condition condition = writer.toCondition(each);
                    conditions.add(stored.stream()
                            .filter(old -> kept && Objects.equals(old.getType(), condition.getType()))
                            .findFirst()
                            .orElse(condition));
                } else if (each != null && kept) {
                    exhaustive = false;
                } else if (each != null) {
                    status = each;
                }
            }
        }
        return new ReportedStatus(status, conditions, exhaustive, exhaustive && complete && status != null);
    }
}
