package io.davit.network;

import io.davit.network.ingress.Request;
import io.davit.network.service.NodeRules;
import io.davit.network.service.RuleFormat;
import io.davit.network.state.NetworkState;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Answers why something reaches something else in a cluster, or doesn't. It asks nobody and changes nothing.
 *
 * <pre>{@code
 * NetworkState network = new NetworkState();
 * objects.forEach(network::put);
 * Way way = new Connections(network).way("web-0", "db:5432", "shop", "TCP");
 * assertThat(way.reach()).as(way.toString()).isEqualTo(Way.Reach.YES);
 * }</pre>
 */
public final class Connections {

    private static final Set<String> PROTOCOLS = Set.of("TCP", "UDP", "SCTP");

    private final NetworkState network;
    private final Function<Key, Optional<Secret>> secrets;

    public Connections(NetworkState network) {
        this(network, network::secret);
    }

    private Connections(NetworkState network, Function<Key, Optional<Secret>> secrets) {
        this.network = network;
        this.secrets = secrets;
    }

    /** Those of a cluster as it is now. Of Secrets only those are read that hold the certificate of a URL. */
    public static Connections read(ObjectSource cluster) {
        NetworkState network = new NetworkState();
        NetworkState.KINDS.forEach(kind -> cluster.list(kind).forEach(network::put));
        return new Connections(network, key -> cluster.find(Secret.class, key.namespace(), key.name()));
    }

    /**
     * @param from a pod ({@code web-0}, {@code shop/web-0}), a node, an IP address, or {@code internet}
     * @param to a Service's name, a pod ({@code pod/web-0}, {@code shop/web-0}) or an address, each with a port; or a URL
     * @param namespace where names without one are looked for
     * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}
     * @throws ConnectionException if there is no such thing
     */
    public Way way(String from, String to, String namespace, String protocol) {
        String known = protocol.toUpperCase(Locale.ROOT);
        if (!PROTOCOLS.contains(known)) {
            throw new ConnectionException("the protocol must be TCP, UDP or SCTP, not " + protocol);
        }
        return way(Client.find(from, namespace, network), to, known);
    }

    /** The way of a connection over TCP that a process in a pod opens. */
    public Way way(Pod from, String to) {
        return way(Client.of(from), to, "TCP");
    }

    /**
     * The way of a request that comes to the cluster's Ingresses.
     *
     * @param client an address
     */
    public Way way(String client, Request request) {
        Target target = new Target(
                request.secure() ? "https" : "http", request.host(), request.secure() ? "443" : "80", request.path());
        return new WayFinder(network, secrets, Client.find(client, "", network), target, "TCP").findRequest();
    }

    private Way way(Client client, String to, String protocol) {
        return new WayFinder(network, secrets, client, Target.parse(to), protocol).find(to);
    }

    /** What the node that a connection comes to first has for its Service, to be compared with a real one. */
    public String rules(Way way, RuleFormat format) {
        return way.entry()
                .map(entry -> "%nRules of %s for Service %s in the mode %s:%n%s"
                        .formatted(
                                entry.node().node().isEmpty()
                                        ? "a node"
                                        : entry.node().node(),
                                entry.service(),
                                format,
                                new NodeRules(network, entry.node()).text(entry.service(), format)))
                .orElse("\nNo node has rules for this connection.\n");
    }
}
