package io.davit.generator.build;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.stream.Stream;

/** Warns about methods whose members a change would restart all at once. */
final class DisruptionWarnings {
    private DisruptionWarnings() {}

    static Stream<String> find(OperatorPlan plan) {
        return plan.steps(Role.DESIRED)
                .filter(step -> !step.isInTarget()) // which cannot have a guard
                .filter(step -> step.resultShape().cardinality() == Cardinality.LIST && !plan.isGuarded(step))
                .filter(step -> step.resultShape().type() == Pod.class
                        || step.resultShape().type() == StatefulSet.class)
                .map(step ->
                        "%s.%s returns %s, and a change restarts all of them at once; if they are members of one system, add a @BeforeDisruption(\"%s\") method"
                                .formatted(plan.type().getSimpleName(), step.name(), step.resultShape(), step.name()));
    }
}
