package io.davit.network;

import io.davit.network.ingress.IngressMatcher;
import io.davit.network.ingress.Request;
import io.davit.network.service.NodeProxyRules;
import io.davit.network.service.RuleFormat;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ObjectSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Explains why a source can or cannot reach a destination in a cluster. It only evaluates objects and sends no traffic.
 *
 * <pre>{@code
 * NetworkState network = new NetworkState();
 * objects.forEach(network::put);
 * ConnectionTrace trace = new Connections(network).trace("web-0", "db:5432", "shop", "TCP");
 * assertThat(trace.reachability()).as(trace.toString()).isEqualTo(ConnectionTrace.Reachability.YES);
 * }</pre>
 */
public final class Connections {

    private static final Set<String> SUPPORTED_PROTOCOLS = Set.of("TCP", "UDP", "SCTP");

    private final NetworkState networkState;
    private final Function<Key, Optional<Secret>> secretLookup;

    public Connections(NetworkState networkState) {
        this(networkState, networkState::secret);
    }

    private Connections(NetworkState networkState, Function<Key, Optional<Secret>> secretLookup) {
        this.networkState = networkState;
        this.secretLookup = secretLookup;
    }

    /** Reads a cluster's current network objects. A Secret is read only if it holds the certificate for a URL. */
    public static Connections read(ObjectSource cluster) {
        NetworkState network = new NetworkState();
        NetworkState.KINDS.forEach(kind -> cluster.list(kind).forEach(network::put));
        return new Connections(network, key -> cluster.find(Secret.class, key.namespace(), key.name()));
    }

    /**
     * Traces a connection.
     *
     * @param from a pod ({@code web-0}, {@code shop/web-0}), a node, an IP address, or {@code internet}
     * @param to a Service's name, a pod ({@code pod/web-0}, {@code shop/web-0}) or an address, each with a port; or a
     *     URL
     * @param namespace the namespace for unqualified names
     * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}
     * @throws ConnectionException if the source or destination does not exist
     */
    public ConnectionTrace trace(String from, String to, String namespace, String protocol) {
        String normalized = protocol.toUpperCase(Locale.ROOT);
        if (!SUPPORTED_PROTOCOLS.contains(normalized)) {
            throw new ConnectionException("the protocol must be TCP, UDP or SCTP, not " + protocol);
        }
        return trace(ConnectionSource.resolve(from, namespace, networkState), to, normalized);
    }

    /** Traces a TCP connection from a pod. */
    public ConnectionTrace trace(Pod from, String to) {
        return trace(ConnectionSource.of(from), to, "TCP");
    }

    /**
     * Traces an HTTP request through the cluster's Ingresses.
     *
     * @param client the client's IP address
     */
    public ConnectionTrace trace(String client, Request request) {
        return trace(client, request, new IngressMatcher(networkState));
    }

    /** Traces an HTTP request through the Ingresses of a matcher. */
    public ConnectionTrace trace(String client, Request request, IngressMatcher matcher) {
        ConnectionTarget target = new ConnectionTarget(
                request.secure() ? "https" : "http", request.host(), request.secure() ? "443" : "80", request.path());
        return new ConnectionTracer(
                        networkState, secretLookup, ConnectionSource.resolve(client, "", networkState), target, "TCP")
                .traceIngressRequest(matcher);
    }

    private ConnectionTrace trace(ConnectionSource client, String to, String protocol) {
        return new ConnectionTracer(networkState, secretLookup, client, ConnectionTarget.parse(to), protocol).trace(to);
    }

    /** Returns the kube-proxy rules for the connection's Service on its first node, for comparison with a real node. */
    public String rules(ConnectionTrace trace, RuleFormat format) {
        return trace.entry()
                .map(entry -> "%nRules of %s for Service %s in %s mode:%n%s"
                        .formatted(
                                entry.node().node().isEmpty()
                                        ? "a node"
                                        : entry.node().node(),
                                entry.serviceKey(),
                                format,
                                new NodeProxyRules(networkState, entry.node()).render(entry.serviceKey(), format)))
                .orElse("\nNo node has rules for this connection.\n");
    }
}
