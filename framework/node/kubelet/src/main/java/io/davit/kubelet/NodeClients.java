package io.davit.kubelet;

import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes' API clients, each with only its node's permissions. */
final class NodeClients {

    private final Cluster cluster;
    private final NodeIdentities nodeIdentities;
    private final Map<String, NodeClient> clientsByNode = new ConcurrentHashMap<>();

    record NodeClient(ClusterClient api, Events events) {}

    NodeClients(Cluster cluster, NodeIdentities nodeIdentities) {
        this.cluster = cluster;
        this.nodeIdentities = nodeIdentities;
    }

    NodeClient forNode(String node) {
        return clientsByNode.computeIfAbsent(node, this::createClient);
    }

    private NodeClient createClient(String node) {
        // A node token replaces the client's own token; impersonation is added to it.
        String name = nodeIdentities.tokensByNode().isEmpty() ? "impersonation" : TokenRefreshInterceptor.NAME;
        KubernetesClient client = ClientVariant.derive(cluster.client(), name, nodeIdentities.interceptorFor(node));
        return new NodeClient(
                cluster.api().through(client), ControlPlaneCluster.of(cluster).eventsWithClient(client));
    }
}
