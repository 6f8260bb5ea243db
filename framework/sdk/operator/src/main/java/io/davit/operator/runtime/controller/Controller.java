package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.watch.Key;
import java.time.Duration;
import java.util.Optional;

/**
 * The controller interface of earlier releases.
 *
 * @deprecated implement {@link io.davit.operator.controller.Controller}
 */
@Deprecated
public interface Controller extends io.davit.operator.controller.Controller {

    @Override
    default Reconciler start(io.davit.operator.controller.Cluster cluster) {
        Reconcile reconcile = start(new ClusterAdapter((RunningController) cluster));
        return key -> new Result(
                reconcile.reconcile(new Key(key.namespace(), key.name())).after());
    }

    /** Registers the watches and returns the reconcile function. Called once per cluster. */
    Reconcile start(Cluster cluster);

    /**
     * The reconcile function. It is never called concurrently for the same key.
     *
     * <p>It is level-triggered: it reads the current state, not the event. If it throws, the key is retried with
     * exponential backoff.
     */
    @Deprecated
    interface Reconcile {
        Next reconcile(Key key) throws Exception;
    }

    /**
     * When to requeue the key.
     *
     * @param after the delay, or empty to wait for the next change
     */
    @Deprecated
    record Next(Optional<Duration> after) {

        private static final Next CHANGE = new Next(Optional.empty());

        public static Next change() {
            return CHANGE;
        }

        /** Requeues after the given delay, or earlier if something changes. */
        public static Next after(Duration time) {
            return new Next(Optional.of(time));
        }
    }
}
