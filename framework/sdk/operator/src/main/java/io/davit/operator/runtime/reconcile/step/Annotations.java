package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Reads the annotations with which users control the reconciliation of a resource. */
public final class Annotations {
    public static final String PAUSED = "davit.io/paused";

    /** The problem of a paused resource. */
    public static final Problem PAUSE = new Problem(
            null, Problem.Severity.WAITING, "Paused", "reconciliation is paused; remove the annotation " + PAUSED);

    private Annotations() {}

    public static boolean isPaused(HasMetadata resource) {
        return isTrue(resource, PAUSED);
    }

    public static Optional<String> get(HasMetadata resource, String name) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations()).map(all -> all.get(name));
    }

    public static boolean isTrue(HasMetadata resource, String name) {
        return get(resource, name).filter("true"::equals).isPresent();
    }
}
