package io.davit.operator.runtime.reconcile;

import io.davit.operator.Events;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.apply.PartialApplier;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.explain.Explanations;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.metrics.MethodTimer;
import io.davit.operator.runtime.monitoring.ResourceMeters;
import io.davit.operator.runtime.preview.DryRunWrites;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.BoundedCalls;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DeletionPlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.DesiredObjects;
import io.davit.operator.runtime.reconcile.dependent.OptionalKinds;
import io.davit.operator.runtime.reconcile.dependent.PartialObjects;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.diagnosis.Diagnosis;
import io.davit.operator.runtime.reconcile.diagnosis.PodCauses;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.disruption.GuardedObjects;
import io.davit.operator.runtime.reconcile.disruption.Guards;
import io.davit.operator.runtime.reconcile.disruption.MemberClient;
import io.davit.operator.runtime.reconcile.disruption.MemberMemory;
import io.davit.operator.runtime.reconcile.disruption.MemberRevisions;
import io.davit.operator.runtime.reconcile.disruption.Membership;
import io.davit.operator.runtime.reconcile.disruption.ObjectMembers;
import io.davit.operator.runtime.reconcile.disruption.Procedures;
import io.davit.operator.runtime.reconcile.disruption.RosterAnnotation;
import io.davit.operator.runtime.reconcile.disruption.StatefulSetMembers;
import io.davit.operator.runtime.reconcile.external.ExternalCalls;
import io.davit.operator.runtime.reconcile.external.ExternalStates;
import io.davit.operator.runtime.reconcile.finalization.CleanupArguments;
import io.davit.operator.runtime.reconcile.finalization.CleanupRules;
import io.davit.operator.runtime.reconcile.finalization.ExternalCleanup;
import io.davit.operator.runtime.reconcile.finalization.Finalization;
import io.davit.operator.runtime.reconcile.finalization.Finalizer;
import io.davit.operator.runtime.reconcile.finalization.Installation;
import io.davit.operator.runtime.reconcile.finalization.UnwatchedResources;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.rollout.Forecaster;
import io.davit.operator.runtime.reconcile.rollout.Pacing;
import io.davit.operator.runtime.reconcile.rollout.RolloutCoordinator;
import io.davit.operator.runtime.reconcile.rollout.Rollouts;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.ReadinessRules;
import io.davit.operator.runtime.reconcile.step.SpecChecks;
import io.davit.operator.runtime.reconcile.task.FinishedTasks;
import io.davit.operator.runtime.reconcile.task.TaskCalls;
import io.davit.operator.runtime.reconcile.task.TaskCondition;
import io.davit.operator.runtime.reconcile.task.TaskCopies;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.reconcile.task.TaskTransitions;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateCondition;
import io.davit.operator.runtime.state.StateKeys;
import io.davit.operator.runtime.status.StatusWriter;
import io.davit.operator.runtime.workqueue.Backoff;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Wires the parts of one operator. No part depends on this class, and none of them starts work when it is created. */
final class OperatorFactory {
    private final OperatorPlan plan;
    private final ExternalPlan externalPlan;
    private final ApiClient api;
    private final MethodInvoker invoker;
    private final Events events;
    private final OwnershipMetadata metadata;
    private final Ownership ownership;
    private final Applier applier;
    private final DependentCaches dependents;
    private final RelatedObjects related;
    private final OperatorCaches caches;
    private final ReadinessRules readiness;
    private final ArgumentResolver resolver;
    private final SpecChecks checks;
    private final StatusWriter<HasMetadata> statusWriter;
    private final StateAnnotation stateAnnotation;
    private final Finalizer finalizer;
    private final BackgroundWork calls;
    private final BoundedCalls boundedCalls;
    private final DeletionLog deletions;
    private final RosterAnnotation rosters;
    private final MemberClient memberClient;
    private final @Nullable InformerCache<Pod> memberPods;

