package io.davit.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.state.NetworkState;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class NodeDnsServerTest {

    @Test
    void forwardsExternalNamesAndCnameTargets() throws IOException {
        NetworkState network = new NetworkState();
        network.put(new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("db")
                .endMetadata()
                .withNewSpec()
                .withType("ExternalName")
                .withExternalName("db.example")
                .endSpec()
                .build());
        InetSocketAddress ephemeralAddress = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (DatagramSocket upstream = new DatagramSocket(ephemeralAddress);
                NodeDnsServer dns = NodeDnsServer.open(
                        ephemeralAddress, network, List.of((InetSocketAddress) upstream.getLocalSocketAddress()))) {
            Thread.ofVirtual().start(() -> serveFakeUpstream(upstream));

            assertThat(query(dns, "www.example.")).containsExactly("192.0.2.7");
            assertThat(query(dns, "db.shop.svc.cluster.local.")).containsExactly("db.example.", "192.0.2.7");
            assertThat(query(dns, "absent.shop.svc.cluster.local.")).isEmpty();
        }
    }

    private static List<String> query(NodeDnsServer dns, String name) throws IOException {
        Message query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
        return new SimpleResolver(dns.address())
                .send(query).getSection(Section.ANSWER).stream()
                        .map(Record::rdataToString)
                        .toList();
    }

    private static void serveFakeUpstream(DatagramSocket socket) {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                Message message = new Message(packet.getData());
                message.getHeader().setFlag(Flags.QR);
                message.addRecord(
                        new ARecord(message.getQuestion().getName(), DClass.IN, 60, InetAddress.ofLiteral("192.0.2.7")),
                        Section.ANSWER);
                packet.setData(message.toWire());
                socket.send(packet);
            }
        } catch (IOException closed) {
            // the test is over
        }
    }
}
