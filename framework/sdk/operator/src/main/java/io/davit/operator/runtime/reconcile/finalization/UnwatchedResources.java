package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ApiGroups;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds resources that the operator once managed but no longer sees, because they stopped matching the selector or were
 * force-deleted while no operator was running.
 */
public record UnwatchedResources(
        OperatorPlan plan,
        ApiClient api,
        InformerCache<?> resources,
        DependentCaches dependents,
        Finalizer finalizer,
        Installation installation) {

    /** Passes each resource with dependents, the finalizer or the mark to the action. A failing namespace does not hide the others. */
    public void forEachKey(Consumer<Key> action) {
        dependents.ownerKeys().forEach(action);
        // Only resources that do not match the selector can be missing from the cache.
        if (!new ExternalPlan(plan).marksResources()
                || !(plan.needsFinalizer() || ApiGroups.isCustom(plan.resource()))) {
            return;
        }
        Set<String> namespaces = resources.scope().namespaces();
        if (namespaces.isEmpty()) {
            managedKeys(namespaces).forEach(action);
        }
        KubernetesClientException failure = null;
        for (String namespace : namespaces) {
            try {
                if (!resources.isForbidden(namespace)) {
                    managedKeys(Set.of(namespace)).forEach(action);
                }
            } catch (KubernetesClientException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private Stream<Key> managedKeys(Set<String> namespaces) {
        return api.list(resources.scope().kind(), namespaces)
                .filter(it -> finalizer.isPresentOn(it)
                        || finalizer.teardownFinalizer().isPresentOn(it)
                        || installation.isMarkedAsOwn(it))
                .map(Key::of);
    }
}
