package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import org.jspecify.annotations.Nullable;

/**
 * A bean that enqueues resources when something changes outside the cluster, like controller-runtime's channel source.
 * Call it from an {@code @EventListener}, a message listener or a request handler.
 *
 * <p>The reconciliation calls the resource's {@link External} methods even if their arguments are unchanged, except for
 * those still running in the background. Calls never block, and are coalesced. They affect only this replica, and are
 * ignored for resources that it does not watch.
 */
public interface ReconcileTrigger {

    /**
     * Enqueues one resource.
     *
     * @param namespace null for a cluster-scoped kind
     * @throws IllegalArgumentException if the operators have started and none of them reconciles the kind
     */
    void reconcile(Class<? extends HasMetadata> kind, @Nullable String namespace, String name);

    /** Enqueues one resource. */
    default void reconcile(HasMetadata resource) {
        reconcile(resource.getClass(), resource.getMetadata().getNamespace(), Resources.name(resource));
    }

    /**
     * Enqueues all resources of a kind.
     *
     * @throws IllegalArgumentException if the operators have started and none of them reconciles the kind
     */
    void reconcileAll(Class<? extends HasMetadata> kind);
}
