package io.davit.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.await.Await;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NeedsEtcd
@Timeout(180)
class WatchWithoutLeaderTest {

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void closesAndRejectsWatchesWhileEtcdHasNoLeader(HttpClient.Version version, @TempDir Path temp) throws Exception {
        List<LocalEtcd> members = LocalEtcd.startCluster(2, temp);
        Keyring keyring = Keyring.inMemory(HostNames.ofThisMachine(), Clock.systemUTC());
        try (LocalEtcd connectedMember = members.getFirst();
                LocalEtcd other = members.getLast();
                EtcdStore store = EtcdStore.open(EtcdOptions.at(connectedMember.url()));
                HttpClient client = HttpClient.newBuilder()
                        .version(version)
                        .sslContext(ClientTls.trusting(List.of(keyring.authority()), keyring.administrator()))
                        .build();
                DavitServer server = DavitServer.start(DavitServerOptions.of(store, keyring))) {
            HttpRequest watch = HttpRequest.newBuilder(
                            server.url().resolve("/api/v1/namespaces?watch=1&resourceVersion=0"))
                    .build();
            for (int outage = 0; outage < 2; outage++) {
                HttpResponse<Stream<String>> open = client.send(watch, HttpResponse.BodyHandlers.ofLines());
                assertThat(open.statusCode()).isEqualTo(200);

                other.kill();

                assertThat(open.body()).hasSize(4).allMatch(event -> event.contains("ADDED"));
                HttpResponse<String> rejected = client.send(watch, HttpResponse.BodyHandlers.ofString());
                assertThat(rejected.statusCode()).isEqualTo(503);
                assertThat(rejected.headers().firstValue("Retry-After")).isPresent();
                assertThat(client.send(watch, HttpResponse.BodyHandlers.ofString())
                                .sslSession()
                                .orElseThrow()
                                .getId())
                        .as("the session of the next connection")
                        .isNotEqualTo(rejected.sslSession().orElseThrow().getId());

                other.start();
                Await.atMost(Duration.ofMinutes(1)).until(() -> !store.isDisconnected());
            }
        }
    }
}
