package io.davit.network.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.NetworkFixture;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkPolicyAdditivityTest {

    private static final List<String> NAMESPACES = List.of("a", "b", "c");
    private static final List<String> LABEL_VALUES = List.of("x", "y", "z");

    private Random random = new Random(0);

    /* The policies name their types: without, a first egress rule would also isolate its pods for egress. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void addingARuleNeverBlocksAConnection(long seed) {
        random = new Random(seed);
        NetworkState network = randomCluster();
        List<NetworkPolicy> policies = new ArrayList<>();
        IntStream.range(0, 6).mapToObj(this::randomPolicy).forEach(policies::add);
        policies.forEach(network::put);
        Set<String> open = allowedConnections(network);

        for (int step = 0; step < 15; step++) {
            int selected = random.nextInt(policies.size());
            NetworkPolicy extendedPolicy = withRandomRule(policies.get(selected));
            policies.set(selected, extendedPolicy);
            network.put(extendedPolicy);
            Set<String> now = allowedConnections(network);

            assertThat(now)
                    .as("seed %d, step %d, %s", seed, step, extendedPolicy.getSpec())
                    .containsAll(open);
            open = now;
        }
    }

    private NetworkState randomCluster() {
        NetworkFixture networkFixture = new NetworkFixture();
        for (String namespace : NAMESPACES) {
            networkFixture.addLines("namespace %s n=%s".formatted(namespace, randomElement(LABEL_VALUES)));
            for (int i = 0; i < 3; i++) {
                networkFixture.addLines("pod %s/p%d l=%s 10.%d.0.%d node%d http:%d"
                        .formatted(
                                namespace,
                                i,
                                randomElement(LABEL_VALUES),
                                NAMESPACES.indexOf(namespace),
                                i,
                                i % 2,
                                80 + i % 2));
            }
        }
        return networkFixture.toNetworkState();
    }

    private NetworkPolicy randomPolicy(int index) {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(randomElement(NAMESPACES))
                .withName("p" + index)
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .addToMatchLabels(random.nextBoolean() ? Map.of() : Map.of("l", randomElement(LABEL_VALUES)))
                .endPodSelector()
                .withPolicyTypes(
                        random.nextInt(3) == 0
                                ? List.of("Ingress", "Egress")
                                : List.of(randomElement(List.of("Ingress", "Egress"))))
                .endSpec()
                .build();
    }

    private NetworkPolicy withRandomRule(NetworkPolicy policy) {
        List<NetworkPolicyPeer> peers = IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> randomPeer())
                .toList();
        List<NetworkPolicyPort> ports = IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> randomPort())
                .toList();
        return random.nextBoolean()
                ? new NetworkPolicyBuilder(policy)
                        .editSpec()
                        .addNewIngress()
                        .withFrom(peers)
                        .withPorts(ports)
                        .endIngress()
                        .endSpec()
                        .build()
                : new NetworkPolicyBuilder(policy)
                        .editSpec()
                        .addNewEgress()
                        .withTo(peers)
                        .withPorts(ports)
                        .endEgress()
                        .endSpec()
                        .build();
    }

    private NetworkPolicyPeer randomPeer() {
        return switch (random.nextInt(4)) {
            case 0 ->
                new NetworkPolicyPeerBuilder()
                        .withNewPodSelector()
                        .addToMatchLabels("l", randomElement(LABEL_VALUES))
                        .endPodSelector()
                        .build();
            case 1 ->
                new NetworkPolicyPeerBuilder()
                        .withNewNamespaceSelector()
                        .addToMatchLabels("n", randomElement(LABEL_VALUES))
                        .endNamespaceSelector()
                        .build();
            case 2 ->
                new NetworkPolicyPeerBuilder()
                        .withNewNamespaceSelector()
                        .endNamespaceSelector()
                        .withNewPodSelector()
                        .addToMatchLabels("l", randomElement(LABEL_VALUES))
                        .endPodSelector()
                        .build();
            default ->
                new NetworkPolicyPeerBuilder()
                        .withNewIpBlock()
                        .withCidr("10.%d.0.0/16".formatted(random.nextInt(3)))
                        .withExcept("10.%d.0.%d/32".formatted(random.nextInt(3), random.nextInt(4)))
                        .endIpBlock()
                        .build();
        };
    }

    private NetworkPolicyPort randomPort() {
        return random.nextInt(4) == 0
                ? new NetworkPolicyPortBuilder().withNewPort("http").build()
                : new NetworkPolicyPortBuilder()
                        .withNewPort(80)
                        .withEndPort(80 + random.nextInt(2))
                        .build();
    }

    private static Set<String> allowedConnections(NetworkState network) {
        NetworkPolicyEvaluator evaluator = new NetworkPolicyEvaluator(network);
        List<Pod> pods = NAMESPACES.stream()
                .flatMap(namespace -> network.podsIn(namespace).stream())
                .toList();
        Set<String> open = new TreeSet<>();
        for (Pod from : pods) {
            for (Pod to : pods) {
                for (int number = 80; number < 82; number++) {
                    DestinationPort port = DestinationPort.of(number, "TCP", to);
                    if (evaluator
                                    .evaluateEgress(Peer.of(from), Peer.of(to), port)
                                    .isAllowed()
                            && evaluator
                                    .evaluateIngress(Peer.of(from), Peer.of(to), port)
                                    .isAllowed()) {
                        open.add(Key.of(from) + " > " + Key.of(to) + ":" + number);
                    }
                }
            }
        }
        return open;
    }

    private String randomElement(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }
}
