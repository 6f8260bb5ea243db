package io.davit.node.access;

import io.davit.network.state.NetworkState;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/** What a runtime can ask of the cluster around its containers. */
public interface Surroundings {

    /** The API server, with the rights of a node. */
    ApiClient api(String node);

    /** All pods of the cluster. */
    Collection<Pod> pods();

    /** A pod on a node of this process. */
    Optional<Pod> pod(String namespace, String name);

    /** What decides about connections. */
    NetworkState network();

    Instant now();

    /** Has the agent look at a pod again, because a container of it has changed by itself. */
    void changed(Pod pod);
}
