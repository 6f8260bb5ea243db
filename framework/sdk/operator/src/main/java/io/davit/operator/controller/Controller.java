package io.davit.operator.controller;

import io.davit.operator.cache.Key;
import java.time.Duration;
import java.util.Optional;

/**
 * A low-level controller bean, as in controller-runtime: it maps changes of watched objects to keys, reconciles those,
 * and writes nothing unless told to.
 *
 * <p>It shares informers, workers, leader election and metrics with the annotated operators. Declare its permissions,
 * including {@code list} and {@code watch} on each cached kind, with {@link io.davit.operator.RbacRule}.
 */
public interface Controller {

    /** Returns the name used in metrics, logs and Events. */
    String name();

    /**
     * Registers the watches and indexes, and returns the reconciler. Called on every replica for each connection to a
     * cluster, before the caches sync, so keep per-cluster state in the reconciler and not in the bean.
     */
    Reconciler start(Cluster cluster);

    /**
     * Returns why this controller cannot run in a cluster yet, such as an optional CRD that is not installed. The
     * application then starts without it, asks again every ten seconds, and starts its watches once the result is empty.
     */
    default Optional<String> unavailableReason(Cluster cluster) {
        return Optional.empty();
    }

    /** Reconciles keys on the leader, after the caches have synced. */
    @FunctionalInterface
    interface Reconciler {

        /**
         * Reconciles the current state, in which the object may no longer exist. It is never called concurrently for the
         * same key, and is retried with exponential backoff if it throws.
         */
        Result reconcile(Key key) throws Exception;
    }

    /**
     * When to requeue the key.
     *
     * @param after the delay, or empty to wait for the next change
     */
    record Result(Optional<Duration> after) {

        private static final Result DONE = new Result(Optional.empty());

        /** Waits for the next change. */
        public static Result done() {
            return DONE;
        }

        /** Requeues after the delay, or earlier if something changes. */
        public static Result requeueAfter(Duration delay) {
            return new Result(Optional.of(delay));
        }
    }
}
