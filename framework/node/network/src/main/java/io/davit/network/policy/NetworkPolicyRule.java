package io.davit.network.policy;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.network.state.NetworkState;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A NetworkPolicy rule, which allows any of its peers on any of its ports. An empty list matches everything. */
record NetworkPolicyRule(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {

    /**
     * @param namespace the policy's namespace
     */
    boolean allows(Peer peer, DestinationPort port, String namespace, NetworkState network) {
        return allows(peer, namespace, network)
                && (isEmpty(ports) || ports.stream().anyMatch(each -> matches(each, port)));
    }

    /** Returns whether the rule matches the peer, regardless of port. */
    boolean allows(Peer peer, String namespace, NetworkState network) {
        return isEmpty(peers) || peers.stream().anyMatch(each -> matches(each, peer, namespace, network));
    }

    private static boolean isEmpty(@Nullable List<?> list) {
        return list == null || list.isEmpty();
    }

    private static boolean matches(NetworkPolicyPeer ruleEntry, Peer peer, String namespace, NetworkState network) {
        if (ruleEntry.getIpBlock() != null) {
            return containsPeer(ruleEntry.getIpBlock(), peer);
        }
        if (!(peer instanceof Peer.PodPeer(var pod))) {
            return false;
        }
        String peerNamespace = pod.getMetadata().getNamespace();
        boolean namespaceMatches = ruleEntry.getNamespaceSelector() == null
                ? peerNamespace.equals(namespace)
                : LabelSelectors.matches(ruleEntry.getNamespaceSelector(), network.labelsOfNamespace(peerNamespace));
        return namespaceMatches
                && (ruleEntry.getPodSelector() == null
                        || LabelSelectors.matches(
                                ruleEntry.getPodSelector(), pod.getMetadata().getLabels()));
    }

    private static boolean containsPeer(IPBlock block, Peer peer) {
        Cidr range = Cidr.lenient(block.getCidr());
        if (range == null) {
            return false;
        }
        if (peer instanceof Peer.ExternalPeer(var address) && address == null) {
            return range.length() == 0;
        }
        return peer.addresses().stream()
                .map(Ip::lenient)
                .anyMatch(ip -> ip != null
                        && range.contains(ip)
                        && block.getExcept().stream()
                                .map(Cidr::lenient)
                                .noneMatch(each -> each != null && each.contains(ip)));
    }

    private static boolean matches(NetworkPolicyPort ruleEntry, DestinationPort port) {
        if (!Objects.requireNonNullElse(ruleEntry.getProtocol(), "TCP").equals(port.protocol())) {
            return false;
        }
        if (ruleEntry.getPort() == null) {
            return true;
        }
        Integer first = ruleEntry.getPort().getIntVal();
        if (first == null) {
            return port.names().contains(ruleEntry.getPort().getStrVal());
        }
        int last = ruleEntry.getEndPort() == null ? first : ruleEntry.getEndPort();
        return first <= port.number() && port.number() <= last;
    }
}
