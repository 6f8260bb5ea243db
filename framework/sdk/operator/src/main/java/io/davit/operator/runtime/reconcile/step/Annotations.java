package io.davit.operator.runtime.reconcile.step;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Reads the annotations with which users control the reconciliation of a resource. */
public final class Annotations {
    private Annotations() {}

    public static Optional<String> get(HasMetadata resource, String name) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations()).map(all -> all.get(name));
    }

    public static boolean isTrue(HasMetadata resource, String name) {
        return get(resource, name).filter("true"::equals).isPresent();
    }
}
