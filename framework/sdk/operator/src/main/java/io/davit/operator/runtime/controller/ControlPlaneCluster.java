package io.davit.operator.runtime.controller;

import io.davit.operator.Events;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.Supplier;

/** What only the controllers of Davit's control plane need, because they have separate credentials and bootstrap a cluster. */
public interface ControlPlaneCluster extends Cluster {

    static ControlPlaneCluster of(Cluster cluster) {
        return (ControlPlaneCluster) cluster;
    }

    /** Returns the client with the credentials that all controllers share, for shared watches. */
    KubernetesClient commonClient();

    Platform platform();

    /** Returns a recorder that shares the queue of {@link #events}, but has other credentials. */
    Events eventsWithClient(KubernetesClient client);

    /**
     * Registers a check for objects that the controller creates in a new cluster. The control plane is not ready until
     * it passes.
     *
     * @param missing describes what does not exist yet, or returns empty
     */
    void addStartupCheck(Supplier<Optional<String>> missing);
}
