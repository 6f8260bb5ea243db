package io.davit.loadbalancer;

import io.davit.network.ConnectionTrace;
import io.davit.network.Connections;
import io.davit.network.EndpointSelector;
import io.davit.network.Step;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkInformers;
import io.davit.network.state.NetworkState;
import io.davit.operator.controller.Cluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes external connections to endpoints, as the cluster's nodes would. */
final class ExternalTrafficRouter {

    private static final Logger LOG = LoggerFactory.getLogger(ExternalTrafficRouter.class);
    private static final String TCP = "TCP";

    private final Cluster cluster;
    private final NetworkInformers informers;
    private final PodConnector podConnector;
    private final EndpointSelector endpointSelector = new EndpointSelector();

    ExternalTrafficRouter(Cluster cluster, NetworkInformers informers, PodConnector podConnector) {
        this.cluster = cluster;
        this.informers = informers;
        this.podConnector = podConnector;
    }

    /** Handles a connection to a load balancer address. */
    void routeToLoadBalancer(SocketChannel client, InetSocketAddress address) {
        routeConnection(
                client,
                clientIp -> new Connections(informers.state())
                        .trace(clientIp, address.getHostString() + ":" + address.getPort(), "", TCP));
    }

    /** Handles a connection to a node port. All nodes share one address here, so a node with an endpoint is chosen. */
    void routeToNodePort(SocketChannel client, int port) {
        routeConnection(client, clientIp -> {
            NetworkState network = informers.state();
            List<String> nodes = network.nodes().stream()
                    .flatMap(node -> IpAddresses.ipsOf(node).stream().limit(1))
                    .toList();
            ConnectionTrace last = null;
            for (String node : nodes) {
                last = new Connections(network).trace(clientIp, node + ":" + port, "", TCP);
                if (last.reachability() != ConnectionTrace.Reachability.NO) {
                    return last;
                }
            }
            if (last == null) {
                throw new IOException("the cluster has no nodes");
            }
            return last;
        });
    }

    private interface RouteTracer {
        ConnectionTrace find(String client) throws IOException;
    }

    private void routeConnection(SocketChannel client, RouteTracer tracer) {
        try {
            String clientIp =
                    ((InetSocketAddress) client.getRemoteAddress()).getAddress().getHostAddress();
            ConnectionTrace trace = tracer.find(clientIp);
            Optional<ConnectionTrace.Branch> branch = endpointSelector.select(trace, cluster.now());
            Optional<ConnectionTrace.PodPort> podPort = branch.flatMap(ConnectionTrace.Branch::reachedPort);
            if (podPort.isPresent()) {
                podConnector.relay(client, podPort.get());
                return;
            }
            LOG.info(
                    "rejected a connection from={} to={} because={}",
                    clientIp,
                    trace.to(),
                    branch.flatMap(ConnectionTrace.Branch::failedStep)
                            .or(trace::decisiveStep)
                            .map(Step::because)
                            .orElse("the endpoint is not a pod"));
        } catch (IOException | RuntimeException e) {
            LOG.info("rejected a connection because={}", e.getMessage());
        }
        PodConnector.resetConnection(client);
    }
}
