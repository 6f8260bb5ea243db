package io.davit.repository.restic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.ClientTls;
import io.davit.pki.Pem;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunWriter;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResticServerTest {

    private final SampleLocation location = new SampleLocation();
    private final ResticServer server = new ResticServer(InetAddress.getLoopbackAddress(), 0, Clock.systemUTC());

    @Test
    void aDataMoverReadsOnlyItsOwnBackupAndChangesNothing() throws Exception {
        Run first = location.backUp("first", "old");
        location.backUp("second", "new");
        try (RunWriter run = location.begin("third");
                VolumeReader volume = location.read(first);
                ResticSession restore = server.open(volume.view());
                ResticSession backup = server.open(
                        run.beginVolume(SampleLocation.VOLUME).orElseThrow().view())) {
            ResticSession other =
                    server.open(run.beginVolume("mail/data").orElseThrow().view());
            Map<String, byte[]> before = Map.copyOf(location.store.files);

            assertThat(status(restore, "GET", pack("old"))).isEqualTo(200);
            assertThat(status(restore, "GET", pack("new"))).isEqualTo(404);
            assertThat(status(restore, "POST", pack("new"))).isEqualTo(403);
            assertThat(status(other, "GET", pack("new"))).isEqualTo(404);
            assertThat(status(other, "GET", "../../keys/1")).isEqualTo(404);
            other.close();
            assertThat(status(other, "GET", "config")).isEqualTo(401);
            assertThat(status(backup, "POST", "locks/" + "0".repeat(64))).isEqualTo(200);
            assertThat(status(backup, "DELETE", pack("new"))).isEqualTo(403);
            assertThat(status(backup, "POST", "config")).isEqualTo(403);
            assertThat(status(backup, "POST", pack("new"))).isEqualTo(403);

            assertThatThrownBy(backup::throwIfFailed).hasMessageContaining("does not match its hash");
            assertThat(Map.copyOf(location.store.files)).isEqualTo(before);
            assertThat(backup.environment()).doesNotContainValue(location.repository.resticPassword());
        }
    }

    @Test
    void anOutageOfTheLocationIsRetriedAndADenialEndsTheSession() throws Exception {
        try (VolumeReader volume = location.read(location.backUp("first", "file"));
                ResticSession session = server.open(volume.view())) {
            location.failure = new RepositoryException(Reason.Unavailable, "restarting");
            assertThat(status(session, "GET", pack("file"))).isEqualTo(503);
            session.throwIfFailed();

            location.failure = new RepositoryException(Reason.Denied, "expired");
            assertThat(status(session, "GET", pack("file"))).isEqualTo(403);
            assertThatThrownBy(session::throwIfFailed).hasMessage("expired");
        }
    }

    private String pack(String file) {
        return "data/" + ResticRepository.parseId(location.packOf(file));
    }

    private static int status(ResticSession session, String method, String path) throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(
                        ClientTls.trusting(Pem.certificates(session.caBundle().getBytes(UTF_8)), null))
                .build()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(session.url() + path))
                                    .header("Authorization", session.authorization())
                                    .method(method, HttpRequest.BodyPublishers.noBody())
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
