package io.davit.operator.runtime.reconcile.startup;

import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.reconcile.task.TaskCondition;
import io.davit.operator.runtime.reconcile.task.TaskNames;
import io.davit.operator.runtime.status.ConditionPolicy;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An operator keeps the proof of its state and the tasks of all of its releases, and shares {@code Ready} with other operators. */
record OperatorConditions(
        String operatorName, Set<String> formerManagers, String stateConditionType, boolean writesStandardConditions)
        implements ConditionPolicy {

    @Override
    public Set<String> retainedTypes(List<Condition> stored, StatusManagers managers) {
        Set<String> types = new HashSet<>(Set.of(stateConditionType));
        TaskNames.recorded(operatorName, stored, managers)
                .map(TaskCondition::conditionTypes)
                .forEach(types::addAll);
        return types;
    }

    @Override
    public boolean sharesReadiness(StatusManagers managers) {
        return writesStandardConditions
                && managers.hasOtherThan(operatorName)
                && managers.appliersOf("Ready").anyMatch(this::isForeign);
    }

    @Override
    public boolean isForeign(String manager) {
        return !manager.equals(operatorName) && !formerManagers.contains(manager);
    }
}
