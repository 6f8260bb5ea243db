package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.watch.Key;
import java.time.Duration;
import java.util.Optional;

/**
 * A bean that brings something to its desired state whenever one of the objects that it watches changes.
 *
 * <p>It shares watches, queue, leadership and metrics with the application's annotated operators.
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

    /** Names it in metrics, logs and Events. */
    String name();

    /** Says what to watch, once for each cluster, and returns what to do about a key. */
    Reconcile start(Cluster cluster);

    /**
     * Called for a key when something that concerns it changed; never twice at once for one key.
     *
     * <p>It looks at the present state, not at the change. What it throws is tried again with growing pauses.
     */
    interface Reconcile {
        Next reconcile(Key key) throws Exception;
    }

    /**
     * When to look at the key again.
     *
     * @param after empty: when something changes
     */
    record Next(Optional<Duration> after) {

        private static final Next CHANGE = new Next(Optional.empty());

        public static Next change() {
            return CHANGE;
        }

        /** After this time, or when something changes. */
        public static Next after(Duration time) {
            return new Next(Optional.of(time));
        }
    }
}
