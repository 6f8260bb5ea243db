package io.davit.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.state.NetworkState;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class DnsServerTest {

    private final NetworkState networkState = new NetworkState();
    private DnsServer server;

    @BeforeEach
    void startServer() throws IOException {
        networkState.put(new NamespaceBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .build());
        server = DnsServer.open(0, new DnsQueryHandler(new ClusterDnsZone(networkState)));
        server.setReadinessCheck(() -> true);
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    private void addService(String name, String ip) {
        networkState.put(new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withClusterIP(ip)
                .addNewPort()
                .withName("http")
                .withPort(80)
                .endPort()
                .endSpec()
                .build());
    }

    private Message query(String name, int type, boolean useTcp) throws IOException {
        SimpleResolver client = new SimpleResolver(server.address());
        client.setTimeout(Duration.ofSeconds(20));
        client.setTCP(useTcp);
        return client.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    }

    @Test
    void resolvesClusterNamesAndRefusesOthers() throws IOException {
        addService("web", "10.0.0.7");

        assertThat(query("web.shop.svc.cluster.local.", Type.A, false).getSection(Section.ANSWER))
                .extracting(Record::rdataToString)
                .containsExactly("10.0.0.7");
        assertThat(query("_http._tcp.web.shop.svc.cluster.local.", Type.SRV, true)
                        .getSection(Section.ANSWER))
                .extracting(Record::rdataToString)
                .containsExactly("0 100 80 web.shop.svc.cluster.local.");
        Message none = query("db.shop.svc.cluster.local.", Type.A, false);
        assertThat(none.getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(none.getSection(Section.AUTHORITY))
                .singleElement()
                .extracting(Record::getType)
                .isEqualTo(Type.SOA);
        assertThat(query("web.shop.svc.cluster.local.", Type.AAAA, false).getRcode())
                .isEqualTo(Rcode.NOERROR);
        assertThat(query("example.com.", Type.A, false).getRcode()).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void largeResponsesRequireTcp() throws IOException {
        addService("peers", "None");
        EndpointSliceBuilder slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("peers")
                .addToLabels("kubernetes.io/service-name", "peers")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withPort(80)
                .endPort();
        for (int i = 0; i < 200; i++) {
            slice.addNewEndpoint().withAddresses("10.1.0." + i).endEndpoint();
        }
        networkState.put(slice.build());

        assertThat(query("peers.shop.svc.cluster.local.", Type.A, false).getSection(Section.ANSWER))
                .hasSize(200);
    }

    @Test
    void returnsServfailUntilCachesSync() throws IOException {
        try (DnsServer early = DnsServer.open(0, new DnsQueryHandler(new ClusterDnsZone(networkState)))) {
            SimpleResolver client = new SimpleResolver(early.address());
            Message response = client.send(Message.newQuery(
                    Record.newRecord(Name.fromString("web.shop.svc.cluster.local."), Type.A, DClass.IN)));
            assertThat(response.getRcode()).isEqualTo(Rcode.SERVFAIL);
        }
    }

    @Test
    void keepsServingAfterMalformedQueries() throws IOException {
        addService("web", "10.0.0.7");
        try (DatagramSocket client = new DatagramSocket()) {
            client.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, server.address()));
            client.send(new DatagramPacket(new byte[0], 0, server.address()));
        }

        assertThat(query("web.shop.svc.cluster.local.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NOERROR);
    }

    @Test
    void rejectsAPortInUse() {
        assertThatThrownBy(() -> DnsServer.open(
                        server.address().getPort(), new DnsQueryHandler(new ClusterDnsZone(networkState))))
                .isInstanceOf(BindException.class);
    }
}