    /**
     * @param namespaces the namespaces to watch, or empty for all
     * @param stateKeySecret empty for the default
     */
    @SuppressWarnings("unchecked") // the caches and writers only ever see instances of the resource's class
    OperatorFactory(
            OperatorPlan plan,
            MethodInvoker invoker,
            ApiClient api,
            InformerFactory informers,
            Set<String> namespaces,
            String stateKeySecret,
            EventRecorder recorder,
            InstantSource clock) {
        Kind<HasMetadata> kind = Kind.of((Class<HasMetadata>) plan.resource());
        UnaryOperator<HasMetadata> copier = object -> DeepCopy.copy(api, object);
        this.plan = plan;
        this.externalPlan = new ExternalPlan(plan);
        this.api = api;
        this.invoker = invoker;
        this.events = recorder.from(plan.name());
        this.metadata = new OwnershipMetadata(plan.name(), kind);
        this.ownership = new Ownership(api, metadata, plan.formerFieldManagers());
        this.deletions = new DeletionLog(events);
        this.applier = new Applier(api.withCacheFieldManager(plan.name()), metadata, ownership, deletions);
        this.dependents = new DependentCaches(plan, metadata, informers, namespaces);
        this.related = new RelatedObjects(plan, informers, namespaces, deletions);
        List<InformerCache<?>> others = new ArrayList<>(dependents.caches());
        others.addAll(related.informerCaches());
        this.memberPods = plan.steps(Role.DESIRED).anyMatch(plan::guardsPodsOf)
                ? informers.cacheFor(new WatchScope<>(
                        Kind.of(Pod.class),
                        StatefulSetMembers.POD_SELECTOR,
                        "",
                        plan.namespaced() ? namespaces : Set.of(),
                        ""))
                : null;
        Optional.ofNullable(memberPods).ifPresent(others::add);
        this.caches = new OperatorCaches(
                informers.resourceCache(new WatchScope<>(kind, plan.selector(), "", namespaces, "")),
                others,
                new OptionalKinds(plan, api, informers, others.stream()));
        this.readiness = new ReadinessRules(plan, invoker, copier, ownership.adoptedDeployments());
        this.resolver = new ArgumentResolver(plan, readiness, copier, events);
        this.checks = new SpecChecks(plan, invoker);
        this.stateAnnotation = new StateAnnotation(
                plan.name(),
                HasMetadata.getFullResourceName(plan.resource()),
                new StateKeys(
                        api,
                        stateKeySecret.isEmpty() ? externalPlan.encryptionKeySecretName() : stateKeySecret,
                        clock));
        this.statusWriter = new StatusWriter<>(
                api.withCacheFieldManager(""),
                kind,
                plan.name(),
                ownership::takeOverStatusFields,
                new OperatorConditions(
                        plan.name(),
                        plan.formerFieldManagers(),
                        new StateCondition(stateAnnotation).type(),
                        plan.writesStandardConditions()),
                plan.steps(Role.TASK).flatMap(TaskCondition::conditionTypes).collect(Collectors.toSet()));

        this.finalizer = new Finalizer(api, plan.name(), plan.formerFinalizers());
        this.calls = new BackgroundWork(clock, api.platform(), invoker.timer());
        this.boundedCalls = new BoundedCalls(calls, clock);
        this.rosters = new RosterAnnotation(plan, api, caches.resources());
        this.memberClient = new MemberClient(plan.name(), api, deletions);
    }

    static MethodInvoker newInvoker(
            OperatorPlan plan,
            Object bean,
            ApiClient api,
            LeaderCallGuard guard,
            ExternalCallInterceptor interceptor,
            ObservationRegistry observations) {
        return new MethodInvoker(
                plan.type(),
                plan.steps(),
                bean,
                resource -> DeepCopy.copyResource(api, resource),
                guard,
                interceptor,
                new MethodTimer(plan.name(), observations));
    }

