package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.watch.Key;
import java.time.Duration;
import java.util.Optional;

/**
 * A low-level controller bean in the style of client-go: it reconciles a key whenever a watched object changes.
 *
 * <p>It shares informers, workers, leader election and metrics with the application's annotated operators.
 *
 * <pre>{@code
 * @Component
 * final class DefaultAccounts implements Controller {
 *     public String name() {
 *         return "serviceaccount-controller";
 *     }
 *
 *     public Reconcile start(Cluster cluster) {
 *         var namespaces = cluster.watch(Namespace.class, Key::of);
 *         var accounts = cluster.watch(ServiceAccount.class, account -> new Key(null, namespace(account)));
 *         return namespace -> {
 *             if (isActive(namespaces.get(namespace)) && accounts.get(new Key(namespace.name(), "default")).isEmpty()) {
 *                 cluster.client().resource(defaultAccount(namespace)).create();
 *             }
 *             return Next.change();
 *         };
 *     }
 * }
 * }</pre>
 */
public interface Controller {

    /** Returns the name used in metrics, logs and Events. */
    String name();

    /** Registers the watches and returns the reconcile function. Called once per cluster. */
    Reconcile start(Cluster cluster);

    /**
     * The reconcile function. It is never called concurrently for the same key.
     *
     * <p>It is level-triggered: it reads the current state, not the event. If it throws, the key is retried with
     * exponential backoff.
     */
    interface Reconcile {
        Next reconcile(Key key) throws Exception;
    }

    /**
     * When to requeue the key.
     *
     * @param after the delay, or empty to wait for the next change
     */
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
