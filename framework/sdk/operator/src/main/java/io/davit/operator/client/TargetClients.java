package io.davit.operator.client;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Provides clients that read in the target of a resource. It is available as a bean, on every replica.
 *
 * <p>A client can get, list and watch objects and read logs, and only in the namespace that holds the resource's objects. That
 * is its default namespace. It has the operator's credentials, so check first that the user may see the resource. Declare the
 * permissions with {@link io.davit.operator.RbacRule#inTargets}.
 *
 * <p>Get a client for each use, because it stops working when the operator reconnects to the target. It need not be closed.
 */
public interface TargetClients {

    /**
     * Returns a client for the target that the operator has recorded for the resource, which may not yet be the one that its
     * spec selects.
     *
     * @param resource as read from the API server; only its kind, namespace, name and UID are used
     * @throws KubernetesClientException with the code 404 if the resource no longer exists, 409 if it has no place in a
     *     target, and 503 while the target is unavailable
     * @throws IllegalArgumentException if the resource is cluster-scoped, or its kind does not have exactly one {@link
     *     io.davit.operator.TargetCluster} method
     */
    KubernetesClient forResource(HasMetadata resource);

    /** Like {@link #forResource(HasMetadata)}, for the {@link io.davit.operator.TargetCluster} method with this name. */
    KubernetesClient forResource(HasMetadata resource, String method);
}
