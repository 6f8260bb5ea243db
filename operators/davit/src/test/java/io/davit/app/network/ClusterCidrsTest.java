package io.davit.app.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.name.Cidr;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCidrsTest {

    private static final ClusterCidrs DEFAULT_RANGES =
            new ClusterCidrs(Cidr.of("10.0.0.0/16"), Cidr.of("10.244.0.0/16"));

    @ParameterizedTest
    @CsvSource({
        "192.168.1.5/24, 10.0.0.0/16",
        "10.0.0.5/24, 10.96.0.0/16",
        "10.0.200.5/32, 10.96.0.0/16",
        "10.1.2.3/8, 172.30.0.0/16"
    })
    void defaultServiceCidrAvoidsHostNetworks(String network, String expected) {
        assertThat(ClusterCidrs.resolve(Optional.empty(), Optional.empty(), StoredCidrs.NONE, subnet(network))
                        .services())
                .hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.5/24, --service-cluster-ip-range",
        "10.244.7.5/24, --cluster-cidr",
        "10.240.0.5/12, --cluster-cidr"
    })
    void rejectsOverlapButOnlyWarnsOnceRealNodesExist(String network, String flag) {
        StoredCidrs simulated = new StoredCidrs(Optional.of(DEFAULT_RANGES.services()), Optional.empty(), false);
        StoredCidrs real = new StoredCidrs(Optional.of(DEFAULT_RANGES.services()), Optional.empty(), true);

        assertThatThrownBy(() -> DEFAULT_RANGES.checkOverlaps(StoredCidrs.NONE, subnet(network)))
                .hasMessageContainingAll(network, flag);
        assertThatThrownBy(() -> DEFAULT_RANGES.checkOverlaps(simulated, subnet(network)))
                .hasMessageContaining(flag);
        assertThat(ClusterCidrs.resolve(Optional.empty(), Optional.empty(), real, subnet(network)))
                .isEqualTo(DEFAULT_RANGES);
        assertThat(DEFAULT_RANGES.checkOverlaps(real, subnet(network)))
                .singleElement()
                .asString()
                .contains(flag);
    }

    @Test
    void parsesGatewaysAndRoutesAndIgnoresPodRoutes() {
        List<HostNetwork> routes = HostNetwork.parseRoutes("""
                Iface Destination Gateway Flags RefCnt Use Metric Mask
                eth0 00000000 0101A8C0 0003 0 0 0 00000000
                tun0 00000000 00000000 0001 0 0 0 00000080
                tun0 0005000A 00000000 0001 0 0 0 00FFFFFF
                cni0 0000F40A 00000000 0001 0 0 0 00FFFFFF
                eth0 0001F40A 0701A8C0 0003 0 0 0 00FFFFFF
                """);

        assertThat(routes)
                .extracting(HostNetwork::description)
                .containsExactly("gateway 192.168.1.1", "route to 10.0.5.0/24", "route to 10.244.1.0/24");
        assertThat(DEFAULT_RANGES.checkOverlaps(StoredCidrs.NONE, routes))
                .singleElement()
                .asString()
                .contains("route to 10.0.5.0/24");
    }

    @Test
    void warnsAboutADnsServerInTheServiceRange() {
        List<HostNetwork> servers = HostNetwork.parseDnsServers(
                "# nameserver 10.0.0.3\nnameserver\t10.0.0.2\nnameserver ::1\nnameserver\n");

        assertThat(DEFAULT_RANGES.checkOverlaps(StoredCidrs.NONE, servers))
                .singleElement()
                .asString()
                .contains("DNS server 10.0.0.2");
    }

    private static List<HostNetwork> subnet(String network) {
        return List.of(new HostNetwork(Cidr.of(network), network, true));
    }
}
