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
    void restrictsSessionToItsBackupAndRejectsModifications() throws Exception {
        Run first = location.backUp("first", "old");
        location.backUp("second", "new");
        try (RunWriter run = location.beginRun("third");
                VolumeReader volume = location.openVolume(first);
                ResticSession restore = server.openSession(volume.openView());
                ResticSession backup = server.openSession(run.beginVolume(SampleLocation.VOLUME_NAME)
                        .orElseThrow()
                        .openView())) {
            ResticSession other = server.openSession(
                    run.beginVolume("mail/data").orElseThrow().openView());
            Map<String, byte[]> before = Map.copyOf(location.store.files);

            assertThat(sendAndGetStatus(restore, "GET", packPath("old"))).isEqualTo(200);
            assertThat(sendAndGetStatus(restore, "GET", packPath("new"))).isEqualTo(404);
            assertThat(sendAndGetStatus(restore, "POST", packPath("new"))).isEqualTo(403);
            assertThat(sendAndGetStatus(other, "GET", packPath("new"))).isEqualTo(404);
            assertThat(sendAndGetStatus(other, "GET", "../../keys/1")).isEqualTo(404);
            other.close();
            assertThat(sendAndGetStatus(other, "GET", "config")).isEqualTo(401);
            assertThat(sendAndGetStatus(backup, "POST", "locks/" + "0".repeat(64)))
                    .isEqualTo(200);
            assertThat(sendAndGetStatus(backup, "DELETE", packPath("new"))).isEqualTo(403);
            assertThat(sendAndGetStatus(backup, "POST", "config")).isEqualTo(403);
            assertThat(sendAndGetStatus(backup, "POST", packPath("new"))).isEqualTo(403);

            assertThatThrownBy(backup::throwIfFailed).hasMessageContaining("does not match its hash");
            assertThat(Map.copyOf(location.store.files)).isEqualTo(before);
            assertThat(backup.environment()).doesNotContainValue(location.repository.resticPassword());
        }
    }

    @Test
    void returns503WhenStoreUnavailableAndFailsSessionWhenDenied() throws Exception {
        try (VolumeReader volume = location.openVolume(location.backUp("first", "file"));
                ResticSession session = server.openSession(volume.openView())) {
            location.readFailure = new RepositoryException(Reason.Unavailable, "restarting");
            assertThat(sendAndGetStatus(session, "GET", packPath("file"))).isEqualTo(503);
            session.throwIfFailed();

            location.readFailure = new RepositoryException(Reason.Denied, "expired");
            assertThat(sendAndGetStatus(session, "GET", packPath("file"))).isEqualTo(403);
            assertThatThrownBy(session::throwIfFailed).hasMessage("expired");
        }
    }

    private String packPath(String file) {
        return "data/" + ResticRepository.parseId(location.packFileOf(file));
    }

    private static int sendAndGetStatus(ResticSession session, String method, String path) throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(
                        ClientTls.trusting(Pem.certificates(session.caBundle().getBytes(UTF_8)), null))
                .build()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(session.url() + path))
                                    .header("Authorization", session.authorizationHeader())
                                    .method(method, HttpRequest.BodyPublishers.noBody())
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
