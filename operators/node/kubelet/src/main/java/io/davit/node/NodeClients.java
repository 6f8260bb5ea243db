package io.davit.node;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.event.EventRecorder;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes' API clients, each with only its node's permissions. */
final class NodeClients {

    private final Cluster cluster;
    private final NodeAccounts accounts;
    private final Map<String, NodeClient> clients = new ConcurrentHashMap<>();

    record NodeClient(ApiClient api, EventRecorder events) {}

    NodeClients(Cluster cluster, NodeAccounts accounts) {
        this.cluster = cluster;
        this.accounts = accounts;
    }

    NodeClient of(String node) {
        return clients.computeIfAbsent(node, this::connect);
    }

    private NodeClient connect(String node) {
        // A node token replaces the client's own token; impersonation is added to it.
        String name = accounts.tokens().isEmpty() ? "impersonation" : TokenRefreshInterceptor.NAME;
        ApiClient api = cluster.api().through(ClientVariant.of(cluster.client(), name, accounts.of(node)));
        return new NodeClient(api, cluster.events().through(api));
    }
}
