package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.OptionalKinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The informer caches of one operator. */
public record OperatorCaches(
        InformerCache<HasMetadata> resources, List<InformerCache<?>> others, OptionalKinds optionalKinds) {

    /** Returns the caches of the kinds that the cluster serves. */
    public Stream<InformerCache<?>> served() {
        return Stream.<InformerCache<?>>concat(Stream.of(resources), others.stream())
                .filter(cache -> !optionalKinds.isMissing(cache.scope().kind()));
    }

    /** Finds the kinds that the cluster serves, and returns their caches. */
    public List<InformerCache<?>> discover() {
        optionalKinds.discoverMissing();
        return served().toList();
    }

    public boolean isForbidden(@Nullable String namespace) {
        return served().anyMatch(cache -> cache.isForbidden(namespace));
    }
}
