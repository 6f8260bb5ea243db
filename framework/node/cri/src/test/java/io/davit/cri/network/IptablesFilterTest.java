package io.davit.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.policy.AllowedTraffic;
import io.davit.network.policy.Direction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IptablesFilterTest {

    private static final String IPTABLES_SAVE_OUTPUT = """
            *nat
            :OUTPUT ACCEPT [0:0]
            :KUBE-SERVICES - [0:0]
            :DAVIT-OUTPUT - [0:0]
            :DAVIT-SVC-GONE - [0:0]
            -A OUTPUT -j DAVIT-OUTPUT
            -A OUTPUT -j KUBE-SERVICES
            COMMIT
            """;

    private static Map<String, Map<String, List<String>>> buildChains(AllowedTraffic... allowed) {
        return IptablesChains.build(new PacketFilterState(
                "10.244.0.1",
                List.of("10.244.0.0/24"),
                List.of(),
                List.of(),
                List.of(),
                Map.of(Direction.INGRESS, Map.of("10.244.0.5", List.of(allowed)))));
    }

    @Test
    void addsMissingJumpsAndDeletesOnlyStaleDavitChains() {
        assertThat(IptablesFilter.buildRestoreScript(buildChains(), IPTABLES_SAVE_OUTPUT)
                        .lines())
                .contains("-I POSTROUTING -j DAVIT-POSTROUTING", "-X DAVIT-SVC-GONE")
                .containsOnlyOnce("-I OUTPUT -j DAVIT-OUTPUT") // in the table filter
                .noneMatch(line -> line.contains("KUBE"));
    }

    @Test
    void removesAllDavitChainsForEmptyState() {
        assertThat(IptablesFilter.buildRestoreScript(Map.of(), IPTABLES_SAVE_OUTPUT)
                        .lines())
                .containsExactly(
                        "*nat",
                        ":DAVIT-OUTPUT - [0:0]",
                        ":DAVIT-SVC-GONE - [0:0]",
                        "-D OUTPUT -j DAVIT-OUTPUT",
                        "-X DAVIT-OUTPUT",
                        "-X DAVIT-SVC-GONE",
                        "COMMIT");
    }

    @Test
    void laterRuleCanAllowAnAddressExcludedByIpBlock() {
        Map<String, List<String>> filter = buildChains(
                        new AllowedTraffic(Set.of("10.0.0.0/8"), Set.of("10.1.0.0/16"), "", 0, 65_535),
                        new AllowedTraffic(Set.of("10.1.0.7"), Set.of(), "TCP", 80, 80))
                .get("filter");

        assertThat(filter)
                .containsEntry(
                        "DAVIT-IN-af40005-0",
                        List.of(
                                "-s 10.244.0.5 -j RETURN",
                                "-s 10.1.0.0/16 -g DAVIT-IN-af40005-1",
                                "-s 10.0.0.0/8 -j RETURN",
                                "-g DAVIT-IN-af40005-1"))
                .containsEntry(
                        "DAVIT-IN-af40005-1", List.of("-s 10.1.0.7 -p tcp -m tcp --dport 80:80 -j RETURN", "-j DROP"));
    }

    @Test
    void egressPolicyCoversTheNodeExceptForDns() {
        PacketFilterState state = new PacketFilterState(
                "10.244.0.1",
                List.of("10.244.0.0/24"),
                List.of(),
                List.of(),
                List.of(),
                Map.of(Direction.EGRESS, Map.of("10.244.0.5", List.of())));

        assertThat(IptablesChains.build(state).getOrDefault("filter", Map.of()).get("DAVIT-INPUT"))
                .endsWith(
                        "-d 10.244.0.1 -p tcp -m tcp --dport 53 -j RETURN",
                        "-d 10.244.0.1 -p udp -m udp --dport 53 -j RETURN",
                        "-s 10.244.0.5 -j DAVIT-OUT-af40005-0");
    }
}
