package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.api.StatusManagers;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/** Finds the tasks that any release of an operator has recorded in a status. All methods are pure. */
public final class TaskNames {

    private final String operatorName;
    private final Set<String> declaredNames;

    public TaskNames(OperatorPlan plan) {
        this.operatorName = plan.name();
        this.declaredNames = new ExternalPlan(plan)
                .declaredNames(Role.TASK).stream()
                        .map(StringUtils::uncapitalize)
                        .collect(Collectors.toSet());
    }

    /** Returns the tasks that this release neither has nor retires. */
    public List<String> unknown(List<Condition> conditions, StatusManagers managers) {
        return recorded(operatorName, conditions, managers)
                .filter(name -> !declaredNames.contains(name))
                .toList();
    }

    /** Returns the operator's tasks, without those of another operator of the same kind. */
    public static Stream<String> recorded(String operatorName, List<Condition> conditions, StatusManagers managers) {
        return conditions.stream()
                .flatMap(outcome -> TaskCondition.taskNameOf(outcome)
                        .filter(name -> managers.applies(operatorName, outcome.getType())
                                || managers.appliersOf(outcome.getType())
                                        .findAny()
                                        .isEmpty())
                        .filter(name -> TaskCondition.hasRuntimeFormat(outcome)
                                || conditions.stream()
                                        .anyMatch(other -> TaskCondition.conditionTypes(name)
                                                .get(1)
                                                .equals(other.getType())))
                        .stream());
    }
}
