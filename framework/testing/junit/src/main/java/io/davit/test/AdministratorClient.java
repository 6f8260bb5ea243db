package io.davit.test;

import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;

/** The client that is injected into tests. It has administrator permissions, unlike the operators' client. */
record AdministratorClient(KubernetesClient client) implements AutoCloseable {

    static AdministratorClient of(SharedCluster cluster, String namespace, KubernetesJson json) {
        Config config = new ConfigBuilder(cluster.adminConfig())
                .withNamespace(namespace)
                .build();
        return new AdministratorClient(
                Connections.clientBuilder(config, json, cluster.httpClients().factoryFor(config))
                        .build());
    }

    /** Returns a client with another default namespace. */
    KubernetesClient forNamespace(String namespace) {
        return namespace.equals(client.getNamespace())
                ? client
                : client.adapt(NamespacedKubernetesClient.class).inNamespace(namespace);
    }

    @Override
    public void close() {
        client.close();
    }
}
