package io.davit.network.policy;

import io.davit.model.name.Cidr;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The connections that a NetworkPolicy allows for a pod, in packet filter terms.
 *
 * @param peers the addresses or CIDR blocks of the other end
 * @param exceptCidrs the blocks excluded from the peers
 * @param protocol {@code TCP}, {@code UDP} or {@code SCTP}; empty for any protocol and port
 * @param firstPort the start of the destination port range, which is inclusive at both ends
 */
public record AllowedTraffic(Set<String> peers, Set<String> exceptCidrs, String protocol, int firstPort, int lastPort) {

    private static final int MAX_PORT = 65_535;

    /**
     * Returns what {@link NetworkPolicyEvaluator} allows between a pod and peers other than itself and, for ingress, its node.
     *
     * @param pods all pods that have their own IP
     * @return empty if no policy isolates the pod in this direction
     */
    public static Optional<List<AllowedTraffic>> computeForPod(
            Pod pod, Direction direction, Collection<Pod> pods, NetworkState network) {
        String namespace = pod.getMetadata().getNamespace();
        List<NetworkPolicy> isolating = network.policiesIn(namespace).stream()
                .filter(policy -> direction.isIsolatedBy(policy, pod))
                .toList();
        List<AllowedTraffic> all = new ArrayList<>();
        for (NetworkPolicy policy : isolating) {
            for (NetworkPolicyRule rule : direction.rules(policy)) {
                Supplier<List<Pod>> selected = () -> pods.stream()
                        .filter(other -> rule.allows(new Peer.PodPeer(other), namespace, network))
                        .toList();
                List<AllowedTraffic> peers = forPeers(rule, selected);
                if (rule.ports().isEmpty()) {
                    all.addAll(peers);
                }
                for (NetworkPolicyPort port : rule.ports()) {
                    if (port.getPort() == null || port.getPort().getIntVal() != null) {
                        peers.forEach(each -> all.add(each.withPort(port)));
                    } else if (direction == Direction.INGRESS) {
                        peers.forEach(each -> all.addAll(each.withNamedPort(port, pod)));
                    } else {
                        selected.get()
                                .forEach(other -> all.addAll(onAllPorts(IpAddresses.ipsOf(other), Set.of())
                                        .withNamedPort(port, other)));
                    }
                }
            }
        }
        return isolating.isEmpty() ? Optional.empty() : Optional.of(all);
    }

    private static List<AllowedTraffic> forPeers(NetworkPolicyRule rule, Supplier<List<Pod>> selected) {
        if (rule.peers().isEmpty()) {
            return List.of(onAllPorts(Set.of("0.0.0.0/0", "::/0"), Set.of()));
        }
        List<AllowedTraffic> all = new ArrayList<>();
        rule.peers().stream()
                .map(NetworkPolicyPeer::getIpBlock)
                .filter(Objects::nonNull)
                .forEach(block -> all.add(
                        onAllPorts(normalizeCidrs(List.of(block.getCidr())), normalizeCidrs(block.getExcept()))));
        Set<String> addresses = new TreeSet<>();
        selected.get().forEach(pod -> addresses.addAll(IpAddresses.ipsOf(pod)));
        all.add(onAllPorts(addresses, Set.of()));
        return all;
    }

    private static Set<String> normalizeCidrs(List<String> cidrs) {
        return cidrs.stream()
                .map(Cidr::lenient)
                .filter(Objects::nonNull)
                .map(block -> block.network() + "/" + block.length())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static AllowedTraffic onAllPorts(Set<String> peers, Set<String> except) {
        return new AllowedTraffic(peers, except, "", 0, MAX_PORT);
    }

    private AllowedTraffic withPort(NetworkPolicyPort port) {
        if (port.getPort() == null) {
            return new AllowedTraffic(peers, exceptCidrs, protocolOrDefault(port), 0, MAX_PORT);
        }
        int first = port.getPort().getIntVal();
        return new AllowedTraffic(
                peers,
                exceptCidrs,
                protocolOrDefault(port),
                first,
                Objects.requireNonNullElse(port.getEndPort(), first));
    }

    private List<AllowedTraffic> withNamedPort(NetworkPolicyPort port, Pod target) {
        return DestinationPort.containerPorts(target)
                .filter(each -> port.getPort().getStrVal().equals(each.getName())
                        && DestinationPort.protocolOrDefault(each).equals(protocolOrDefault(port)))
                .map(each -> new AllowedTraffic(
                        peers, exceptCidrs, protocolOrDefault(port), each.getContainerPort(), each.getContainerPort()))
                .toList();
    }

    private static String protocolOrDefault(NetworkPolicyPort port) {
        return Objects.requireNonNullElse(port.getProtocol(), "TCP");
    }
}
