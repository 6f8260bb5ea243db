package io.davit.operator.client;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A controller bean that writes nothing unless told to, like a controller-runtime reconciler. Use it where an annotated
 * operator does too much, for example if another operator may own the resource's status.
 *
 * <p>For secondary watches, caches and indexes, implement {@link io.davit.operator.controller.Controller} instead.
 *
 * <p>It shares informers, workers, leader election and metrics with the annotated operators. Declare its permissions,
 * including {@code list} and {@code watch} on its kind, with {@link io.davit.operator.RbacRule}.
 */
public interface ResourceController {

    /** Returns the name used in metrics and logs. */
    String name();

    /** Returns the kind to watch. */
    Class<? extends HasMetadata> kind();

    /**
     * Reconciles an object after any change, including a status update or its deletion. It is never called concurrently
     * for the same object, and is retried with backoff if it throws.
     *
     * @param client a client for the object's cluster, whose writes fail unless this replica is the leader
     * @param namespace null for a cluster-scoped kind
     * @return the delay after which to reconcile again, or empty to wait for a change
     */
    Optional<Duration> reconcile(ClusterClient client, @Nullable String namespace, String name) throws Exception;
}
