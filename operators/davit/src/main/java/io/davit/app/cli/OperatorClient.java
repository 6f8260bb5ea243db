package io.davit.app.cli;

import io.davit.admin.client.ClientConfig;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;

/** A fabric8 client like the one that operators use, for commands that run operator logic. */
public final class OperatorClient implements AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final ClusterClient api;

    public OperatorClient(ClientConfig clientConfig) {
        KubernetesJson json = new KubernetesJson();
        this.client =
                Connections.clientBuilder(clientConfig.toFabric8Config(), json).build();
        this.api = ClusterClient.of(client, REQUEST_TIMEOUT);
    }

    public KubernetesClient kubernetesClient() {
        return client;
    }

    public ClusterClient api() {
        return api;
    }

    public ClusterClient newClusterClient() {
        return ClusterClient.of(client, REQUEST_TIMEOUT);
    }

    @Override
    public void close() {
        client.close();
    }
}
