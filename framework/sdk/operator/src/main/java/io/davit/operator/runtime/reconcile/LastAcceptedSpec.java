package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.step.Specs;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last spec of a resource that passed the checks. It is only in memory if the operator may not store it. */
final class LastAcceptedSpec {

    private static final Logger LOG = LoggerFactory.getLogger(LastAcceptedSpec.class);

    private final @Nullable SpecRevisions revisions;
    private @Nullable Object spec;

    private @Nullable Long storedGeneration;
    private boolean loaded;

    /** @param revisions null if the operator stores none */
    LastAcceptedSpec(@Nullable SpecRevisions revisions) {
        this.revisions = revisions;
    }

    /** A failure to store the spec stops nothing, and a later reconciliation tries again. */
    void remember(HasMetadata accepted) {
        keep(accepted);
        Long generation = accepted.getMetadata().getGeneration();
        if (revisions == null || Objects.equals(generation, storedGeneration)) {
            return;
        }
        try {
            revisions.store(accepted);
            storedGeneration = generation;
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "The spec of {} could not be stored for failovers after a rejected edit: {}",
                    Kind.describe(accepted),
                    e.getMessage());
            storedGeneration = e.getCode() == 403 ? generation : null;
        }
    }

    boolean isKnown() {
        return spec != null;
    }

    /** Returns a copy of the resource with that spec, if one is known. */
    Optional<HasMetadata> applyTo(HasMetadata rejected) {
        if (spec == null && revisions != null && !loaded) {
            try {
                revisions.load(rejected).ifPresent(this::keep);
            } catch (KubernetesClientException e) {
                if (e.getCode() != 403) {
                    throw e;
                }
            }
            loaded = true;
        }
        return Optional.ofNullable(spec).map(accepted -> Specs.withSpec(rejected, accepted, "checks"));
    }

    private void keep(HasMetadata accepted) {
        if (accepted instanceof CustomResource<?, ?> custom) {
            spec = custom.getSpec();
        }
    }
}
