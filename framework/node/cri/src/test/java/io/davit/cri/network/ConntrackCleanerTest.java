package io.davit.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.network.ConntrackCleaner.Flow;
import io.davit.cri.network.ConntrackCleaner.Target;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConntrackCleanerTest {

    @Test
    void findsOnlyStaleServiceFlows() {
        String table = """
                udp      17 29 src=10.244.0.9 dst=10.0.0.5 sport=4001 dport=53 src=10.244.0.3 dst=10.244.0.9 sport=5353 dport=4001 [ASSURED] use=1
                udp      17 29 src=10.244.0.9 dst=10.0.0.5 sport=4002 dport=53 [UNREPLIED] src=10.244.0.2 dst=10.244.0.9 sport=5353 dport=4002 use=1
                udp      17 29 src=192.0.2.7 dst=192.0.2.1 sport=4003 dport=30053 [UNREPLIED] src=192.0.2.1 dst=192.0.2.7 sport=30053 dport=4003 use=1
                udp      17 29 src=192.0.2.1 dst=192.0.2.7 sport=4004 dport=30053 src=192.0.2.7 dst=192.0.2.1 sport=30053 dport=4004 use=1
                udp      17 29 src=192.0.2.1 dst=192.0.2.7 sport=4005 dport=53 src=192.0.2.7 dst=192.0.2.1 sport=53 dport=4005 use=1
                conntrack v1.4.7 (conntrack-tools): 5 flow entries have been shown.
                """;
        Target service = new Target("10.0.0.5", 53);
        Target nodePort = new Target("192.0.2.1", 30053);
        Set<Target> endpoints = Set.of(new Target("10.244.0.3", 5353));

        assertThat(ConntrackCleaner.findStaleFlows(
                        table,
                        Map.of(service, endpoints, new Target(ConntrackCleaner.ANY_NODE_ADDRESS, 30053), endpoints),
                        "192.0.2.1"::equals))
                .containsExactly(new Flow(service, new Target("10.244.0.2", 5353)), new Flow(nodePort, nodePort));
    }
}
