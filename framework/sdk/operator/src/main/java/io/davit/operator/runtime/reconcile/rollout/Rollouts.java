package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What the reconciliations of one operator share for its paced rollouts. It is thread-safe. */
public final class Rollouts {

    private final OperatorPlan plan;
    private final Pacing pacing;
    private final Parts parts;
    private final OwnInputs.Reader inputs;
    private final Map<Key, LastPass> lastPasses = new ConcurrentHashMap<>();

    /** The parts of the operator that a rollout uses. */
    public record Parts(
            ApiClient api,
            InformerCache<HasMetadata> resources,
            DependentCaches dependents,
            RelatedObjects related,
            LocalShards shards,
            StatusWriter<HasMetadata> statusWriter,
            Events events,
            DisruptionSlots slots,
            Forecaster forecaster,
            RolloutCoordinator coordinator) {}

    public Rollouts(OperatorPlan plan, Pacing pacing, Parts parts) {
        this.plan = plan;
        this.pacing = pacing;
        this.parts = parts;
        this.inputs = new OwnInputs.Reader(plan, parts.api(), parts.related(), parts.shards());
    }

    public RolloutPass begin(CurrentResource resource, StepScope scope) {
        if (!pacing.appliesTo(plan)) {
            return RolloutPass.NONE;
        }
        LastPass last = lastPasses.get(Key.of(resource.get()));
        return new PacedPass(
                this,
                resource,
                scope,
                last != null && last.uid().equals(resource.get().getMetadata().getUid()) ? last : null);
    }

    public void forget(Key resource) {
        lastPasses.remove(resource);
    }

    void remember(Key resource, LastPass pass) {
        lastPasses.put(resource, pass);
    }

    void store(CurrentResource resource, RolloutState state, boolean removesRequest) {
        HasMetadata stored = resource.get();
        ObjectNode patch = annotation().toPatch(stored, state, removesRequest);
        try {
            resource.wrote(parts.resources()
                    .write(
                            Key.of(stored),
                            () -> parts.api().merge(Kind.of(stored), stored.getMetadata(), patch, plan.name())));
        } catch (KubernetesClientException e) {
            throw e.getCode() == 404 || e.getCode() == 409 ? new StaleObjectException(Kind.describe(stored)) : e;
        }
    }

    OperatorPlan plan() {
        return plan;
    }

    Pacing pacing() {
        return pacing;
    }

    Parts parts() {
        return parts;
    }

    OwnInputs.Reader inputs() {
        return inputs;
    }

    RolloutAnnotation annotation() {
        return new RolloutAnnotation(plan.name());
    }
}
