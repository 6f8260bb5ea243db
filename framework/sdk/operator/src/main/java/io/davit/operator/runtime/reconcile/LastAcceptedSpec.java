package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.reconcile.step.Specs;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last spec of a resource that passed the checks. It outlasts the process only if the operator keeps an encrypted copy
 * for its cleanup. Whoever can edit the resource could forge a plain one, and so get around admission.
 */
final class LastAcceptedSpec {
    private @Nullable Object spec;

    void remember(HasMetadata accepted) {
        if (accepted instanceof CustomResource<?, ?> custom) {
            spec = custom.getSpec();
        }
    }

    boolean isKnown() {
        return spec != null;
    }

    /** Returns a copy of the resource with that spec, if one is known. */
    Optional<HasMetadata> applyTo(HasMetadata rejected) {
        return Optional.ofNullable(spec).map(accepted -> Specs.withSpec(rejected, accepted, "checks"));
    }
}