    RunningOperator newOperator(SharedRuntime shared, Pacing pacing) {
        ObjectSteps objects = newObjectSteps();
        ResourceStates states = new ResourceStates();
        ResultReporter reporter = new ResultReporter(
                plan.name(),
                new Explanations(),
                shared.eventRecorder(),
                statusWriter,
                new ResourceMeters(
                        plan.name(),
                        caches.resources().scope().kind().name(),
                        shared.telemetry(),
                        shared.clock(),
                        shared.leaderGuard()::isLeading));
        DisruptionSlots slots = newSlots(pacing);
        RolloutCoordinator coordinator = new RolloutCoordinator(
                plan, pacing, caches.resources(), api, shared.selectedNamespaces(), shared.clock());
        Reconciliation reconciliation = new Reconciliation(
                plan,
                new Preparation(plan, checks, finalizer, calls),
                resolver,
                invoker,
                objects,
                newObserver(),
                newProcedures(slots),
                newRollouts(pacing, objects, slots, coordinator),
                readiness,
                new Diagnosis(plan, new PodCauses(plan, dependents, api, events), statusWriter),
                calls,
                newTaskCopies(),
                statusWriter);
        Finalization finalization = newFinalization(objects.pruner());
        Installation installation = new Installation(plan, api);
        ResourceReconciler reconciler = new ResourceReconciler(
                plan,
                api,
                caches.resources(),
                states,
                newMethodStates(shared.backoffFactory().get()),
                reconciliation,
                finalization,
                installation,
                new UnselectedResources(plan, finalization, installation, statusWriter, newTaskCopies(), reporter),
                objects,
                calls,
                statusWriter,
                reporter);
        ResourceQueue queue = new ResourceQueue(
                plan.name(), caches, states, reconciler, reporter, newUnwatchedResources(), coordinator, shared);
        if (pacing.appliesTo(plan)) {
            coordinator.registerMeters(shared.telemetry(), shared.leaderGuard()::isLeading);
        }
        subscribe(queue, shared.eventRecorder());
        return new RunningOperator(
                plan,
                caches,
                queue,
                calls,
                reporter.explanations(),
                related,
                stateAnnotation,
                new TaskShutdown(
                        api, caches.resources().scope().kind(), states, statusWriter, newTaskCopies(), shared.clock()));
    }

    OperatorPreview newPreview(DryRunWrites writes, InformerFactory informers, InstantSource clock) {
        ObjectSteps objects = newObjectSteps();
        return new OperatorPreview(
                api,
                writes,
                informers,
                caches,
                newUnwatchedResources(),
                statusWriter::isReady,
                new PreviewReconciliation(
                        plan,
                        checks,
                        resolver,
                        objects,
                        newObserver(),
                        newFinalization(objects.pruner()),
                        new Installation(plan, api),
                        newExternalStates(new Backoff<>(Duration.ofSeconds(1), Duration.ofSeconds(1), 1)),
                        clock));
    }

    private void subscribe(ResourceQueue queue, EventRecorder recorder) {
        EventMapper mapper = new EventMapper(metadata, applier, recorder, queue::enqueue);
        queue.subscribe();
        caches.resources().onChange(mapper::onResourceChange);
        caches.resources().onChange(new StatusChanges(plan.name(), statusWriter, queue::enqueue)::onResourceChange);
        for (InformerCache<?> cache : dependents.caches()) {
            cache.onChange(mapper::onDependentChange);
            cache.onEviction(applier::forget);
        }
        related.onChange(queue::enqueue);
        if (memberPods != null) {
            memberPods.onChange(change -> mapper.onMemberPodChange(change, dependents.cacheFor(StatefulSet.class)));
        }
        calls.setEnqueueListener(queue::enqueue);
    }

