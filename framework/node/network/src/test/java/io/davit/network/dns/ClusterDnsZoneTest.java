package io.davit.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.NetworkFixture;
import io.davit.network.dns.DnsResponse.Outcome;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDnsZoneTest {

    private static final String SHOP_DOMAIN = "shop.svc.cluster.local.";

    private final ClusterDnsZone dnsZone =
            new ClusterDnsZone(new NetworkFixture().addLines("""
                    namespace shop
                    namespace kube-system
                    pod shop/web-0 app=web 10.1.0.1 node1 http:8080
                    pod shop/web-1 app=web 10.1.0.2 node1 http:8080
                    service kube-system/kube-dns a=b 10.0.0.10 dns:53/UDP>53
                    service shop/web app=web 10.0.1.1 http:80/TCP>http admin:81/TCP>8080
                    service shop/empty app=none None http:80/TCP>http
                    """).addYaml("""
                    {apiVersion: v1, kind: Service, metadata: {namespace: shop, name: peers},
                     spec: {clusterIP: None, selector: {app: web}, ports: [{name: http, port: 80, targetPort: http}]}}
                    ---
                    {apiVersion: v1, kind: Service, metadata: {namespace: shop, name: mail}, spec: {type: ExternalName, externalName: mail.example.com}}
                    ---
                    {apiVersion: v1, kind: Service, metadata: {namespace: shop, name: alias}, spec: {type: ExternalName, externalName: web.shop.svc.cluster.local}}
                    ---
                    {apiVersion: v1, kind: Service, metadata: {namespace: shop, name: both},
                     spec: {clusterIP: 10.0.1.2, clusterIPs: [10.0.1.2, "fd00::2"], selector: {app: none}, ports: [{port: 80}]}}
                    """).toNetworkState());

    @ParameterizedTest
    @CsvSource({
        "web, A, 10.0.1.1",
        "WEB, A, 10.0.1.1",
        "peers, A, 10.1.0.1 10.1.0.2",
        "10-1-0-2.peers, A, 10.1.0.2",
        "both, A, 10.0.1.2",
        "both, AAAA, fd00::2",
        "_http._tcp.web, A, 10.0.1.1"
    })
    void resolvesServiceAddresses(String name, RecordType type, String addresses) {
        assertThat(dnsZone.resolve(name + "." + SHOP_DOMAIN, type).records())
                .extracting(each -> ((DnsRecord.Address) each).address())
                .containsExactlyInAnyOrder(addresses.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "nothing.shop.svc.cluster.local, UNKNOWN",
        "empty.shop.svc.cluster.local, UNKNOWN",
        "web.nowhere.svc.cluster.local, UNKNOWN",
        "_https._tcp.web.shop.svc.cluster.local, UNKNOWN",
        "a.b.c.web.shop.svc.cluster.local, UNKNOWN",
        "shop.svc.cluster.local, KNOWN",
        "svc.cluster.local, KNOWN",
        "mail.shop.svc.cluster.local, KNOWN",
        "1-2-3-4.nowhere.pod.cluster.local, UNKNOWN",
        "web.pod.cluster.local, UNKNOWN",
        "example.com, OUT_OF_ZONE",
        "notcluster.local, OUT_OF_ZONE"
    })
    void returnsNxdomainOnlyForUnknownNames(String name, Outcome outcome) {
        assertThat(dnsZone.resolve(name, RecordType.A).outcome()).isEqualTo(outcome);
    }

    @Test
    void resolvesSrvRecords() {
        DnsResponse response = dnsZone.resolve("_http._tcp.web." + SHOP_DOMAIN, RecordType.SRV);
        assertThat(response.records())
                .containsExactly(new DnsRecord.Srv("_http._tcp.web." + SHOP_DOMAIN, 100, 80, "web." + SHOP_DOMAIN));
        assertThat(response.additionalRecords())
                .containsExactly(new DnsRecord.Address("web." + SHOP_DOMAIN, "10.0.1.1"));

        assertThat(dnsZone.resolve("_http._tcp.peers." + SHOP_DOMAIN, RecordType.SRV)
                        .records())
                .containsExactlyInAnyOrder(
                        new DnsRecord.Srv("_http._tcp.peers." + SHOP_DOMAIN, 50, 8080, "10-1-0-1.peers." + SHOP_DOMAIN),
                        new DnsRecord.Srv(
                                "_http._tcp.peers." + SHOP_DOMAIN, 50, 8080, "10-1-0-2.peers." + SHOP_DOMAIN));
    }

    @Test
    void followsCnamesWithinTheCluster() {
        assertThat(dnsZone.resolve("mail." + SHOP_DOMAIN, RecordType.A).records())
                .containsExactly(new DnsRecord.Cname("mail." + SHOP_DOMAIN, "mail.example.com."));
        assertThat(dnsZone.resolve("alias." + SHOP_DOMAIN, RecordType.A).records())
                .containsExactly(
                        new DnsRecord.Cname("alias." + SHOP_DOMAIN, "web." + SHOP_DOMAIN),
                        new DnsRecord.Address("web." + SHOP_DOMAIN, "10.0.1.1"));
    }

    @Test
    void resolvesPtrRecords() {
        assertThat(dnsZone.resolve("1.1.0.10.in-addr.arpa.", RecordType.PTR).records())
                .containsExactly(new DnsRecord.Ptr("1.1.0.10.in-addr.arpa.", "web." + SHOP_DOMAIN));
        assertThat(dnsZone.resolve("2.0.1.10.in-addr.arpa.", RecordType.PTR).records())
                .contains(new DnsRecord.Ptr("2.0.1.10.in-addr.arpa.", "10-1-0-2.peers." + SHOP_DOMAIN));
        String ipv6ReverseName = "2." + "0.".repeat(27) + "0.0.d.f.ip6.arpa.";
        assertThat(dnsZone.resolve(ipv6ReverseName, RecordType.PTR).records())
                .containsExactly(new DnsRecord.Ptr(ipv6ReverseName, "both." + SHOP_DOMAIN));
        assertThat(dnsZone.resolve("9.9.9.9.in-addr.arpa.", RecordType.PTR).outcome())
                .isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void resolvesPodAndZoneRecords() {
        assertThat(dnsZone.resolve("10-9-8-7.shop.pod.cluster.local.", RecordType.A)
                        .records())
                .containsExactly(new DnsRecord.Address("10-9-8-7.shop.pod.cluster.local.", "10.9.8.7"));
        assertThat(dnsZone.resolve("dns-version.cluster.local.", RecordType.TXT).records())
                .containsExactly(new DnsRecord.Txt("dns-version.cluster.local.", "1.1.0"));
        assertThat(dnsZone.resolve("cluster.local.", RecordType.NS).records())
                .containsExactly(new DnsRecord.Ns("cluster.local.", "ns.dns.cluster.local."));
        assertThat(dnsZone.resolve("ns.dns.cluster.local.", RecordType.A).records())
                .containsExactly(new DnsRecord.Address("ns.dns.cluster.local.", "10.0.0.10"));
    }

    @Test
    void podsTrySearchDomainsFirstForShortNames() {
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .endMetadata()
                .withNewSpec()
                .endSpec();

        assertThat(PodResolverConfig.of(pod.build()).candidateNames("web"))
                .containsExactly("web.shop.svc.cluster.local.", "web.svc.cluster.local.", "web.cluster.local.", "web.");
        assertThat(PodResolverConfig.of(pod.build()).candidateNames("a.b.c.d.e.f"))
                .startsWith("a.b.c.d.e.f.");
        assertThat(PodResolverConfig.of(pod.build()).candidateNames("web.")).containsExactly("web.");
        assertThat(PodResolverConfig.of(pod.editSpec()
                                .withNewDnsConfig()
                                .withSearches("example.com")
                                .addNewOption("ndots", "1")
                                .endDnsConfig()
                                .endSpec()
                                .build())
                        .candidateNames("db.pay"))
                .startsWith("db.pay.")
                .endsWith("db.pay.example.com.");
    }
}
