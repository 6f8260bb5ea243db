package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds resources that the operator once managed but no longer sees, because they stopped matching the selector or were
 * force-deleted while no operator was running.
 */
final class UnwatchedResources<P extends HasMetadata> {

    private final OperatorContext<P> operator;
    private final Finalizer finalizer;

    UnwatchedResources(OperatorContext<P> operator, Finalizer finalizer) {
        this.operator = operator;
        this.finalizer = finalizer;
    }

    /** Passes each resource with dependents or the finalizer to the action. A failing namespace does not hide the others. */
    void forEachKey(Consumer<Key> action) {
        operator.dependentCaches().ownerKeys().forEach(action);
        // Only resources that do not match the selector can be missing from the cache.
        if (operator.plan().selector().isEmpty() || !operator.plan().needsFinalizer()) {
            return;
        }
        Set<String> namespaces = operator.resourceCache().scope().namespaces();
        if (namespaces.isEmpty()) {
            keysWithFinalizer(namespaces).forEach(action);
        }
        KubernetesClientException failure = null;
        for (String namespace : namespaces) {
            try {
                if (!operator.resourceCache().isForbidden(namespace)) {
                    keysWithFinalizer(Set.of(namespace)).forEach(action);
                }
            } catch (KubernetesClientException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private Stream<Key> keysWithFinalizer(Set<String> namespaces) {
        return operator.api()
                .list(operator.kind(), namespaces)
                .filter(it -> finalizer.isPresentOn(it)
                        || finalizer.teardownFinalizer().isPresentOn(it))
                .map(Key::of);
    }
}
