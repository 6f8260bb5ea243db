package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.await.Await;
import io.davit.dns.ClusterDns;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class DnsFlagTest {

    @TempDir
    Path temp;

    @Test
    void resolvesServiceNameToClusterIp() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(temp.resolve("store"))) {
            store.compareAndSet("/registry/services/shop/db", 0, """
                    {"apiVersion":"v1","kind":"Service","metadata":{"name":"db","namespace":"shop","uid":"1"},\
                    "spec":{"clusterIP":"10.0.0.7","clusterIPs":["10.0.0.7"],"ports":[{"port":5432}]}}""".getBytes(StandardCharsets.UTF_8));
        }
        try (ClusterDns dns = ClusterDns.open(0);
                RunningServer runningServer = RunningServer.launch(new RunningServer.StartupConfig(
                        temp,
                        false,
                        0,
                        null,
                        CompactionSchedule.DEFAULT_KEEP,
                        List.of(dns),
                        null,
                        false,
                        ServerAddresses.LOOPBACK,
                        UnaryOperator.identity(),
                        null))) {
            assertThat(runningServer.address()).isNotNull();
            assertThat(awaitDnsResponse(dns).getSection(Section.ANSWER))
                    .extracting(Record::rdataToString)
                    .containsExactly("10.0.0.7");
        }
    }

    /** Asks until the server knows the cluster. */
    private static Message awaitDnsResponse(ClusterDns dns) throws IOException, InterruptedException {
        SimpleResolver client = new SimpleResolver(dns.address());
        client.setTimeout(Duration.ofSeconds(20));
        Message query =
                Message.newQuery(Record.newRecord(Name.fromString("db.shop.svc.cluster.local."), Type.A, DClass.IN));
        return Await.atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> client.send(query), response -> response.getRcode() != Rcode.SERVFAIL);
    }
}
