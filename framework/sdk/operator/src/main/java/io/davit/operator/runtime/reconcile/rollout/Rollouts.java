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
import io.davit.operator.runtime.reconcile.ObjectSteps;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.UpdatePolicy;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Progress;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Turn;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unfinished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unknown;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.StatusReader;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the reconciliations of one operator share for its paced rollouts. It is thread-safe. */
public record Rollouts(
        OperatorPlan plan,
        Pacing pacing,
        ApiClient api,
        DependentCaches dependents,
        RelatedObjects related,
        StatusWriter<HasMetadata> statusWriter,
        Events events,
        DisruptionSlots slots,
        Forecaster forecaster,
        RolloutCoordinator coordinator,
        ConcurrentMap<Key, Memo> memos)
        implements UpdatePolicy {

    /** What this process has found out about its own code and one resource. Only its reconciliations use it. */
    public static final class Memo {

        /** The last annotation, which {@code kubectl replace} drops. */
        @Nullable
        String annotation;

        /** Whether a reconciliation has had the results of the first calls. */
        boolean started;

        /** The methods whose results have been applied. */
        final Set<String> admittedMethods = new HashSet<>();

        /** The external methods that have returned. */
        final Set<String> returnedCalls = new HashSet<>();

        /** Changes that are known to restart pods, so that they need no further dry run. */
        RolloutState.@Nullable Held disruptive;
    }

    /** Creates the policy of an operator to which the pacing {@linkplain Pacing#appliesTo applies}. */
    public static Rollouts create(
            ObjectSteps objects,
            ArgumentResolver resolver,
            Observer observer,
            DisruptionSlots slots,
            StatusWriter<HasMetadata> statusWriter,
            Events events,
            RolloutCoordinator coordinator) {
        ClusterObjects home = objects.home();
        Forecaster forecaster = new Forecaster(
                objects.plan(),
                resolver,
                scope -> arguments -> objects.runReadOnly(arguments, scope, scope.resource()),
                observer,
                home.desired().planner(),
                objects.guarded(),
                home.pruner());
        return new Rollouts(
                objects.plan(),
                coordinator.pacing(),
                home.api(),
                home.dependents(),
                home.related(),
                statusWriter,
                events,
                slots,
                forecaster,
                coordinator,
                new ConcurrentHashMap<>());
    }

    @Override
    public Pass begin(CurrentResource resource, StepScope scope) {
        return new PacedPass(this, resource, scope);
    }

    @Override
    public boolean needsEveryResult() {
        return true;
    }

    @Override
    public void connect(Function<Runnable, Consumer<Instant>> timers, BiConsumer<Key, String> enqueue) {
        coordinator.connect(timers.apply(coordinator::poll), enqueue);
    }

    @Override
    public void startTerm() {
        coordinator.reset();
    }

    @Override
    public void forget(Key resource) {
        memos.remove(resource);
    }

    @Override
    public void close() {
        coordinator.close();
    }

    Memo memoOf(HasMetadata resource) {
        return memos.computeIfAbsent(Key.of(resource), any -> new Memo());
    }

    /** Returns empty if neither the resource nor this process has a record that is still true. */
    Optional<RolloutState> read(HasMetadata resource) {
        Memo memo = memoOf(resource);
        Optional<RolloutState> stored = annotation().read(resource);
        stored.ifPresent(any -> memo.annotation = annotation().textOf(resource));
        return stored.or(() -> annotation().read(resource, memo.annotation))
                .filter(state -> state.applied().inputs().generation() == generationOf(resource)
                        || !wasEditedWithoutPacing(resource, state));
    }

    /** Returns the state of a resource without a record. Its workloads come from an unknown release. */
    RolloutState reconstruct(HasMetadata resource, Instant now) {
        Progress unfinished = new Unfinished(Set.of());
        // The method of a workload may have been renamed.
        if (dependents.listAllDependents(Key.of(resource)).noneMatch(Forecaster::runsServers)
                && plan.steps(Role.DESIRED)
                        .filter(Step::canDisrupt)
                        .allMatch(step ->
                                dependents.listDependents(resource, step).isEmpty())) {
            return RolloutState.unrecorded(pacing.release(), 0, unfinished, Map.of());
        }
        boolean observed = statusReader().isCurrentGenerationObserved(resource) && !wasRestoredDuringEdit(resource);
        boolean failed = statusReader().storedConditions(resource).stream().anyMatch(RolloutMessages::reportsFailure);
        return RolloutState.unrecorded(
                null,
                observed ? generationOf(resource) : 0,
                observed && !statusReader().isReady(resource) ? unfinished : new Unknown(),
                failed ? Map.of(RolloutState.RELEASE, new Turn(now, true, null, true)) : Map.of());
    }

    /**
     * A restored {@code Ready} condition may name a generation that the new resource has, or reaches later, for another spec.
     * It would then pass for an edit without pacing. Call this before the original's record is replaced.
     */
    void invalidateRestoredStatus(CurrentResource resource) {
        if (plan.writesStandardConditions()) {
            HasMetadata stored = resource.get();
            long firstUnapplied = generationOf(stored) + (wasRestoredDuringEdit(stored) ? 0 : 1);
            List<Condition> conditions = statusReader().storedConditions(stored).stream()
                    .map(each -> StatusReader.isReadyCondition(each)
                                    && each.getObservedGeneration() instanceof Long observed
                                    && observed >= firstUnapplied
                            ? each.edit().withObservedGeneration(0L).build()
                            : each)
                    .toList();
            statusWriter.replaceConditions(stored, conditions).ifPresent(resource::wrote);
        }
    }

    /** A restored resource starts at generation 1 again, which its status may name for an earlier spec. */
    private boolean wasRestoredDuringEdit(HasMetadata resource) {
        Inputs current = Inputs.of(api, pacing.release(), resource);
        return annotation()
                .readOriginal(resource)
                .map(original -> original.applied().inputs())
                .filter(applied ->
                        applied.generation() != current.generation() || !Objects.equals(applied.spec(), current.spec()))
                .isPresent();
    }

    private static long generationOf(HasMetadata resource) {
        return Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
    }

    private boolean wasEditedWithoutPacing(HasMetadata resource, RolloutState state) {
        return state.phase() == RolloutState.Phase.SETTLED
                && plan.writesStandardConditions()
                && statusReader().isReady(resource);
    }

    void store(CurrentResource resource, RolloutState state, boolean removesRequest) {
        HasMetadata stored = resource.get();
        resource.patchMetadataThroughCache(stored, annotation().toMetadataPatch(stored, state, removesRequest));
        memoOf(stored).annotation = annotation().textOf(resource.get());
    }

    HasMetadata patch(HasMetadata live, ObjectNode patch, InformerCache<HasMetadata> cache) {
        return ConditionalPatch.merge(api, plan.name(), live, patch, cache);
    }

    /** Returns the methods on which a method depends, other than through an observation. */
    Stream<Step> inputsOf(Step step) {
        return MethodWalk.ofInputs(plan, step, each -> each.role() != Role.OBSERVED).steps().stream();
    }

    /** Returns the digests of what a {@code @Related} method refers to, or empty if it has not been resolved. */
    Optional<Map<String, String>> referencesOf(HasMetadata resource, Step step, StepScope results) {
        List<? extends HasMetadata> objects = switch (results.resultOf(step.name())) {
            case StepResult.Objects found when step.role() == Role.RELATED -> found.objects();
            case StepResult.Absent absent -> absent.others();
            case null, default -> null;
        };
        return Optional.ofNullable(objects)
                .map(found -> Inputs.digestsOf(api, related.referencesOf(Key.of(resource), step), found));
    }

    StatusReader statusReader() {
        return statusWriter.reader();
    }

    RolloutAnnotation annotation() {
        return new RolloutAnnotation(plan.name());
    }
}
