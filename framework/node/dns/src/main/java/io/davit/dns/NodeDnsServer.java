package io.davit.dns;

import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.state.NetworkState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The DNS server for a node's pods. It resolves cluster names and forwards all others. */
public final class NodeDnsServer implements AutoCloseable {

    private final DnsServer server;

    private NodeDnsServer(DnsServer server) {
        this.server = server;
    }

    /**
     * Listens over UDP and TCP.
     *
     * @param network a complete and current view of the cluster
     * @param upstream the upstream servers; without any, other names get REFUSED
     */
    public static NodeDnsServer open(InetSocketAddress address, NetworkState network, List<InetSocketAddress> upstream)
            throws IOException {
        DnsServer server = DnsServer.open(
                address, new DnsQueryHandler(new ClusterDnsZone(network), new UpstreamServers(upstream)));
        server.setReadinessCheck(() -> true);
        return new NodeDnsServer(server);
    }

    public InetSocketAddress address() {
        return server.address();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
