package io.davit.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PodLinksTest {

    private static final String ROUTES = """
            [{"dst": "default", "dev": "eth0"}, {"dst": "192.168.1.0/24", "dev": "eth0"},
             {"dst": "10.88.0.0/16", "dev": "cni0"}, {"dst": "10.88.0.9", "dev": "veth9"},
             {"dst": "10.89.0.0/16", "dev": "cni1"}]""";
    private static final String LINKS = """
            [{"ifname": "eth0"},
             {"ifname": "veth9", "linkinfo": {"info_kind": "veth"}, "addr_info": [{"family": "inet6", "scope": "link"}]},
             {"ifname": "cni0", "linkinfo": {"info_kind": "bridge", "info_data": {"nf_call_iptables": 0}}},
             {"ifname": "cni1", "linkinfo": {"info_kind": "bridge", "info_data": {"nf_call_iptables": 1}},
              "addr_info": [{"family": "inet6", "scope": "global"}]}]""";

    private final PodLinks links = PodLinks.parse(ROUTES, LINKS, true);

    @Test
    void routedVethNeedsNothing() {
        assertThat(links.findUnfilteredBridge("10.88.0.9")).isEmpty();
        assertThat(links.findBypass("10.88.0.9")).isEmpty();
    }

    @Test
    void bridgeMustPassItsPacketsToTheFilter() {
        assertThat(links.findUnfilteredBridge("10.88.0.2")).contains("cni0");
        assertThat(links.findBypass("10.88.0.2")).isEmpty();
        assertThat(links.findUnfilteredBridge("10.89.0.2")).isEmpty();
    }

    @Test
    void reportsWhatCannotBeFiltered() {
        assertThat(PodLinks.parse(ROUTES, LINKS, false).findBypass("10.88.0.2").orElseThrow())
                .contains("br_netfilter");
        assertThat(links.findBypass("10.89.0.2").orElseThrow()).contains("IPv6");
        assertThat(links.findBypass("192.168.1.7").orElseThrow()).contains("veth pair or a bridge");
        assertThat(links.findBypass("172.16.0.2").orElseThrow()).contains("veth pair or a bridge");
    }
}
