package io.davit.operator.runtime.boot;

import io.davit.operator.ReconcileTrigger;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ReconcileTrigger} bean. An operator that has not started needs no trigger, because it begins by reconciling
 * every resource.
 *
 * @param operators resolved on use, because the operators may depend on the beans that trigger them
 */
record OperatorsTrigger(Supplier<Operators> operators) implements ReconcileTrigger {

    @Override
    public void reconcile(Class<? extends HasMetadata> kind, @Nullable String namespace, String name) {
        if (OperatorPlan.isNamespaced(kind) && namespace == null) {
            throw new IllegalArgumentException(
                    "%s is namespaced; give the namespace of '%s'".formatted(kind.getSimpleName(), name));
        }
        Key key = new Key(OperatorPlan.isNamespaced(kind) ? namespace : null, name);
        requireOperatorsFor(kind).forEach(operator -> operator.queue().trigger(key));
    }

    @Override
    public void reconcileAll(Class<? extends HasMetadata> kind) {
        requireOperatorsFor(kind).forEach(operator -> operator.queue().triggerAll());
    }

    private List<RunningOperator> requireOperatorsFor(Class<? extends HasMetadata> kind) {
        String resource = HasMetadata.getFullResourceName(kind);
        List<OperatorCluster> clusters = operators.get().clusters();
        List<RunningOperator> found = clusters.stream()
                .flatMap(cluster -> cluster.operators().stream())
                .filter(each -> resource.equals(
                        HasMetadata.getFullResourceName(each.plan().resource())))
                .toList();
        if (found.isEmpty() && !clusters.isEmpty()) {
            throw new IllegalArgumentException("no @Operator reconciles " + resource);
        }
        return found;
    }
}
