package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Predicate;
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

    /** @param isWatched whether the watch shows the resource */
    List<Key> find(Predicate<Key> isWatched) {
        return Stream.concat(operator.own().resources(), finalized())
                .distinct()
                .filter(key -> !isWatched.test(key))
                .toList();
    }

    /**
     * Returns the resources with the finalizer. Only those that do not match the selector can be missing from the
     * cache.
     */
    private Stream<Key> finalized() {
        return operator.plan().selector().isEmpty() || !operator.plan().needsFinalizer()
                ? Stream.empty()
                : operator.api()
                        .list(operator.kind(), operator.namespaces())
                        .filter(it -> finalizer.isOn(it) || finalizer.teardown().isOn(it))
                        .map(Key::of);
    }
}
