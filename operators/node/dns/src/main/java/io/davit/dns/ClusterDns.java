package io.davit.dns;

import io.davit.network.dns.ClusterNames;
import io.davit.network.state.LiveNetwork;
import io.davit.network.state.NetworkState;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * A DNS server on loopback for the names of a cluster. It follows the cluster's Services, and changes nothing. It keeps its port until it is closed, also where
 * the controllers start anew.
 */
public final class ClusterDns implements Controller, AutoCloseable {

    private static final List<Class<? extends HasMetadata>> KINDS =
            List.of(Namespace.class, Service.class, EndpointSlice.class);

    private final DnsServer server;
    private final NetworkState network;

    private ClusterDns(DnsServer server, NetworkState network) {
        this.server = server;
        this.network = network;
    }

    /**
     * Takes the port, over UDP and TCP. Clients wait until the cluster is known.
     *
     * @param port 0 for a free one
     */
    public static ClusterDns open(int port) throws IOException {
        NetworkState network = new NetworkState();
        return new ClusterDns(DnsServer.open(port, new Answers(new ClusterNames(network))), network);
    }

    public InetSocketAddress address() {
        return server.address();
    }

    @Override
    public String name() {
        return "cluster-dns";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        LiveNetwork live = LiveNetwork.of(cluster, KINDS, network);
        live.state(); // it follows the cluster only from this call on
        server.answerWhen(live::isComplete);
        return key -> Next.change();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
