package io.davit.dns;

import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.state.NetworkInformers;
import io.davit.network.state.NetworkState;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * A cluster DNS server on loopback. It watches the cluster's Services and modifies nothing. It keeps its port until
 * closed, even if the controllers restart.
 */
public final class ClusterDns implements Controller, AutoCloseable {

    private static final List<Class<? extends HasMetadata>> WATCHED_KINDS =
            List.of(Namespace.class, Service.class, EndpointSlice.class);

    private final DnsServer server;
    private final NetworkState networkState;

    private ClusterDns(DnsServer server, NetworkState networkState) {
        this.server = server;
        this.networkState = networkState;
    }

    /**
     * Binds the port for UDP and TCP. Clients get no results until the cache has synced.
     *
     * @param port 0 picks a free port
     */
    public static ClusterDns open(int port) throws IOException {
        NetworkState networkState = new NetworkState();
        return new ClusterDns(
                DnsServer.open(port, new DnsQueryHandler(new ClusterDnsZone(networkState))), networkState);
    }

    public InetSocketAddress address() {
        return server.address();
    }

    @Override
    public String name() {
        return "cluster-dns";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        NetworkInformers informers = NetworkInformers.of(cluster, WATCHED_KINDS, networkState);
        informers.state(); // this call starts the indexing
        server.setReadinessCheck(informers::hasSynced);
        return key -> Result.done();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
