package io.davit.operator.runtime.workqueue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.metrics.OutcomeMeters;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The loop of every controller and annotated operator: a work queue with delayed requeues, backoff, metrics and log context. */
public final class ControllerLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);
    private static final Duration REQUEUE_DELAY = Duration.ofMillis(50);

    /** What a loop runs. */
    public interface Handler {

        /** Returns the kind that the keys refer to, if there is one. */
        @Nullable
        String kind();

        /** Returns whether the caches cannot be trusted for this key, which then waits for {@link ControllerLoop#resume}. */
        boolean isSuspended(Key key);

        /** Reconciles a key. If it throws, the key is retried with backoff. */
        ReconcileOutcome reconcile(Key key) throws Exception;

        /** Called after each reconciliation, also if it has thrown. */
        default void onReconciled(Key key, ReconcileOutcome outcome) {}

        /** Called instead of a reconciliation while the key is suspended. */
        default void onSuspended(Key key) {}

        /** Called before a scheduled requeue. */
        default void onRequeueDue(Key key) {}

        /** Runs the reconciliation, unless it must be skipped or postponed. Only one that runs counts in the metrics. */
        default void runIfAllowed(Key key, Runnable reconciliation) {
            reconciliation.run();
        }
    }

    private final String name;
    private final Handler handler;
    private final Backoff<Key> backoff;
    private final OperatorClock clock;
    private final ObservationRegistry observationRegistry;
    private final QueueMeters meters;
    private final OutcomeMeters outcomes;
    private final WorkQueue<Key> queue;
    private final RequeueTimer<Key> requeueTimer;
    private final RequeueTimer<Key> coarseTimer;
    private final Set<Key> suspendedKeys = ConcurrentHashMap.newKeySet();

    public ControllerLoop(
            String name,
            Handler handler,
            WorkerPool workers,
            Backoff<Key> backoff,
            OperatorClock clock,
            Telemetry telemetry) {
        this.name = name;
        this.handler = handler;
        this.backoff = backoff;
        this.clock = clock;
        this.observationRegistry = telemetry.observations();
        this.meters = new QueueMeters(name, telemetry);
        this.outcomes = new OutcomeMeters(name, telemetry);
        this.queue = new WorkQueue<>(name, workers, meters, this::process);
        Consumer<Key> requeue = key -> {
            handler.onRequeueDue(key);
            queue.add(key);
        };
        this.requeueTimer = new RequeueTimer<>(clock, requeue);
        this.coarseTimer = new RequeueTimer<>(clock, true, requeue);
    }

    /** Enqueues the key ahead of the backlog. */
    public void enqueue(Key key) {
        queue.add(key);
    }

    /** Enqueues the key with low priority. */
    public void addToBacklog(Key key) {
        queue.addToBacklog(key);
    }

    /** Replaces the key's scheduled requeue. Null cancels it. */
    public void requeueAt(Key key, @Nullable Instant time) {
        if (time == null) {
            requeueTimer.cancel(key);
        } else {
            requeueTimer.schedule(key, time);
        }
    }

    /**
     * Requeues the key up to a second after the time, unless a reconciliation starts before. This timer is separate from
     * that of the other methods, so a reconciliation that is finishing does not overwrite it.
     */
    public void requeueAround(Key key, Instant time) {
        coarseTimer.schedule(key, time);
    }

    /** Requeues the key after a moment, without counting a failure. */
    public void requeueSoon(Key key) {
        requeueTimer.schedule(key, clock.now().plus(REQUEUE_DELAY));
    }

    /** Requeues the key with backoff. */
    public void requeueWithBackoff(Key key) {
        requeueTimer.schedule(key, clock.now().plus(nextBackoff(key)));
    }

    /** Counts a failure, and returns the delay before the next attempt. */
    public Duration nextBackoff(Key key) {
        meters.recordRetry();
        return backoff.nextDelay(key);
    }

    public void resetBackoff(Key key) {
        backoff.reset(key);
    }

    /** Discards the key's backoff and scheduled requeue. */
    public void forget(Key key) {
        requeueTimer.cancel(key);
        coarseTimer.cancel(key);
        backoff.reset(key);
        suspendedKeys.remove(key);
    }

    /** Enqueues the waiting keys that are no longer {@linkplain Handler#isSuspended suspended}. */
    public void resume() {
        suspendedKeys.forEach(this::resume);
    }

    private void resume(Key key) {
        if (!handler.isSuspended(key) && suspendedKeys.remove(key)) {
            queue.addToBacklog(key);
        }
    }

    /** Returns whether no key is being reconciled, queued or due. */
    public boolean isIdle() {
        return queue.isIdle() && !requeueTimer.hasDueKeys() && !coarseTimer.hasDueKeys();
    }

    /** Counts retries that the controller schedules itself. */
    public void recordRetries(int count) {
        for (int i = 0; i < count; i++) {
            meters.recordRetry();
        }
    }

    @Override
    public void close() {
        requeueTimer.close();
        coarseTimer.close();
        meters.close();
    }

    private void process(Key key) {
        if (handler.isSuspended(key)) {
            handler.onSuspended(key);
            suspendedKeys.add(key);
            resume(key); // in case the suspension ended before the key was added
            return;
        }
        try {
            handler.runIfAllowed(
                    key,
                    () -> LogContext.runWithReconcileContext(
                            name, handler.kind(), key, () -> reconcileWithMetrics(key)));
        } catch (NotLeadingException e) {
            requeueSoon(key);
        }
    }

    private void reconcileWithMetrics(Key key) {
        ReconcileOutcome outcome = Observation.createNotStarted(
                        "controller.runtime.reconcile.time", observationRegistry)
                .contextualName(name + " reconcile")
                .lowCardinalityKeyValue("controller", name)
                .highCardinalityKeyValue("resource", key.toString())
                .observe(() -> reconcile(key));
        outcomes.record(outcome);
        handler.onReconciled(key, outcome);
    }

    private ReconcileOutcome reconcile(Key key) {
        coarseTimer.cancel(key); // before the handler reads anything
        try {
            return handler.reconcile(key);
        } catch (NotLeadingException e) {
            requeueSoon(key);
            return ReconcileOutcome.REQUEUE;
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Exception | Error e) {
            Duration delay = nextBackoff(key);
            LOG.warn(
                    "{}: failed to reconcile {}, retrying in {} ms: {}",
                    name,
                    key,
                    delay.toMillis(),
                    CredentialRedactor.redact(Causes.describeWithType(e)));
            LOG.debug("{}: {}", name, key, e);
            requeueTimer.schedule(key, clock.now().plus(delay));
            return ReconcileOutcome.ERROR;
        }
    }
}
