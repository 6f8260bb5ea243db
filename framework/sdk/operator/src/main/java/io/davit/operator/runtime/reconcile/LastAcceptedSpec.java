package io.davit.operator.runtime.reconcile;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.Specs;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The last spec of a resource that passed the checks. It is only in memory while the operator cannot store it. */
public final class LastAcceptedSpec {

    private static final Logger LOG = LoggerFactory.getLogger(LastAcceptedSpec.class);

    private static final ExponentialBackoff RETRY_DELAYS =
            ExponentialBackoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));

    /** How the resource's revisions relate to the spec in memory. */
    private sealed interface State {

        /** Returns the last generation that this process has accepted. */
        @Nullable
        Long generation();
    }

    /** This process has accepted no spec. A stored one may still belong to the resource from before a restore. */
    private record Unadopted() implements State {
        @Override
        public @Nullable Long generation() {
            return null;
        }
    }

    private record Unstored(@Nullable Long generation, HasMetadata accepted) implements State {}

    private record Stored(@Nullable Long generation) implements State {}

    private record Retry(int failures, Instant at) {
        static final Retry AT_ONCE = new Retry(0, Instant.MIN);
    }

    private final @Nullable SpecRevisions revisions;
    private @Nullable Object spec;
    private State state = new Unadopted();
    private Retry retry = Retry.AT_ONCE;

    /** @param revisions null if the operator stores none */
    public LastAcceptedSpec(@Nullable SpecRevisions revisions) {
        this.revisions = revisions;
    }

    /** {@link #store} must follow. */
    void remember(HasMetadata accepted) {
        keep(accepted);
        Long generation = accepted.getMetadata().getGeneration();
        if (revisions != null && !Objects.equals(generation, state.generation())) {
            state = new Unstored(generation, accepted);
            retry = Retry.AT_ONCE;
        }
    }

    /** Brings the resource's revisions up to date. A failure stops nothing, and the result says when to try again. */
    Requeue store(HasMetadata resource, Instant now) {
        if (revisions == null || state instanceof Stored) {
            return Requeue.NEVER;
        }
        if (now.isBefore(retry.at())) {
            return Requeue.at(retry.at());
        }
        if (state instanceof Unadopted && spec == null) {
            return backOff(now); // a restore may create the revision after the resource, and nothing watches those
        }
        try {
            if (state instanceof Unstored unstored) {
                revisions.store(unstored.accepted());
            } else {
                revisions.adopt(resource);
            }
        } catch (KubernetesClientException e) {
            LOG.atLevel(retry.failures() == 0 ? Level.WARN : Level.DEBUG)
                    .log(
                            "The spec of {} could not be stored for failovers after a rejected edit: {}",
                            Kind.describe(resource),
                            e.getMessage());
            return backOff(now);
        }
        state = new Stored(state.generation());
        return Requeue.NEVER;
    }

    /** Lets a deletion with {@code --cascade=orphan} end, even if an earlier release has stored the spec. */
    public Requeue release(HasMetadata deleted) {
        try {
            if (revisions != null && deleted.hasFinalizer("orphan")) {
                revisions.orphan(deleted);
            }
            return Requeue.NEVER;
        } catch (KubernetesClientException e) {
            LOG.warn("The stored spec of {} could not be orphaned: {}", Kind.describe(deleted), e.getMessage());
            return Requeue.WITH_BACKOFF;
        }
    }

    private Requeue backOff(Instant now) {
        retry = new Retry(retry.failures() + 1, now.plus(RETRY_DELAYS.delayAfter(retry.failures())));
        return Requeue.at(retry.at());
    }

    boolean isKnown() {
        return spec != null;
    }

    /** Returns a copy of the resource with that spec, if one is known. */
    Optional<HasMetadata> applyTo(HasMetadata rejected) {
        if (spec == null && revisions != null) {
            try {
                revisions.load(rejected).ifPresent(this::keep);
            } catch (KubernetesClientException e) {
                if (e.getCode() != 403) {
                    throw e;
                }
            }
        }
        return Optional.ofNullable(spec).map(accepted -> Specs.withSpec(rejected, accepted, "checks"));
    }

    private void keep(HasMetadata accepted) {
        if (accepted instanceof CustomResource<?, ?> custom) {
            spec = custom.getSpec();
        }
    }
}
