package io.davit.network.policy;

import io.davit.model.name.Ip;
import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One end of a connection. */
public sealed interface Peer {

    /** A pod with its own network namespace. */
    record PodPeer(Pod pod) implements Peer {

        @Override
        public Set<String> addresses() {
            return IpAddresses.ipsOf(pod);
        }

        @Override
        public String node() {
            return Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
        }

        @Override
        public String toString() {
            return Key.of(pod).toString();
        }
    }

    /**
     * A node, or a {@code hostNetwork} pod.
     *
     * @param displayName the display name
     */
    record NodePeer(String node, Set<String> addresses, String displayName) implements Peer {

        public NodePeer {
            addresses = Set.copyOf(addresses);
        }

        @Override
        public String toString() {
            return displayName;
        }
    }

    /**
     * A peer outside the cluster.
     *
     * @param address null for any address that no rule lists
     */
    record ExternalPeer(@Nullable Ip address) implements Peer {

        @Override
        public Set<String> addresses() {
            return address == null ? Set.of() : Set.of(address.toString());
        }

        @Override
        public String node() {
            return "";
        }

        @Override
        public String toString() {
            return address == null ? "the internet" : address.toString();
        }
    }

    Collection<String> addresses();

    /** Returns the peer's node, or an empty string. */
    String node();

    static Peer of(Node node) {
        String name = node.getMetadata().getName();
        return new NodePeer(name, IpAddresses.ipsOf(node), "node " + name);
    }

    /** Returns the peer for a pod. A {@code hostNetwork} pod is indistinguishable from its node. */
    static Peer of(Pod pod) {
        PodPeer podPeer = new PodPeer(pod);
        return IpAddresses.isHostNetwork(pod)
                ? new NodePeer(podPeer.node(), podPeer.addresses(), podPeer.toString())
                : podPeer;
    }
}
