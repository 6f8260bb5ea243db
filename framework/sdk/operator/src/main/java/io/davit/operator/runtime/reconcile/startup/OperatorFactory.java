package io.davit.operator.runtime.reconcile.startup;

import io.davit.operator.Events;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ValueCopy;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.HomeOwnershipMetadata;
import io.davit.operator.runtime.apply.Ownership;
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
import io.davit.operator.runtime.reconcile.LastAcceptedSpec;
import io.davit.operator.runtime.reconcile.MethodStates;
import io.davit.operator.runtime.reconcile.ObjectSteps;
import io.davit.operator.runtime.reconcile.OperatorCaches;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.Preparation;
import io.davit.operator.runtime.reconcile.PresumedReadiness;
import io.davit.operator.runtime.reconcile.Reconciliation;
import io.davit.operator.runtime.reconcile.SpecRevisions;
import io.davit.operator.runtime.reconcile.UpdatePolicy;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.BoundedCalls;
import io.davit.operator.runtime.reconcile.call.CallLimiter;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.PartialObjects;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.diagnosis.Diagnosis;
import io.davit.operator.runtime.reconcile.diagnosis.PodCauses;
import io.davit.operator.runtime.reconcile.diagnosis.PodLooks;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.disruption.GuardedObjects;
import io.davit.operator.runtime.reconcile.disruption.Guards;
import io.davit.operator.runtime.reconcile.disruption.MemberClient;
import io.davit.operator.runtime.reconcile.disruption.MemberMemory;
import io.davit.operator.runtime.reconcile.disruption.MemberRevisions;
import io.davit.operator.runtime.reconcile.disruption.Members;
import io.davit.operator.runtime.reconcile.disruption.Membership;
import io.davit.operator.runtime.reconcile.disruption.ObjectMembers;
import io.davit.operator.runtime.reconcile.disruption.Procedures;
import io.davit.operator.runtime.reconcile.disruption.Roster;
import io.davit.operator.runtime.reconcile.disruption.RosterAnnotation;
import io.davit.operator.runtime.reconcile.disruption.StatefulSetMembers;
import io.davit.operator.runtime.reconcile.external.Effects;
import io.davit.operator.runtime.reconcile.external.ExternalCalls;
import io.davit.operator.runtime.reconcile.external.ExternalStates;
import io.davit.operator.runtime.reconcile.finalization.CleanupArguments;
import io.davit.operator.runtime.reconcile.finalization.CleanupRules;
import io.davit.operator.runtime.reconcile.finalization.ExternalCleanup;
import io.davit.operator.runtime.reconcile.finalization.Finalization;
import io.davit.operator.runtime.reconcile.finalization.Finalizer;
import io.davit.operator.runtime.reconcile.finalization.FinalizerMemory;
import io.davit.operator.runtime.reconcile.finalization.Installation;
import io.davit.operator.runtime.reconcile.finalization.SuspendedResources;
import io.davit.operator.runtime.reconcile.finalization.UnwatchedResources;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.placement.PlacementAnnotation;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.placement.TargetConnections;
import io.davit.operator.runtime.reconcile.placement.TargetRuntime;
import io.davit.operator.runtime.reconcile.preview.OperatorPreview;
import io.davit.operator.runtime.reconcile.preview.PreviewReconciliation;
import io.davit.operator.runtime.reconcile.preview.PreviewedTargets;
import io.davit.operator.runtime.reconcile.queue.EventMapper;
import io.davit.operator.runtime.reconcile.queue.ResourceQueue;
import io.davit.operator.runtime.reconcile.queue.ResourceReconciler;
import io.davit.operator.runtime.reconcile.queue.ResourceStates;
import io.davit.operator.runtime.reconcile.queue.ResultReporter;
import io.davit.operator.runtime.reconcile.queue.StatusChanges;
import io.davit.operator.runtime.reconcile.queue.TaskShutdown;
import io.davit.operator.runtime.reconcile.queue.UnselectedResources;
import io.davit.operator.runtime.reconcile.rollout.RolloutCoordinator;
import io.davit.operator.runtime.reconcile.rollout.RolloutProgress;
import io.davit.operator.runtime.reconcile.rollout.Rollouts;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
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
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateCondition;
import io.davit.operator.runtime.state.StateKeys;
import io.davit.operator.runtime.status.StatusWriter;
import io.davit.operator.runtime.workqueue.Backoff;
import io.davit.operator.runtime.workqueue.WorkerPool;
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
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Wires the parts of one operator. No part depends on this class, and none of them starts work when it is created. */
public final class OperatorFactory {
    private final OperatorPlan plan;
    private final ExternalPlan externalPlan;
    private final ApiClient api;
    private final MethodInvoker invoker;
    private final Events events;
    private final ObjectSettings settings;
    private final Ownership ownership;
    private final ClusterObjects.Factory clusterFactory;
    private final ClusterObjects home;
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
            ObjectSettings settings,
            EventRecorder recorder,
            InstantSource clock) {
        Kind<HasMetadata> kind = Kind.of((Class<HasMetadata>) plan.resource());
        UnaryOperator<HasMetadata> copier = object -> DeepCopy.copy(api, object);
        this.plan = plan;
        this.externalPlan = new ExternalPlan(plan);
        this.api = api;
        this.invoker = invoker;
        this.events = recorder.from(plan.name());
        this.settings = settings;
        this.ownership = new Ownership(api, new HomeOwnershipMetadata(plan.name(), kind), plan.formerFieldManagers());
        this.deletions = new DeletionLog(events);
        this.clusterFactory = new ClusterObjects.Factory(plan, invoker, deletions, settings.commonMetadata());
        this.home = clusterFactory.create(api, ownership, informers, namespaces);
        List<InformerCache<?>> others = new ArrayList<>(home.caches().toList());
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
                home.optionalKinds());
        this.readiness = new ReadinessRules(plan, invoker, copier, ownership.adoptedDeployments());
        this.resolver = new ArgumentResolver(plan, readiness, new ValueCopy(api)::of, events, settings.home());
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

        this.finalizer = new Finalizer(plan.name(), plan.formerFinalizers());
        this.calls = new BackgroundWork(clock, api.platform(), invoker.timer());
        this.boundedCalls = new BoundedCalls(calls, clock);
        this.rosters = new RosterAnnotation(plan, api);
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

    RunningOperator newOperator(
            SharedRuntime shared, Pacing pacing, int maxConcurrentCalls, Duration readyMessageDelay) {
        CallLimiter limiter = new CallLimiter(maxConcurrentCalls, calls::enqueue);
        TargetConnections targets = newTargetConnections(
                shared.leaderGuard()::isLeading, shared.workerPool(), (name, client) -> client, false);
        targets.registerMeters(shared.telemetry());
        ObjectSteps objects = newObjectSteps(targets);
        ResourceStates states = new ResourceStates();
        PodLooks podLooks = new PodLooks(plan.name(), api.platform());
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
        UpdatePolicy updatePolicy = newUpdatePolicy(shared, pacing, objects, slots);
        Effects.Factory effects = new Effects.Factory(
                plan, resolver, calls, new TaskCopies(new FinishedTasks(plan), statusWriter), statusWriter);
        Diagnosis diagnosis =
                new Diagnosis(plan, new PodCauses(plan, objects.placements(), events, podLooks), statusWriter.reader());
        Reconciliation reconciliation = new Reconciliation(
                plan,
                new Preparation(plan, checks, finalizer, calls, home.pruner()),
                resolver,
                invoker,
                objects,
                newObserver(),
                effects,
                new Members.Factory(newProcedures(slots), newMemberships(objects), statusWriter.reader()),
                updatePolicy,
                readiness,
                diagnosis,
                statusWriter);
        CurrentResource.Factory currentResources =
                new CurrentResource.Factory(api, plan.name(), statusWriter.reader(), caches.resources());
        TaskShutdown taskShutdown = new TaskShutdown(
                api, caches.resources().scope().kind(), states, currentResources, effects, shared.clock());
        SuspendedResources suspended = new SuspendedResources(plan.name(), finalizer);
        Component components = Component.inOrder(
                limiter,
                objects,
                diagnosis,
                updatePolicy,
                states,
                reporter,
                suspended,
                podLooks,
                calls,
                taskShutdown, // after the calls have stopped
                caches.optionalKinds(),
                targets);
        Finalization finalization = newFinalization(objects);
        Installation installation = new Installation(plan);
        ResourceReconciler reconciler = new ResourceReconciler(
                plan,
                api,
                caches.resources(),
                currentResources,
                states,
                newMethodStates(shared.backoffFactory().get(), limiter),
                reconciliation,
                finalization,
                installation,
                new UnselectedResources(
                        plan,
                        reconciliation.preparation(),
                        objects.placements().annotation(),
                        finalization,
                        installation,
                        objects,
                        statusWriter,
                        effects,
                        reporter),
                suspended,
                objects,
                calls,
                limiter,
                statusWriter,
                reporter,
                components,
                readyMessageDelay);
        ResourceQueue queue = new ResourceQueue(
                plan.name(),
                caches,
                states,
                reconciler,
                reporter,
                newUnwatchedResources(),
                taskShutdown,
                new ResourceQueue.Scope(shared.namespaces(), shared.selectedNamespaces(), shared.shards()),
                shared.clock(),
                handler -> shared.newControllerLoop(plan.name(), handler));
        updatePolicy.connect(queue::timer, queue::enqueue);
        subscribe(queue, shared.eventRecorder());
        podLooks.setEnqueueListener(queue::enqueue);
        return new RunningOperator(
                plan,
                caches,
                queue,
                calls,
                limiter,
                reporter.explanations(),
                objects.placements(),
                cluster -> subscribe(cluster, queue, shared.eventRecorder()),
                stateAnnotation,
                components);
    }

    /** @param namespaces the namespaces to watch, or empty for all */
    public static OperatorPreview newPreview(
            OperatorPlan plan,
            Object bean,
            ApiClient liveClient,
            Set<String> namespaces,
            String stateKeySecret,
            ObjectSettings settings,
            OperatorClock clock) {
        DryRunWrites writes = new DryRunWrites(liveClient);
        ApiClient api = liveClient.withWriteHandler(writes);
        InformerFactory informers = new InformerFactory(api);
        // The guard would reject any method with side effects.
        MethodInvoker invoker = newInvoker(
                plan,
                bean,
                api,
                new LeaderCallGuard(() -> false),
                ExternalCallInterceptor.NONE,
                ObservationRegistry.NOOP);
        return new OperatorFactory(
                        plan,
                        invoker,
                        api,
                        informers,
                        namespaces,
                        stateKeySecret,
                        settings,
                        new EventRecorder(api, clock),
                        clock)
                .wirePreview(writes, informers, clock);
    }

    private OperatorPreview wirePreview(DryRunWrites writes, InformerFactory informers, InstantSource clock) {
        PreviewedTargets targets = new PreviewedTargets(
                decorator -> newTargetConnections(() -> true, new WorkerPool(1, api.platform()), decorator, true),
                api.platform());
        ObjectSteps objects = newObjectSteps(targets.connections());
        return new OperatorPreview(
                api,
                writes,
                targets,
                informers,
                caches,
                newUnwatchedResources(),
                resources -> RolloutProgress.predictOrder(resources, statusWriter.reader()::isReady),
                new PreviewReconciliation(
                        plan,
                        checks,
                        resolver,
                        objects,
                        newMemberships(objects),
                        newObserver(),
                        newFinalization(objects),
                        new Installation(plan),
                        newExternalStates(
                                new Backoff<>(Duration.ofSeconds(1), Duration.ofSeconds(1), 1),
                                new CallLimiter(1, calls::enqueue)),
                        clock));
    }

    private void subscribe(ResourceQueue queue, EventRecorder recorder) {
        EventMapper mapper = new EventMapper(home.metadata(), home.applier(), recorder, queue);
        queue.subscribe();
        caches.resources().onChange(mapper::onResourceChange);
        caches.resources()
                .onChange(new StatusChanges(plan.name(), statusWriter.reader(), queue::enqueue)::onResourceChange);
        subscribe(home, queue, recorder);
        if (memberPods != null) {
            memberPods.onChange(
                    change -> mapper.onMemberPodChange(change, home.dependents().cacheFor(StatefulSet.class)));
        }
        calls.setEnqueueListener(queue::enqueue);
    }

    private static void subscribe(ClusterObjects cluster, ResourceQueue queue, EventRecorder recorder) {
        EventMapper mapper = new EventMapper(cluster.metadata(), cluster.applier(), recorder, queue);
        for (InformerCache<?> cache : cluster.dependents().caches()) {
            cache.onChange(change -> mapper.onDependentChange(change, cluster.dependents()));
            cache.onEviction(cluster.applier()::forget);
        }
        cluster.related().onChange((key, reason) -> queue.enqueueForObject(key, reason, null));
    }

    private TargetConnections newTargetConnections(
            BooleanSupplier isLeading,
            WorkerPool workers,
            BiFunction<String, ApiClient, ApiClient> decorator,
            boolean preview) {
        return new TargetConnections(
                settings.targets(),
                new TargetRuntime(clusterFactory, api, ownership, isLeading, workers, decorator, preview));
    }

    private ObjectSteps newObjectSteps(TargetConnections targets) {
        ChangePlanner planner = home.desired().planner();
        ChangeExecutor executor = home.desired().executor();
        Applier applier = home.applier();
        DependentCaches dependents = home.dependents();
        Pruner pruner = home.pruner();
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
                        home.metadata()),
                memberPods == null
                        ? null
                        : new StatefulSetMembers(planner, executor, applier, dependents, memberPods, memberClient));
        return new ObjectSteps(
                plan,
                invoker,
                new Placements(plan, home, targets, new PlacementAnnotation(plan.name())),
                new PartialObjects(plan, invoker, api, new PartialApplier(api, plan.name())),
                guarded);
    }

    private BiFunction<MemberMemory, Consumer<Roster>, Membership> newMemberships(ObjectSteps objects) {
        return (memory, store) -> new Membership(
                plan, objects.guarded(), resolver, rosters, home.pruner().planner(), memory, store);
    }

    private Observer newObserver() {
        return new Observer(plan, resolver, invoker, boundedCalls);
    }

    private DisruptionSlots newSlots(Pacing pacing) {
        DisruptionSlots slots = new DisruptionSlots(pacing.disruptionSlotsOf(plan), caches.resources(), rosters);
        if (plan.has(Role.GUARD)) {
            slots.addIndex();
        }
        return slots;
    }

    private UpdatePolicy newUpdatePolicy(
            SharedRuntime shared, Pacing pacing, ObjectSteps objects, DisruptionSlots slots) {
        if (!pacing.appliesTo(plan)) {
            return UpdatePolicy.NONE;
        }
        RolloutCoordinator coordinator = new RolloutCoordinator(
                plan, pacing, caches.resources(), api, shared.selectedNamespaces(), shared.clock());
        coordinator.registerMeters(shared.telemetry(), shared.leaderGuard()::isLeading);
        return Rollouts.create(objects, resolver, newObserver(), slots, statusWriter, events, coordinator);
    }

    private Procedures newProcedures(DisruptionSlots slots) {
        return new Procedures(
                plan, rosters, slots, new Guards(resolver, invoker, boundedCalls, api), memberClient, events, calls);
    }

    private Function<HasMetadata, MethodStates> newMethodStates(Backoff<?> backoff, CallLimiter limiter) {
        ExternalStates external = newExternalStates(backoff, limiter);
        TaskCalls taskCalls = new TaskCalls(plan, invoker, calls, api, statusWriter.reader(), caches.resources());
        SpecRevisions revisions = plan.storesAcceptedSpec() ? new SpecRevisions(api, home.metadata()) : null;
        Map<Step, TaskTransitions> transitions = new LinkedHashMap<>();
        plan.steps(Role.TASK).forEach(step -> transitions.put(step, new TaskTransitions(step, backoff)));
        return resource -> {
            Map<String, TaskMethod> tasks = new LinkedHashMap<>();
            transitions.forEach((step, each) -> tasks.put(step.name(), new TaskMethod(step, each, taskCalls)));
            return new MethodStates(
                    external.create(resource),
                    tasks,
                    new MemberMemory(),
                    new LastAcceptedSpec(revisions),
                    new PresumedReadiness(),
                    new FinalizerMemory());
        };
    }

    private ExternalStates newExternalStates(Backoff<?> backoff, CallLimiter limiter) {
        return new ExternalStates(
                plan,
                api,
                stateAnnotation,
                new ExternalCalls(invoker, calls, limiter, statusWriter.reader(), api),
                events,
                caches.resources(),
                statusWriter.reader(),
                backoff);
    }

    private Finalization newFinalization(ObjectSteps objects) {
        CleanupRules rules = new CleanupRules(plan, externalPlan);
        CleanupArguments inputs = new CleanupArguments(plan, rules, resolver, invoker, objects.placements(), events);
        return new Finalization(
                plan.name(),
                finalizer,
                calls,
                new ExternalCleanup(externalPlan, rules, inputs, resolver, checks, statusWriter.reader(), events),
                objects.pruners());
    }

    private UnwatchedResources newUnwatchedResources() {
        return new UnwatchedResources(
                plan, api, caches.resources(), home.dependents(), finalizer, new Installation(plan));
    }
}
