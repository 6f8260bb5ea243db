package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.workqueue.Backoff;
import io.davit.operator.runtime.workqueue.RequeueTimer;
import io.davit.operator.runtime.workqueue.WorkQueue;
import io.davit.operator.runtime.workqueue.WorkerPool;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls a controller for enqueued keys, and requeues those that fail or request it. */
final class ControllerLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);
    private static final Duration SOON = Duration.ofMillis(100);

    private final String name;
    private final Controller.Reconcile reconcile;
    private final Backoff<Key> backoff;
    private final OperatorClock clock;
    private final ObservationRegistry observations;
    private final QueueMeters meters;
    private final WorkQueue<Key> loop;
    private final RequeueTimer<Key> requeueTimer;

    ControllerLoop(
            String name,
            Controller.Reconcile reconcile,
            WorkerPool workerPool,
            Backoff<Key> backoff,
            OperatorClock clock,
            Telemetry telemetry) {
        this.name = name;
        this.reconcile = reconcile;
        this.backoff = backoff;
        this.clock = clock;
        this.observations = telemetry.observations();
        this.meters = new QueueMeters(name, telemetry);
        this.loop = new WorkQueue<>(name, workerPool, meters, this::observe);
        this.requeueTimer = new RequeueTimer<>(clock, loop::wake);
    }

    void wake(Key key) {
        loop.wake(key);
    }

    /** Returns whether no key is being reconciled, queued or due. */
    boolean isQuiet() {
        return loop.isQuiet() && !requeueTimer.isDue();
    }

    @Override
    public void close() {
        requeueTimer.close();
        meters.close();
    }

    private void observe(Key key) {
        Observation.createNotStarted("controller.runtime.reconcile.time", observations)
                .contextualName(name + " reconcile")
                .lowCardinalityKeyValue("controller", name)
                .highCardinalityKeyValue("resource", key.toString())
                .observe(() -> reconcile(key));
    }

    private void reconcile(Key key) {
        try {
            Duration ahead = clock.ahead();
            Controller.Next next = reconcile.reconcile(key);
            backoff.reset(key);
            // If a test has advanced the clock in the meantime, the controller may have measured from the earlier time.
            Instant end = clock.now().minus(clock.ahead().minus(ahead));
            next.after().ifPresentOrElse(time -> requeueTimer.set(key, end.plus(time)), () -> requeueTimer.clear(key));
        } catch (NotLeadingException e) {
            requeueTimer.set(key, clock.now().plus(SOON));
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Exception | Error e) {
            meters.retried();
            Duration pause = backoff.next(key);
            LOG.warn(
                    "{}: failed to reconcile {}, retrying in {} ms: {}",
                    name,
                    key,
                    pause.toMillis(),
                    CredentialRedactor.redact(e.toString()));
            LOG.debug("{}: {}", name, key, e);
            requeueTimer.set(key, clock.now().plus(pause));
        }
    }
}
