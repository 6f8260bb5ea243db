package io.davit.locations.location;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.davit.crds.backup.BackupLocation;
import io.davit.repository.blobstore.BlobStore;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectStoresRegionTest {

    @ParameterizedTest
    @ValueSource(strings = {"eu-north-1", "us-east-1"})
    void usesTheRegionOfTheEnvironmentAndFallsBackToUsEast1(String region) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean accepted = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
                    .contains(region);
            try (exchange) {
                exchange.sendResponseHeaders(accepted ? 200 : 400, 0);
                exchange.getResponseBody()
                        .write((accepted ? "<ListBucketResult/>" : "<Error/>").getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        Secret login = new SecretBuilder()
                .withNewMetadata()
                .withName("login")
                .endMetadata()
                .withData(Map.of("accessKeyId", "YQ==", "secretAccessKey", "Yg=="))
                .build();
        var s3 = new BackupLocation.S3(
                "backups",
                null,
                "http://127.0.0.1:" + server.getAddress().getPort(),
                null,
                new LocalObjectReference("login"),
                null,
                null,
                null,
                null,
                null,
                null);

        try (BlobStore store = new ObjectStores(_ -> login, Map.of("AWS_REGION", "eu-north-1"))
                .open(new BackupLocation.Spec(null, s3, null, null, null, null, null))
                .orElseThrow()) {
            assertThat(store.list("")).isEmpty();
        } finally {
            server.stop(0);
        }
    }
}
