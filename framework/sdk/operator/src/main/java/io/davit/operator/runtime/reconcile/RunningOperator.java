package io.davit.operator.runtime.reconcile;

import io.davit.model.selector.LabelSelector;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.explain.Explanations;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an annotated operator against one cluster. It reconciles a resource whenever a relevant object changes, and
 * never concurrently.
 *
 * <p>The caches sync before the first reconciliation.
 */
public final class RunningOperator<P extends HasMetadata> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningOperator.class);

    /** After this many consecutive conflicts, they are reported and retried with backoff. */
    private static final int MAX_CONSECUTIVE_CONFLICTS = 10;

    /** The work queue key for the scan for stray resources. No object has an empty name. */
    private static final Key ORPHAN_SCAN_QUEUE_KEY = new Key(null, "");

    private static final String STARTUP_ENQUEUE_REASON = "the operator started";

    private final OperatorContext<P> operator;
    private final LocalShards shards;
    private final Explanations explanations = new Explanations();

    private final Finalization<P> finalization;
    private final ControllerLoop loop;

    /** The resources that were created, changed or deleted before the start, and not reconciled since. */
    private final Set<Key> resourcesChangedBeforeStart = ConcurrentHashMap.newKeySet();

    private volatile boolean started;

    RunningOperator(OperatorContext<P> operator, SharedRuntime shared) {
        this.operator = operator;
        this.shards = shared.shards();
        this.finalization = new Finalization<>(operator);
        this.loop = shared.newControllerLoop(operator.plan().name(), new Handler());
        informerCaches().forEach(cache -> cache.onAccessRestored(this::resumeAfterAccessRestored));
        operator.resourceCache().onEviction(resource -> discardState(Key.of(resource)));
        operator.resourceCache().onChange(change -> {
            if (!started && isOutdated(change.object())) {
                resourcesChangedBeforeStart.add(Key.of(change.object()));
            }
        });
        new EventMapper<>(operator, this::enqueueKey);
        operator.backgroundWork().setEnqueueListener(this::enqueueKey);
    }

    public OperatorPlan plan() {
        return operator.plan();
    }

    public Explanations explanations() {
        return explanations;
    }

    /** Returns the caches that must sync before the first reconciliation. */
    public Stream<InformerCache<?>> informerCaches() {
        return operator.informerCaches();
    }

    /** Finds the kinds that the cluster does not serve, so that {@link #informerCaches} omits them. */
    public void discoverOptionalKinds() {
        operator.optionalKinds().discoverMissing();
    }

    /** Enqueues the existing resources, once all caches have synced. New and changed ones go first. */
    public void start() {
        LOG.info(
                "{} is watching {}",
                operator.plan().name(),
                operator.resourceCache().scope());
        started = true;
        operator.optionalKinds()
                .startPolling(reason -> operator.resourceCache().keys().forEach(key -> enqueueKey(key, reason)));
        addToBacklog(operator.resourceCache().keys().stream(), resourcesChangedBeforeStart::contains);
        resourcesChangedBeforeStart.clear();
        loop.resume();
    }

    private boolean isOutdated(P resource) {
        try {
            return resource.isMarkedForDeletion() || !operator.statusWriter().isCurrentGenerationObserved(resource);
        } catch (IllegalArgumentException e) {
            return true; // the reconciliation reports a status that cannot be serialized
        }
    }

    private void addToBacklog(Stream<Key> keys, Predicate<Key> first) {
        Map<Boolean, List<Key>> groups = keys.collect(Collectors.partitioningBy(first));
        groups.getOrDefault(true, List.of()).forEach(loop::addToBacklog);
        groups.getOrDefault(false, List.of()).forEach(loop::addToBacklog);
    }

    /** Enqueues a watched resource, and makes its {@code @External} methods due. */
    public void trigger(Key key) {
        if (operator.resourceCache().get(key).isPresent()) {
            enqueueKey(key, "a reconciliation was triggered", true);
        }
    }

    /** Triggers all watched resources. */
    public void triggerAll() {
        operator.resourceCache().keys().forEach(this::trigger);
    }

    /** Returns whether the object is one of the resources that this operator watches. */
    public boolean watchesResource(HasMetadata object) {
        return operator.resourceCache()
                .get(Key.of(object))
                .filter(cached -> cached.getMetadata()
                        .getUid()
                        .equals(object.getMetadata().getUid()))
                .isPresent();
    }

    /** Enqueues the resources of shards that this replica has acquired, and the scan for stray ones. */
    public void enqueueAcquiredShardResources(Predicate<Key> resources) {
        addToBacklog(
                operator.resourceCache().keys().stream().filter(resources),
                key -> operator.resourceCache()
                        .get(key)
                        .filter(this::isOutdated)
                        .isPresent());
        loop.addToBacklog(ORPHAN_SCAN_QUEUE_KEY);
    }

    /** Returns the resources that have a background task. */
    public Stream<Key> resourcesWithBackgroundTasks() {
        return operator.backgroundWork().resourcesWithCalls();
    }

    /** Returns the resources with a background task that would lose its progress, or that ignores an interrupt. */
    public Stream<Key> resourcesBlockingHandoff() {
        return operator.backgroundWork().resourcesBlockingHandoff();
    }

    /** Cancels the background tasks of these resources, and waits up to the timeout for them. */
    public void cancelBackgroundTasks(Predicate<Key> resources, Duration timeout) {
        operator.backgroundWork().cancelAll(resources, timeout);
    }

    /** Returns the number of cached resources. */
    public int cachedResourceCount() {
        return operator.resourceCache().size();
    }

    /** Returns whether the operator is idle. */
    public boolean isIdle() {
        return loop.isIdle()
                && operator.backgroundWork().isIdle()
                && informerCaches().allMatch(InformerCache::isCaughtUp);
    }

    public boolean isHealthy() {
        return informerCaches().allMatch(InformerCache::isHealthy);
    }

    /**
     * Finalizes resources that left the watch while no operator was running. Called when this replica becomes the
     * leader.
     */
    public void enqueueUnwatchedForFinalization() {
        if (!started) {
            loop.addToBacklog(ORPHAN_SCAN_QUEUE_KEY); // suspended until the caches have synced
            return;
        }
        try {
            new UnwatchedResources<>(operator, operator.finalizer()).forEachKey(key -> {
                if (shards.isActive(key) && operator.resourceCache().get(key).isEmpty()) {
                    loop.addToBacklog(key);
                }
            });
            loop.resetBackoff(ORPHAN_SCAN_QUEUE_KEY);
        } catch (RuntimeException e) {
            LOG.warn("{} could not list the resources that left its selector: {}", plan().name(), e.getMessage());
            loop.requeueWithBackoff(ORPHAN_SCAN_QUEUE_KEY);
        }
    }

    /** Allows background tasks. Called before the first reconciliation as the leader. */
    public void startLeading() {
        operator.backgroundWork().acceptCalls();
    }

    /** Cancels background tasks after the leadership is lost. */
    public void stopLeading() {
        operator.backgroundWork().interruptAll();
    }

    /** Lets external calls finish and store their results, until the given {@link System#nanoTime()} at most. */
    public void drainExternalCalls(long deadlineNanos) {
        operator.backgroundWork().drain(deadlineNanos);
    }

    @Override
    public void close() {
        started = false;
        operator.backgroundWork().stopAll();
        operator.optionalKinds().close();
        loop.close();
    }

    private void enqueueKey(Key key, String reason) {
        enqueueKey(key, reason, false);
    }

    private void enqueueKey(Key key, String reason, boolean trigger) {
        if (started) {
            operator.resourceStates().recordEnqueue(key, reason, trigger);
            loop.enqueue(key);
        }
    }

    /** Catches up with a namespace that was forbidden. */
    private void resumeAfterAccessRestored() {
        if (started) {
            loop.resume();
            loop.addToBacklog(ORPHAN_SCAN_QUEUE_KEY);
        }
    }

    /** Discards the state of a resource that another replica may reconcile before this one does again. */
    private void discardState(Key key) {
        operator.resourceStates().remove(key);

        operator.relatedObjects().releaseReferences(key);
        operator.partialApplier().forget(key);
        forget(key);
    }

    /** Handles a resource that left the cache because it was deleted or no longer matches the selector. */
    private void handleRemoval(Key key) {
        if (key.namespace() != null
                && !operator.namespaces().isEmpty()
                && !operator.namespaces().contains(key.namespace())) {
            forget(key);
            return; // another installation may serve that namespace
        }
        Optional<P> remaining = operator.plan().selector().isEmpty()
                ? Optional.empty()
                : operator.api().find(operator.kind(), key.namespace(), key.name());
        if (remaining.isPresent()) {
            LabelSelector selector = LabelSelector.parse(operator.plan().selector());
            if (selector.matches(
                    Objects.requireNonNullElse(remaining.get().getMetadata().getLabels(), Map.of()))) {
                return; // the watch is behind, and will report it
            }
            if (!tryDiscardStaleState(key, remaining.get().getMetadata().getUid())) {
                loop.requeueWithBackoff(key);
                return;
            }
            ReconcileResult<P> result = finalization.run(
                    remaining.get(),
                    operator.resourceStates().getOrCreate(key).getOrCreateExternalState(operator, remaining.get()),
                    true);
            if (!result.problems().isEmpty()) {
                result.problems().forEach(problem -> recordProblemEvent(remaining.get(), problem));
                // No watch reports a change that would solve the problem.
                loop.requeueWithBackoff(key);
                return;
            }
        } else {
            finalization.deleteLeftoverDependents(key);
        }
        forget(key);
    }

    private void forget(Key key) {
        operator.resourceStates().reset(key);
        loop.forget(key);
        explanations.remove(key.toString());
    }

    /**
     * Discards the state of an earlier resource with this name. Returns false while its background tasks are still
     * running.
     */
    private boolean tryDiscardStaleState(Key key, String uid) {
        if (operator.resourceStates().getOrCreate(key).bindToUid(uid)) {
            return true;
        }
        if (!operator.backgroundWork().cancelAll(key)) {
            return false;
        }

        operator.resourceStates().reset(key);
        return operator.resourceStates().getOrCreate(key).bindToUid(uid);
    }

    private void reconcileResource(Key key, String trigger) {
        Instant startTime = operator.clock().now();
        try {
            Optional<P> latest = operator.resourceCache().get(key);
            if (latest.isEmpty()) {
                handleRemoval(key);
                return;
            }
            P resource = latest.get();
            if (!tryDiscardStaleState(key, resource.getMetadata().getUid())) {
                loop.requeueWithBackoff(key);
                return;
            }
            ResourceState state = operator.resourceStates().getOrCreate(key);
            ExternalState external = state.getOrCreateExternalState(operator, resource);
            ReconcileResult<P> result = resource.isMarkedForDeletion()
                    ? finalization.run(resource, external, false)
                    : new Reconciliation<>(
                                    operator, resource, external, state.conflictCount() >= MAX_CONSECUTIVE_CONFLICTS)
                            .run();
            if (result.problems().stream().noneMatch(problem -> problem.reason().equals("Conflict"))) {
                operator.resourceStates().getOrCreate(key).resetConflictCount();
            }
            handleResult(key, resource, result, trigger, startTime);
        } catch (StaleObjectException e) {
            if (!e.isCausedByAdoption()
                    && operator.resourceStates().getOrCreate(key).incrementConflictCount()
                            > MAX_CONSECUTIVE_CONFLICTS) {
                handleFailure(key, e);
            } else {
                LOG.debug("{}: {}", key, e.getMessage());
                loop.requeueSoon(key);
            }
        } catch (NotLeadingException e) {
            loop.requeueSoon(key);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            handleFailure(key, e);
        }
    }

    /** Reports a failure outside of the methods, such as a rejected finalizer, as far as the API server allows. */
    private void handleFailure(Key key, Throwable thrown) {
        String name = operator.kind().describe(key.namespace(), key.name());
        CredentialRedactor.logRedactedWarning(LOG, name + " was not reconciled: " + thrown.getMessage(), thrown);
        Instant now = operator.clock().now();
        loop.requeueWithBackoff(key);
        Problem problem = new Problem(null, Severity.FAILED, "ReconcileFailed", Causes.describe(thrown));
        try {
            operator.resourceCache().get(key).ifPresent(resource -> {
                recordProblemEvent(resource, problem);
                operator.statusWriter().write(resource, null, List.of(), List.of(problem), now);
            });
        } catch (RuntimeException e) {
            LOG.debug("{}: could not record the failure in the status: {}", name, e.getMessage());
        }
    }

    private void handleResult(Key key, P resource, ReconcileResult<P> result, String trigger, Instant startTime) {
        if (result.updatedResource() != null) {
            operator.resourceCache().wrote(result.updatedResource());
            // Removing the last finalizer deletes the resource, but the cache has it until the watch reports that.
            boolean released = result.updatedResource().isMarkedForDeletion()
                    && result.updatedResource().getFinalizers().isEmpty();
            if (!released && EventMapper.triggersReconcile(new ObjectChange<>(resource, result.updatedResource()))) {
                // The response includes another client's change, which the informer will later suppress as already
                // seen.
                enqueueKey(key, operator.kind().name() + " changed");
            }
        }
        Instant next = nextRequeueTime(key, result);
        loop.requeueAt(key, next);
        Explanation explanation = new Explanation(
                Kind.describe(resource),
                trigger,
                startTime,
                Duration.between(startTime, operator.clock().now()),
                result.observedArguments(),
                result.actions(),
                result.problems(),
                next);
        explanations.put(key.toString(), explanation);
        if (ReconcileEvents.isEnabledFor(resource)) {
            ReconcileEvents.record(operator.eventRecorder(), operator.plan().name(), resource, explanation);
        }
        if (!result.actions().isEmpty()) {
            LOG.info("{}: {}", explanation.resource(), Reconciliation.summarizeActions(result.actions()));
        }
        // Without conditions, as for a built-in kind, only an Event can tell what a resource waits for.
        boolean hasConditions = operator.statusWriter().storesConditions();
        result.problems().stream()
                .filter(problem -> problem.severity() != Severity.WAITING || !hasConditions)
                .forEach(problem -> recordProblemEvent(resource, problem));
    }

    private void recordProblemEvent(P resource, Problem problem) {
        operator.recordWarning(resource, problem.reason(), problem.toString());
    }

    private @Nullable Instant nextRequeueTime(Key key, ReconcileResult<P> result) {
        Instant now = operator.clock().now();
        Instant requeueAt = result.shouldRetry() ? now.plus(loop.nextBackoff(key)) : null;
        if (requeueAt == null) {
            loop.resetBackoff(key);
        }
        loop.recordRetries(result.callRetryCount());
        return Stream.of(
                        Optional.ofNullable(requeueAt),
                        Optional.ofNullable(result.retryAfter()).map(now::plus),
                        Optional.ofNullable(result.requeueAt()))
                .flatMap(Optional::stream)
                .min(Instant::compareTo)
                .orElse(null);
    }

    private final class Handler implements ControllerLoop.Handler {

        @Override
        public String kind() {
            return operator.kind().name();
        }

        /** An object that is missing from an unsynced or forbidden cache would be mistaken for a deleted one. */
        @Override
        public boolean isSuspended(Key key) {
            return !started
                    || (!operator.namespaces().isEmpty()
                            && informerCaches().anyMatch(cache -> cache.isForbidden(key.namespace())));
        }

        @Override
        public void onRequeueDue(Key key) {
            operator.resourceStates().recordEnqueue(key, "a scheduled requeue was due", false);
        }

        @Override
        public void runIfAllowed(Key key, Runnable reconciliation) {
            if (key.equals(ORPHAN_SCAN_QUEUE_KEY)) {
                enqueueUnwatchedForFinalization();
            } else if (!shards.runIfActive(key, () -> runThrottled(key, reconciliation))) {
                discardState(key);
            }
        }

        private void runThrottled(Key key, Runnable reconciliation) {
            operator.resourceStates()
                    .getOrCreate(key)
                    .checkRateLimit(operator.clock().now())
                    .ifPresentOrElse(later -> loop.requeueAt(key, later), reconciliation);
        }

        @Override
        public void reconcile(Key key) {
            ResourceState state = operator.resourceStates().getOrCreate(key);
            String reason = state.consumeEnqueueReason().orElse(STARTUP_ENQUEUE_REASON);

            reconcileResource(key, reason);
        }
    }
}
