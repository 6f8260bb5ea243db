package io.davit.operator.client;

import io.davit.operator.Events;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The cluster of the application's operators and webhooks. It is available as a bean.
 *
 * <p>Inject it instead of a client if the application may declare a client bean for another cluster, as a library must
 * assume.
 */
public interface OperatorCluster {

    /** Returns the client that Davit has created for this cluster. Davit also closes it. */
    KubernetesClient client();

    /** Returns a client that uses the connections of {@link #client}. */
    ClusterClient clusterClient();

    /** Returns a recorder of Events in this cluster. */
    Events events();

    /**
     * Returns the data directory of a standalone application. It is empty if replicas share the store, because each
     * would have only some of the files.
     */
    Optional<Path> dataDirectory();
}
