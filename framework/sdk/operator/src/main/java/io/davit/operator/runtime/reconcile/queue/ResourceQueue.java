package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.reconcile.OperatorCaches;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.finalization.UnwatchedResources;
import io.davit.operator.runtime.reconcile.reuse.ChangedDependent;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.workqueue.ControllerLoop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work queue of an operator's resources. It schedules each resource as its last reconciliation demands. */
public final class ResourceQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceQueue.class);

    private final String name;
    private final OperatorCaches caches;
    private final InformerCache<HasMetadata> resources;
    private final ResourceStates states;
    private final ResourceReconciler reconciler;
    private final ResultReporter reporter;
    private final UnwatchedResources unwatched;
    private final TaskShutdown taskShutdown;
    private final Scope scope;
    private final OperatorClock clock;
    private final ControllerLoop loop;
    private final Map<Key, Runnable> timers = new ConcurrentHashMap<>();
    private final Key scanKey;

    /** The resources that were created, changed or deleted before the start, and not reconciled since. */
    private final Set<Key> changedBeforeStart = ConcurrentHashMap.newKeySet();

    private final Set<Key> requeued = ConcurrentHashMap.newKeySet();
    private volatile boolean started;

    /**
     * The resources for which this replica is responsible.
     *
     * @param namespaces the watched namespaces, or empty for all
     */
    public record Scope(Set<String> namespaces, SelectedNamespaces selectedNamespaces, LocalShards shards) {}

    public ResourceQueue(
            String name,
            OperatorCaches caches,
            ResourceStates states,
            ResourceReconciler reconciler,
            ResultReporter reporter,
            UnwatchedResources unwatched,
            TaskShutdown taskShutdown,
            Scope scope,
            OperatorClock clock,
            Function<ControllerLoop.Handler, ControllerLoop> loopFactory) {
        this.name = name;
        this.caches = caches;
        this.resources = caches.resources();
        this.states = states;
        this.reconciler = reconciler;
        this.reporter = reporter;
        this.unwatched = unwatched;
        this.taskShutdown = taskShutdown;
        this.scope = scope;
        this.clock = clock;
        this.loop = loopFactory.apply(new Handler());
        this.scanKey = register(this::enqueueUnwatched);
    }

    /**
     * Returns a function that sets when an action runs, in place of any earlier time. The workers run it, so it waits like
     * a resource while this replica does not lead.
     */
    public Consumer<Instant> timer(Runnable action) {
        Key key = register(action);
        return time -> loop.requeueAt(key, time);
    }

    private Key register(Runnable action) {
        Key key = new Key(null, " ".repeat(timers.size())); // no object has a blank name
        timers.put(key, action);
        return key;
    }

    /** Enqueues a watched resource, and makes its {@code @External} methods due. */
    public void trigger(Key key) {
        if (resources.get(key).isPresent()) {
            enqueue(key, "a reconciliation was triggered", true);
        }
    }

    public void triggerAll() {
        resources.keys().forEach(this::trigger);
    }

    /** Enqueues the resources of shards that this replica has acquired, and the scan for unwatched ones. */
    public void enqueueAcquired(Predicate<Key> acquired) {
        addToBacklog(
                resources.keys().stream().filter(acquired),
                key -> resources.get(key).filter(reconciler::isOutdated).isPresent());
        loop.addToBacklog(scanKey);
    }

    /** Starts over as after a restart, because another replica may have reconciled the resources. */
    public void startTerm() {
        reconciler.components().startTerm();
        states.expireAll().forEach(loop::addToBacklog);
    }

    /** Enqueues the resources that left the watch while no operator was running. */
    public void enqueueUnwatched() {
        if (!started) {
            loop.addToBacklog(scanKey); // suspended until the caches have synced
            return;
        }
        try {
            Set<Key> cached = Set.copyOf(resources.keys()); // saves decoding each resource
            unwatched.forEachKey(key -> {
                if (scope.shards().isActive(key)
                        && !cached.contains(key)
                        && resources.get(key).isEmpty()) {
                    loop.addToBacklog(key);
                }
            });
            loop.resetBackoff(scanKey);
        } catch (RuntimeException e) {
            LOG.warn("{} could not list the resources that left its selector: {}", name, e.getMessage());
            loop.requeueWithBackoff(scanKey);
        }
    }

    /** Registers the queue's listeners, before the informers start. */
    public void subscribe() {
        caches.served().forEach(cache -> cache.onAccessRestored(this::resume));
        scope.selectedNamespaces().onChange(this::enqueueNamespace);
        resources.onEviction(resource -> discard(Key.of(resource)));
        resources.onChange(change -> {
            if (!started && reconciler.isOutdated(change.object())) {
                changedBeforeStart.add(Key.of(change.object()));
            }
        });
    }

    /** Enqueues the existing resources. New and changed ones go first. */
    public void start() {
        started = true;
        addToBacklog(resources.keys().stream(), changedBeforeStart::contains);
        changedBeforeStart.clear();
        loop.resume();
    }

    public void enqueue(Key key, String reason) {
        enqueue(key, reason, false);
    }

    /** @param dependent the object that has changed; null if it is not one of the resource's dependents */
    public void enqueueForObject(Key key, String reason, @Nullable ChangedDependent dependent) {
        enqueue(key, state -> state.recordObjectChange(reason, dependent));
    }

    /**
     * Leaves a change of a dependent to the reconciliation that writes the next message of {@code Ready}, if it can
     * change nothing else. Otherwise it returns false, and the caller must enqueue the resource.
     */
    boolean tryDefer(Key key, ChangedDependent dependent, HasMetadata live) {
        Duration delay = reconciler.readyMessageDelay();
        if (!started || delay.isZero()) {
            return false;
        }
        Optional<Instant> dueAt = states.find(key)
                .flatMap(state -> state.tryDefer(
                        dependent, live, reconciler.reconciliation().readiness()::isProgressing, clock.now(), delay));
        dueAt.ifPresent(time -> loop.requeueAround(key, time));
        return dueAt.isPresent();
    }

    private void enqueue(Key key, String reason, boolean trigger) {
        enqueue(key, state -> state.recordEnqueue(reason, trigger));
    }

    private void enqueue(Key key, Consumer<ResourceState> recorder) {
        if (started) {
            states.record(key, recorder);
            loop.enqueue(key);
        }
    }

    public ResourceReconciler reconciler() {
        return reconciler;
    }

    public boolean isIdle() {
        return loop.isIdle();
    }

    public void close() {
        started = false;
        loop.close();
    }

    private void addToBacklog(Stream<Key> keys, Predicate<Key> first) {
        Map<Boolean, List<Key>> groups = keys.collect(Collectors.partitioningBy(first));
        groups.getOrDefault(true, List.of()).forEach(loop::addToBacklog);
        groups.getOrDefault(false, List.of()).forEach(loop::addToBacklog);
    }

    /** Catches up with a namespace that was forbidden. */
    private void resume() {
        if (started) {
            loop.resume();
            loop.addToBacklog(scanKey);
        }
    }

    /** Catches up with a namespace that is now selected, or releases the resources of one that no longer is. */
    private void enqueueNamespace(String namespace) {
        if (started) {
            resources.keys().stream()
                    .filter(key -> namespace.equals(key.namespace()))
                    .forEach(key -> enqueue(key, "the labels of its namespace changed"));
            loop.addToBacklog(scanKey);
        }
    }

    /** Stops working on a resource as a shutdown would. Each call that is still running enqueues it again. */
    private void release(Key key) {
        reconciler.limiter().withdraw(key);
        BackgroundWork calls = reconciler.backgroundWork();
        calls.interruptLongRunningCalls(key);
        if (calls.activeCallsFor(key).findAny().isEmpty()) {
            taskShutdown.storeOutcomesOfUnserved(key);
            discard(key);
        }
    }

    /** Discards the state of a resource that another replica may reconcile before this one does again. */
    private void discard(Key key) {
        states.remove(key);
        forget(key);
    }

    private void forget(Key key) {
        reconciler.components().forget(key);
        loop.forget(key);
        requeued.remove(key);
    }

    private void complete(Key key, ReconcileResult.Completed result, String trigger, boolean polled, Instant start) {
        Report report = result.report();
        if (result.changedMeanwhile()) {
            enqueue(key, resources.scope().kind().name() + " changed");
        }
        if (!report.requeue().backoff()) {
            loop.resetBackoff(key);
        }
        loop.recordRetries(report.callRetryCount());
        Instant next = schedule(key, report.requeue());
        reporter.report(result.resource(), explain(result, trigger, start, next), report.warnings(), polled);
    }

    private void complete(Key key, ReconcileResult.Resynced result, String trigger, Instant start) {
        Requeue others = result.completed().report().requeue();
        schedule(key, others);
        loop.requeueAround(key, Objects.requireNonNull(result.nextResync().time()));
        reporter.reportResync(
                result.completed().resource(),
                explain(
                        result.completed(),
                        trigger,
                        start,
                        others.and(result.nextResync()).time()));
    }

    private Explanation explain(
            ReconcileResult.Completed result, String trigger, Instant start, @Nullable Instant next) {
        return new Explanation(
                Kind.describe(result.resource()),
                trigger,
                start,
                Duration.between(start, clock.now()),
                result.observedArguments(),
                result.report().actions(),
                result.report().problems(),
                next);
    }

    private @Nullable Instant schedule(Key key, Requeue requeue) {
        Instant next = requeue.dueAt(clock.now(), requeue.backoff() ? loop.nextBackoff(key) : Duration.ZERO);
        loop.requeueAt(key, next);
        return next;
    }

    private final class Handler implements ControllerLoop.Handler {
        @Override
        public String kind() {
            return resources.scope().kind().name();
        }

        /** An object that is missing from an unsynced or forbidden cache would be mistaken for a deleted one. */
        @Override
        public boolean isSuspended(Key key) {
            return !started || (!scope.namespaces().isEmpty() && caches.isForbidden(key.namespace()));
        }

        @Override
        public void onSuspended(Key key) {
            reconciler.limiter().withdraw(key);
        }

        @Override
        public void onRequeueDue(Key key) {
            requeued.add(key);
        }

        @Override
        public void runIfAllowed(Key key, Runnable reconciliation) {
            if (timers.get(key) instanceof Runnable action) {
                action.run();
            } else if (!scope.selectedNamespaces().contains(key.namespace())) {
                release(key);
            } else if (!scope.shards().runIfActive(key, () -> runThrottled(key, reconciliation))) {
                discard(key);
            }
        }

        private void runThrottled(Key key, Runnable reconciliation) {
            states.getOrCreate(key)
                    .checkRateLimit(clock.now())
                    .ifPresentOrElse(later -> loop.requeueAt(key, later), reconciliation);
        }

        @Override
        public ReconcileOutcome reconcile(Key key) {
            Optional<String> event = states.getOrCreate(key).consumeEnqueueReason();
            boolean due = requeued.remove(key);
            String trigger = event.orElse(due ? "a scheduled requeue was due" : "the operator started");
            Instant start = clock.now();
            ReconcileResult result = reconciler.reconcile(key, due && event.isEmpty(), start);
            switch (result) {
                case ReconcileResult.Completed completed -> complete(key, completed, trigger, event.isEmpty(), start);
                case ReconcileResult.Resynced resynced -> complete(key, resynced, trigger, start);
                case ReconcileResult.Postponed(Requeue requeue) -> schedule(key, requeue);
                case ReconcileResult.Failed ignored -> schedule(key, Requeue.WITH_BACKOFF);
                case ReconcileResult.Gone ignored -> forget(key);
            }
            return result.outcome();
        }
    }
}
