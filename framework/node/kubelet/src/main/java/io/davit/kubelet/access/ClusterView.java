package io.davit.kubelet.access;

import io.davit.network.state.NetworkState;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/** The view of the cluster that a container runtime can use. */
public interface ClusterView {

    /** Returns an API client with a node's permissions. */
    ClusterClient apiForNode(String node);

    /** Returns all pods of the cluster. */
    Collection<Pod> pods();

    /** Finds a pod on a node of this process. */
    Optional<Pod> findLocalPod(String namespace, String name);

    /** Returns the cluster's network state. */
    NetworkState networkState();

    Instant now();

    /** Requeues a pod because the state of one of its containers changed. */
    void requeue(Pod pod);
}
