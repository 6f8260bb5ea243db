package io.davit.network.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.network.NetworkFixture;
import io.davit.network.state.NetworkState;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedTrafficTest {

    private static final String CLUSTER_FIXTURE_LINES = """
            namespace shop team=a
            namespace other team=b
            pod shop/web app=web 10.1.1.1 node1 http:8080 dns:53/UDP
            pod shop/db app=db 10.1.2.1 node2 http:9090
            pod other/web app=web 10.1.2.2 node2 http:80
            pod other/job app=job 10.2.0.1 node1
            """;

    /** What a packet filter is given must agree with what {@code explain connection} says, for every pair of ends and every port. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{from: [{podSelector: {}}]}",
                "{from: [{namespaceSelector: {matchLabels: {team: b}}, podSelector: {matchLabels: {app: web}}}, {podSelector: {matchLabels: {app: db}}}]}",
                "{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.2.0/24]}}], ports: [{port: 80, endPort: 8080}, {protocol: UDP}]}",
                "{ports: [{port: http}, {port: dns, protocol: UDP}, {port: dns}]}",
                "{from: [{ipBlock: {cidr: 10.1.2.0/24}}], ports: [{port: http}]}",
                "{from: [{podSelector: {matchLabels: {app: none}}}]}"
            })
    void agreesWithTheNetworkPolicyEvaluator(String rule) {
        NetworkState network = new NetworkFixture()
                .addLines(CLUSTER_FIXTURE_LINES)
                .addYaml("""
                {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: shop, name: p},
                spec: {podSelector: {}, ingress: [%s], egress: [%s]}}""".formatted(rule, rule.replace("from", "to")))
                .toNetworkState();
        NetworkPolicyEvaluator evaluator = new NetworkPolicyEvaluator(network);
        List<Peer> peers = new ArrayList<>(network.pods().stream().map(Peer::of).toList());
        peers.addAll(
                List.of(new Peer.ExternalPeer(Ip.lenient("10.9.9.9")), new Peer.ExternalPeer(Ip.lenient("192.0.2.1"))));

        for (Pod pod : network.pods()) {
            Peer podPeer = Peer.of(pod);
            for (Peer other :
                    peers.stream().filter(each -> !each.equals(podPeer)).toList()) {
                for (String protocol : List.of("TCP", "UDP")) {
                    for (int number : List.of(53, 80, 8080, 9090)) {
                        DestinationPort inbound = DestinationPort.of(number, protocol, pod);
                        DestinationPort outbound = other instanceof Peer.PodPeer(Pod target)
                                ? DestinationPort.of(number, protocol, target)
                                : new DestinationPort(number, protocol, List.of());
                        assertThat(isAllowed(pod, Direction.INGRESS, other, inbound, network))
                                .as("%s from %s %s", podPeer, other, inbound)
                                .isEqualTo(evaluator
                                        .evaluateIngress(other, podPeer, inbound)
                                        .isAllowed());
                        assertThat(isAllowed(pod, Direction.EGRESS, other, outbound, network))
                                .as("%s to %s %s", podPeer, other, outbound)
                                .isEqualTo(evaluator
                                        .evaluateEgress(podPeer, other, outbound)
                                        .isAllowed());
                    }
                }
            }
        }
    }

    private static boolean isAllowed(
            Pod pod, Direction direction, Peer other, DestinationPort port, NetworkState network) {
        String address = other.addresses().iterator().next();
        return AllowedTraffic.computeForPod(pod, direction, network.pods(), network)
                .map(all -> all.stream()
                        .anyMatch(each -> containsAddress(each.peers(), address)
                                && !containsAddress(each.exceptCidrs(), address)
                                && (each.protocol().isEmpty() || each.protocol().equals(port.protocol()))
                                && each.firstPort() <= port.number()
                                && port.number() <= each.lastPort()))
                .orElse(true);
    }

    private static boolean containsAddress(Set<String> blocks, String address) {
        Ip ip = Objects.requireNonNull(Ip.lenient(address));
        return blocks.contains(address)
                || blocks.stream().map(Cidr::lenient).anyMatch(block -> block != null && block.contains(ip));
    }
}
