package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.event.Credentials;
import io.davit.operator.runtime.lead.NotLeadingException;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.Alarms;
import io.davit.operator.runtime.schedule.Backoff;
import io.davit.operator.runtime.schedule.KeyLoop;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Turns;
import io.davit.operator.runtime.watch.Key;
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
    private final KeyLoop<Key> loop;
    private final Alarms<Key> alarms;

    ControllerLoop(
            String name,
            Controller.Reconcile reconcile,
            Turns turns,
            Backoff<Key> backoff,
            OperatorClock clock,
            Telemetry telemetry) {
        this.name = name;
        this.reconcile = reconcile;
        this.backoff = backoff;
        this.clock = clock;
        this.observations = telemetry.observations();
        this.meters = new QueueMeters(name, telemetry);
        this.loop = new KeyLoop<>(name, turns, meters, this::observe);
        this.alarms = new Alarms<>(clock, loop::wake);
    }

    void wake(Key key) {
        loop.wake(key);
    }

    /** Returns whether no key is being reconciled, queued or due. */
    boolean isQuiet() {
        return loop.isQuiet() && !alarms.isDue();
    }

    @Override
    public void close() {
        alarms.close();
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
            next.after().ifPresentOrElse(time -> alarms.set(key, end.plus(time)), () -> alarms.clear(key));
        } catch (NotLeadingException e) {
            alarms.set(key, clock.now().plus(SOON));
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
                    Credentials.redact(e.toString()));
            LOG.debug("{}: {}", name, key, e);
            alarms.set(key, clock.now().plus(pause));
        }
    }
}
