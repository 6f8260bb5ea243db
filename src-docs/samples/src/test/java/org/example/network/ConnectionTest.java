package org.example.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.ConnectionTrace;
import io.davit.network.Connections;
import io.davit.network.state.NetworkState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionTest {

    static final String SHOP = """
            apiVersion: v1
            kind: Node
            metadata: {name: node1}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web-0, namespace: shop}
            spec: {nodeName: node1, containers: [{name: web, image: nginx}]}
            status: {phase: Running, podIP: 10.1.0.1}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: db-0, namespace: shop, labels: {app: db}}
            spec: {nodeName: node1, containers: [{name: db, image: postgres, ports: [{containerPort: 5432}]}]}
            status: {phase: Running, podIP: 10.1.0.2}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: db, namespace: shop}
            spec: {clusterIP: 10.0.0.7, clusterIPs: [10.0.0.7], selector: {app: db}, ports: [{port: 5432}]}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: db, namespace: shop, labels: {kubernetes.io/service-name: db}}
            addressType: IPv4
            ports: [{name: "", port: 5432}]
            endpoints: [{addresses: [10.1.0.2]}]
            """;

    @Test
    void theShopReachesItsDatabase() {
        List<HasMetadata> objects = new KubernetesSerialization().unmarshal(SHOP);

        NetworkState network = new NetworkState();
        objects.forEach(network::put);
        ConnectionTrace trace = new Connections(network).trace("web-0", "db:5432", "shop", "TCP");
        assertThat(trace.reachability()).as(trace.toString()).isEqualTo(ConnectionTrace.Reachability.YES);
    }
}
