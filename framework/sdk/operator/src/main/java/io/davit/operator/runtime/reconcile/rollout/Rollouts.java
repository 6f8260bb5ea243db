package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.apply.ConditionalPatch;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the reconciliations of one operator share for its paced rollouts. It is thread-safe. */
public final class Rollouts {

    /** The release ID of a resource that has no record and is not ready. Its last edit may be only partly applied. */
    private static final String UNFINISHED = "unfinished";

    private final OperatorPlan plan;
    private final Pacing pacing;
    private final Parts parts;
    private final List<Step> referencesOfObjects;
    private final Map<Key, Memo> memos = new ConcurrentHashMap<>();

    /** What this process has found out about its own code and one resource. Only its reconciliations use it. */
    static final class Memo {

        final Set<String> returnedMethods = new HashSet<>();

        /** Whether a result has proven a release that is not recorded yet. */
        boolean releaseSeen;

        /** The methods whose results have been applied. */
        final Set<String> admittedMethods = new HashSet<>();

        /** Changes that are known to restart pods, so that they need no further dry run. */
        RolloutState.@Nullable Held disruptive;
    }

    /** The parts of the operator that a rollout uses. */
    public record Parts(
            ApiClient api,
            InformerCache<HasMetadata> resources,
            DependentCaches dependents,
            RelatedObjects related,

            StatusWriter<HasMetadata> statusWriter,
            Events events,
            DisruptionSlots slots,
            Forecaster forecaster,
            RolloutCoordinator coordinator) {}

    public Rollouts(OperatorPlan plan, Pacing pacing, Parts parts) {
        this.plan = plan;
        this.pacing = pacing;
        this.parts = parts;
        this.referencesOfObjects = plan.steps(Role.DESIRED)
                .flatMap(step -> MethodWalk.ofInputs(plan, step, each -> each.role() != Role.OBSERVED).steps().stream())
                .filter(step -> step.role() == Role.RELATED)
                .distinct()
                .toList();
    }

    public RolloutPass begin(CurrentResource resource, StepScope scope) {
        return pacing.appliesTo(plan) ? new PacedPass(this, resource, scope) : RolloutPass.NONE;
    }

    public void forget(Key resource) {
        memos.remove(resource);
    }

    Memo memoOf(HasMetadata resource) {
        return memos.computeIfAbsent(Key.of(resource), any -> new Memo());
    }

    /** Without a record, the objects that this process has not applied come from an unknown release. */
    RolloutState read(HasMetadata resource) {
        long generation = Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
        return annotation()
                .read(resource)
                .filter(state ->
                        state.applied().inputs().generation() == generation || !wasEditedWithoutPacing(resource, state))
                .orElseGet(() -> {
                    boolean isNew = plan.steps(Role.DESIRED)
                            .filter(Step::canDisrupt)
                            .allMatch(step -> memoOf(resource).admittedMethods.contains(step.name())
                                    || parts.dependents()
                                            .listDependents(resource, step)
                                            .isEmpty());
                    if (isNew || !parts.statusWriter().isCurrentGenerationObserved(resource)) {
                        return RolloutState.unrecorded(isNew ? release() : "", 0);
                    }
                    return RolloutState.unrecorded(
                            parts.statusWriter().isReady(resource) ? "" : UNFINISHED, generation);
                });
    }

    private boolean wasEditedWithoutPacing(HasMetadata resource, RolloutState state) {
        return state.phase() == RolloutState.Phase.SETTLED
                && plan.writesStandardConditions()
                && parts.statusWriter().isReady(resource);
    }

    void store(CurrentResource resource, RolloutState state, boolean removesRequest) {
        HasMetadata stored = resource.get();
        resource.wrote(patch(stored, annotation().toPatch(stored, state, removesRequest), parts.resources()));
        memoOf(stored).releaseSeen = false;
    }

    HasMetadata patch(HasMetadata live, ObjectNode patch, InformerCache<HasMetadata> cache) {
        return ConditionalPatch.merge(parts.api(), plan.name(), live, patch, cache);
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

    String release() {
        return parts.coordinator().release();
    }

    /** Returns the {@code @Related} methods on which objects depend, other than through an observation. */
    List<Step> referencesOfObjects() {
        return referencesOfObjects;
    }

    RolloutAnnotation annotation() {
        return new RolloutAnnotation(plan.name());
    }
}
