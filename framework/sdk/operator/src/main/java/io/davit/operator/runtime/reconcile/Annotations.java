package io.davit.operator.runtime.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Reads the annotations with which users control the reconciliation of a resource. */
final class Annotations {
    private Annotations() {}

    static Optional<String> get(HasMetadata resource, String name) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations()).map(all -> all.get(name));
    }

    static boolean isTrue(HasMetadata resource, String name) {
        return get(resource, name).filter("true"::equals).isPresent();
    }
}
