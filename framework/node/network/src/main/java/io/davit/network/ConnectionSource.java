package io.davit.network;

import io.davit.model.name.Ip;
import io.davit.network.policy.Peer;
import io.davit.network.service.ProxyDecision.Origin;
import io.davit.network.service.Viewpoint;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The source of a connection.
 *
 * @param pod null if the source is not a pod
 * @param namespace the namespace for unqualified names
 */
record ConnectionSource(Peer peer, @Nullable Pod pod, String namespace) {

    /**
     * Resolves a source such as {@code web-0}, {@code shop/web-0}, {@code node/node1}, {@code internet} or an IP
     * address.
     */
    static ConnectionSource resolve(String reference, String namespace, NetworkState network) {
        if (reference.equals("internet")) {
            return new ConnectionSource(new Peer.ExternalPeer(null), null, namespace);
        }
        Ip ip = Ip.lenient(reference);
        if (ip != null) {
            return fromIp(ip, namespace, network);
        }
        Optional<Node> node =
                network.node(reference.startsWith("node/") ? reference.substring("node/".length()) : reference);
        Optional<Pod> pod = reference.startsWith("node/") ? Optional.empty() : findPod(reference, namespace, network);
        return pod.map(ConnectionSource::of)
                .or(() -> node.map(found -> new ConnectionSource(Peer.of(found), null, namespace)))
                .orElseThrow(() -> new ConnectionException(
                        "there is no pod \"%s\" in the namespace %s, and no such node: select another namespace with -n, or see kubectl get pods -A"
                                .formatted(reference, namespace)));
    }

    private static ConnectionSource fromIp(Ip ip, String namespace, NetworkState network) {
        return network.podAt(ip.toString())
                .map(ConnectionSource::of)
                .or(() ->
                        network.nodeAt(ip.toString()).map(node -> new ConnectionSource(Peer.of(node), null, namespace)))
                .orElseGet(() -> new ConnectionSource(new Peer.ExternalPeer(ip), null, namespace));
    }

    static ConnectionSource of(Pod pod) {
        return new ConnectionSource(Peer.of(pod), pod, pod.getMetadata().getNamespace());
    }

    /** Resolves a pod reference such as {@code web-0}, {@code pod/web-0} or {@code shop/web-0}. */
    static Optional<Pod> findPod(String reference, String namespace, NetworkState network) {
        int slash = reference.indexOf('/');
        String before = slash < 0 ? "pod" : reference.substring(0, slash);
        return network.pod(new Key(before.equals("pod") ? namespace : before, reference.substring(slash + 1)));
    }

    Origin origin() {
        return switch (peer) {
            case Peer.PodPeer ignored -> Origin.POD;
            case Peer.NodePeer ignored -> Origin.NODE;
            case Peer.ExternalPeer ignored -> Origin.OUTSIDE;
        };
    }

    @Nullable
    Ip address() {
        return peer.addresses().stream().findFirst().map(Ip::lenient).orElse(null);
    }

    /** Returns the node whose proxy rules apply to the client's connections. */
    Viewpoint proxyNode(NetworkState network) {
        return network.node(peer.node()).map(Viewpoint::of).orElse(new Viewpoint(peer.node(), ""));
    }

    @Override
    public String toString() {
        return peer.toString();
    }
}