    private ObjectSteps newObjectSteps() {
        ChangePlanner planner =
                new ChangePlanner(plan, invoker, api, metadata, ownership, applier, dependents, caches.optionalKinds());
        ChangeExecutor executor = new ChangeExecutor(applier, ownership, dependents);
        Pruner pruner = new Pruner(
                new DeletionPlanner(plan, metadata),
                metadata.resourceKind(),
                api,
                applier,
                ownership,
                dependents,
                caches.optionalKinds(),
                deletions);
        GuardedObjects guarded = new GuardedObjects(
                plan,
                planner,
                new ObjectMembers(
                        planner,
                        executor,
                        applier,
                        dependents,
                        pruner,
                        readiness,
                        new MemberRevisions(plan.name(), api, applier),
                        memberClient,
                        metadata),
                memberPods == null
                        ? null
                        : new StatefulSetMembers(planner, executor, applier, dependents, memberPods, memberClient));
        return new ObjectSteps(
                plan,
                invoker,
                related,
                new DesiredObjects(plan, metadata, dependents, planner, executor),
                new PartialObjects(plan, invoker, api, new PartialApplier(api, plan.name())),
                guarded,
                (memory, store) -> new Membership(plan, guarded, resolver, rosters, pruner.planner(), memory, store),
                pruner);
    }

    private TaskCopies newTaskCopies() {
        return new TaskCopies(new FinishedTasks(plan), api, statusWriter);
    }

    private Observer newObserver() {
        return new Observer(plan, resolver, invoker, boundedCalls);
    }

    private DisruptionSlots newSlots(Pacing pacing) {
        DisruptionSlots slots = new DisruptionSlots(
                pacing.maxConcurrentDisruptions(), pacing.appliesTo(plan), caches.resources(), rosters);
        if (plan.has(Role.GUARD)) {
            slots.addIndex();
        }
        return slots;
    }

    private Rollouts newRollouts(
            Pacing pacing, ObjectSteps objects, DisruptionSlots slots, RolloutCoordinator coordinator) {
        Forecaster forecaster = new Forecaster(
                plan,
                resolver,
                scope -> arguments -> objects.runReadOnly(arguments, scope),
                newObserver(),
                objects.desired().planner(),
                objects.guarded(),
                objects.pruner());
        return new Rollouts(
                plan,
                pacing,
                api,
                caches.resources(),
                dependents,
                related,
                statusWriter,
                events,
                slots,
                forecaster,
                coordinator,
                new ConcurrentHashMap<>());
    }

    private Procedures newProcedures(DisruptionSlots slots) {
        return new Procedures(
                plan, rosters, slots, new Guards(resolver, invoker, boundedCalls, api), memberClient, events, calls);
    }

    private Function<HasMetadata, MethodStates> newMethodStates(Backoff<?> backoff) {
        ExternalStates external = newExternalStates(backoff);
        TaskCalls taskCalls = new TaskCalls(plan, invoker, calls, api, statusWriter, caches.resources());
        SpecRevisions revisions = plan.storesAcceptedSpec() ? new SpecRevisions(api, metadata) : null;
        Map<Step, TaskTransitions> transitions = new LinkedHashMap<>();
        plan.steps(Role.TASK).forEach(step -> transitions.put(step, new TaskTransitions(step, backoff)));
        return resource -> {
            Map<String, TaskMethod> tasks = new LinkedHashMap<>();
            transitions.forEach((step, each) -> tasks.put(step.name(), new TaskMethod(step, each, taskCalls)));
            return new MethodStates(
                    external.create(resource), tasks, new MemberMemory(), new LastAcceptedSpec(revisions));
        };
    }

    private ExternalStates newExternalStates(Backoff<?> backoff) {
        return new ExternalStates(
                plan,
                api,
                stateAnnotation,
                new ExternalCalls(invoker, calls, api),
                events,
                caches.resources(),
                statusWriter,
                backoff);
    }

    private Finalization newFinalization(Pruner pruner) {
        CleanupRules rules = new CleanupRules(plan, externalPlan);
        CleanupArguments inputs = new CleanupArguments(plan, rules, resolver, invoker, dependents, related, events);
        return new Finalization(
                plan.name(),
                finalizer,
                calls,
                new ExternalCleanup(externalPlan, rules, inputs, resolver, checks, statusWriter, events),
                pruner);
    }

    private UnwatchedResources newUnwatchedResources() {
        return new UnwatchedResources(
                plan, api, caches.resources(), dependents, finalizer, new Installation(plan, api));
    }
}
