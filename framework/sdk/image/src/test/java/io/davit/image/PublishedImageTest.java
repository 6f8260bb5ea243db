package io.davit.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.cloud.tools.jib.hash.Digests;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pulls an image whose index and manifest have the optional properties of the OCI specification, and unknown ones. */
class PublishedImageTest {

    private static final int TLS_HANDSHAKE = 22;

    private final Map<String, String> contentByReference = new HashMap<>();

    @ParameterizedTest
    @CsvSource({
        "oci.image.index.v1, oci.image.manifest.v1",
        "docker.distribution.manifest.list.v2, docker.distribution.manifest.v2"
    })
    void ignoresUnknownProperties(String indexType, String manifestType, @TempDir Path temp) throws IOException {
        String configuration = """
                {"os": "linux", "architecture": "arm64", "config": {"Env": ["A=b"], "future": 1},
                 "rootfs": {"type": "layers", "diff_ids": [], "future": 1}, "future": 1}
                """;
        String manifest = """
                {"schemaVersion": 2, "mediaType": "application/vnd.%s+json", "config": {%s}, "layers": [], "future": 1}
                """.formatted(manifestType, publish("oci.image.config.v1", configuration));
        contentByReference.put(
                "latest", """
                {"schemaVersion": 2, "mediaType": "application/vnd.%s+json", "future": 1, "manifests": [
                  {%s, "platform": {"os": "linux", "architecture": "arm64", "variant": "v8", "future": 1}},
                  {%s, "platform": {"os": "unknown", "architecture": "unknown"},
                   "annotations": {"vnd.docker.reference.type": "attestation-manifest"}}]}
                """.formatted(indexType, publish(manifestType, manifest), publish(manifestType, "{}")));

        try (ServerSocket registry = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                ImageBuilder builder = new ImageBuilder(temp)) {
            Thread.startVirtualThread(() -> serve(registry));

            SavedImage image = builder.pull("localhost:" + registry.getLocalPort() + "/base", Architecture.ARM64);

            assertThat(image.environment()).containsExactly("A=b");
        }
    }

    /** Returns the properties of the content's descriptor. */
    private String publish(String type, String content) throws IOException {
        byte[] bytes = content.getBytes(UTF_8);
        String digest =
                Digests.computeDigest(out -> out.write(bytes)).getDigest().toString();
        contentByReference.put(digest, content);
        return """
                "mediaType": "application/vnd.%s+json", "digest": "%s", "size": %d, "data": "%s",
                "artifactType": "application/vnd.oci.image.config.v1+json", "future": 1
                """.formatted(type, digest, bytes.length, Base64.getEncoder().encodeToString(bytes));
    }

    /** Jib tries TLS first. Registries respond to that in plain text, whereas the JDK's HTTP server would wait. */
    private void serve(ServerSocket registry) {
        while (!registry.isClosed()) {
            try (Socket client = registry.accept()) {
                BufferedReader request = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                String response = "HTTP/1.0 400 Bad Request\r\n\r\n";
                if (request.read() != TLS_HANDSHAKE) {
                    String path = request.lines()
                            .takeWhile(line -> !line.isEmpty())
                            .toList()
                            .getFirst()
                            .split(" ")[1];
                    response = "HTTP/1.0 200 OK\r\n\r\n"
                            + contentByReference.get(path.substring(path.lastIndexOf('/') + 1));
                }
                client.getOutputStream().write(response.getBytes(UTF_8));
            } catch (IOException e) {
                // The test has ended, or the client reports the failure.
            }
        }
    }
}
