package io.davit.network.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.NetworkFixture;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeProxyRulesTest {

    private static final Key DB_SERVICE_KEY = new Key("shop", "db");
    private static final Viewpoint NODE1_VIEWPOINT = new Viewpoint("node1", "");

    private static NodeProxyRules nodeRulesFor(String spec, String... pods) {
        NetworkFixture networkFixture =
                new NetworkFixture().addLines(String.join("\n", pods)).addYaml("""
                apiVersion: v1
                kind: Service
                metadata: {namespace: shop, name: db}
                spec: {clusterIP: 10.0.0.7, selector: {app: db}, %s}
                """.formatted(spec));
        return new NodeProxyRules(networkFixture.toNetworkState(), NODE1_VIEWPOINT);
    }

    private static final String POD_ON_NODE1 = "pod shop/a app=db 10.1.0.1 node1 pg:5432";
    private static final String POD_ON_NODE2 = "pod shop/b app=db 10.1.0.2 node2 pg:5432";

    @Test
    void hashesChainNamesLikeKubeProxy() {
        assertThat(RuleFormat.base32HashPrefix("default/kubernetes:https" + "tcp", 16))
                .isEqualTo("NPX46M4PTMTKRN6Y");
        assertThat(RuleFormat.base32HashPrefix("ns1/svc1/tcp/p80", 8)).isEqualTo("ULMVA6XW");
    }

    @Test
    void iptablesBalancesAmongEndpoints() {
        assertThat(nodeRulesFor("ports: [{name: pg, port: 5432}]", POD_ON_NODE1, POD_ON_NODE2)
                        .render(DB_SERVICE_KEY, RuleFormat.IPTABLES))
                .isEqualTo("""
                        *nat
                        -A KUBE-SERVICES -d 10.0.0.7/32 -p tcp -m comment --comment "shop/db:pg cluster IP" -m tcp --dport 5432 -j KUBE-SVC-$S
                        -A KUBE-SVC-$S ! -s CLUSTER-CIDR -d 10.0.0.7/32 -p tcp -m comment --comment "shop/db:pg cluster IP" -m tcp --dport 5432 -j KUBE-MARK-MASQ
                        -A KUBE-SVC-$S -m comment --comment "shop/db:pg -> 10.1.0.1:5432" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-$A
                        -A KUBE-SVC-$S -m comment --comment "shop/db:pg -> 10.1.0.2:5432" -j KUBE-SEP-$B
                        -A KUBE-SEP-$A -s 10.1.0.1/32 -m comment --comment "shop/db:pg" -j KUBE-MARK-MASQ
                        -A KUBE-SEP-$A -p tcp -m comment --comment "shop/db:pg" -m tcp -j DNAT --to-destination 10.1.0.1:5432
                        -A KUBE-SEP-$B -s 10.1.0.2/32 -m comment --comment "shop/db:pg" -j KUBE-MARK-MASQ
                        -A KUBE-SEP-$B -p tcp -m comment --comment "shop/db:pg" -m tcp -j DNAT --to-destination 10.1.0.2:5432
                        """.replace("$S", RuleFormat.base32HashPrefix("shop/db:pgtcp", 16))
                        .replace("$A", RuleFormat.base32HashPrefix("shop/db:pgtcp10.1.0.1:5432", 16))
                        .replace("$B", RuleFormat.base32HashPrefix("shop/db:pgtcp10.1.0.2:5432", 16)));
    }

    @Test
    void iptablesDropsExternalTrafficWithoutLocalEndpoints() {
        String text = nodeRulesFor(
                        "type: NodePort, externalTrafficPolicy: Local, ports: [{port: 5432, nodePort: 30432}]",
                        POD_ON_NODE2)
                .render(DB_SERVICE_KEY, RuleFormat.IPTABLES);

        assertThat(text)
                .contains(
                        "-A KUBE-EXTERNAL-SERVICES -p tcp -m comment --comment \"shop/db has no local endpoints\""
                                + " -m addrtype --dst-type LOCAL -m tcp --dport 30432 -j DROP",
                        "--comment \"pod traffic for shop/db external destinations\" -j KUBE-SVC-")
                .doesNotContain("KUBE-SVL-");
    }

    @Test
    void everyModeRejectsConnectionsWithoutEndpoints() {
        NodeProxyRules rules = nodeRulesFor("ports: [{port: 5432}]");

        assertThat(rules.render(DB_SERVICE_KEY, RuleFormat.IPTABLES)).isEqualTo("""
                *filter
                -A KUBE-SERVICES -d 10.0.0.7/32 -p tcp -m comment --comment "shop/db has no endpoints" -m tcp --dport 5432 -j REJECT --reject-with icmp-port-unreachable
                """);
        assertThat(rules.render(DB_SERVICE_KEY, RuleFormat.NFTABLES)).isEqualTo("""
                table ip kube-proxy {
                	map no-endpoint-services {
                		elements = { 10.0.0.7 . tcp . 5432 comment "shop/db" : goto reject-chain }
                	}
                }
                """);
        assertThat(rules.render(DB_SERVICE_KEY, RuleFormat.IPVS)).isEqualTo("""
                TCP  10.0.0.7:5432 rr
                KUBE-CLUSTER-IP 10.0.0.7,tcp:5432
                """);
    }

    @Test
    void nftablesImplementsSessionAffinity() {
        String id = RuleFormat.base32HashPrefix("shop/db/tcp/pg", 8) + "-shop/db/tcp/pg";
        String endpoint =
                RuleFormat.base32HashPrefix("shop/db/tcp/pg__10.1.0.1/5432", 8) + "-shop/db/tcp/pg__10.1.0.1/5432";

        assertThat(nodeRulesFor("sessionAffinity: ClientIP, ports: [{name: pg, port: 5432}]", POD_ON_NODE1)
                        .render(DB_SERVICE_KEY, RuleFormat.NFTABLES))
                .isEqualTo("""
                        table ip kube-proxy {
                        	map service-ips {
                        		elements = { 10.0.0.7 . tcp . 5432 : goto service-$ID }
                        	}
                        	chain service-$ID {
                        		ip daddr 10.0.0.7 tcp dport 5432 ip saddr != CLUSTER-CIDR jump mark-for-masquerade
                        		ip saddr @affinity-$EP goto endpoint-$EP
                        		numgen random mod 1 vmap { 0 : goto endpoint-$EP }
                        	}
                        	chain endpoint-$EP {
                        		ip saddr 10.1.0.1 jump mark-for-masquerade
                        		update @affinity-$EP { ip saddr }
                        		meta l4proto tcp dnat to 10.1.0.1:5432
                        	}
                        }
                        """.replace("$ID", id).replace("$EP", endpoint));
    }

    @Test
    void ipvsHasAVirtualServerForEachAddress() {
        assertThat(nodeRulesFor(
                                "type: NodePort, externalIPs: [198.51.100.1], sessionAffinity: ClientIP,"
                                        + " ports: [{port: 5432, nodePort: 30432}]",
                                POD_ON_NODE1)
                        .render(DB_SERVICE_KEY, RuleFormat.IPVS))
                .contains(
                        "TCP  10.0.0.7:5432 rr persistent 10800\n  -> 10.1.0.1:5432                Masq    1      0          0\n",
                        "TCP  198.51.100.1:5432 rr persistent 10800\n",
                        "TCP  NODE-IP:30432 rr persistent 10800\n",
                        "KUBE-NODE-PORT-TCP 30432\n",
                        "KUBE-LOOP-BACK 10.1.0.1,tcp:5432,10.1.0.1\n");
    }

    @Test
    void rendersRulesForBothIpFamiliesOfDualStackService() {
        assertThat(nodeRulesFor(
                                "ipFamilies: [IPv4, IPv6], clusterIPs: [10.0.0.7, \"fd00::7\"], ports: [{port: 5432}]",
                                POD_ON_NODE1)
                        .render(DB_SERVICE_KEY, RuleFormat.NFTABLES))
                .contains("table ip kube-proxy", "table ip6 kube-proxy", "fd00::7 . tcp . 5432 comment");
    }

    /* 10,000 Services with 50,000 endpoints. */
    @Test
    void recomputesRulesOnlyForChangedService() {
        NetworkState network = new NetworkState();
        List<Key> services = IntStream.range(0, 10_000)
                .mapToObj(i -> new Key("shop", "s" + i))
                .toList();
        for (Key key : services) {
            network.put(new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace(key.namespace())
                    .withName(key.name())
                    .endMetadata()
                    .withNewSpec()
                    .withClusterIP("10.0.0.7")
                    .addNewPort()
                    .withPort(80)
                    .endPort()
                    .endSpec()
                    .build());
            network.put(endpointSlice(key, 5));
        }
        NodeProxyRules rules = new NodeProxyRules(network, NODE1_VIEWPOINT);
        List<List<PortRules>> before = services.stream().map(rules::forService).toList();

        network.put(endpointSlice(services.get(7), 4));

        for (int i = 0; i < services.size(); i++) {
            List<PortRules> now = rules.forService(services.get(i));
            if (i == 7) {
                assertThat(now.getFirst().usableEndpoints().clusterEndpoints()).hasSize(4);
            } else {
                assertThat(now).isSameAs(before.get(i));
            }
        }
    }

    private static EndpointSlice endpointSlice(Key service, int endpoints) {
        EndpointSliceBuilder slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(service.namespace())
                .withName(service.name())
                .addToLabels("kubernetes.io/service-name", service.name())
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withPort(80)
                .endPort();
        for (int i = 0; i < endpoints; i++) {
            slice.addNewEndpoint().withAddresses("10.1.0." + i).endEndpoint();
        }
        return slice.build();
    }
}
