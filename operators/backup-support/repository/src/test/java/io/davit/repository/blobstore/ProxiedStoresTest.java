package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.error.RepositoryException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The stores run in a process of their own, whose hosts file resolves no name. The proxy forwards nothing. */
@Tag("e2e")
@Timeout(180)
class ProxiedStoresTest {

    private final Set<String> authenticatedTargets = ConcurrentHashMap.newKeySet();

    @Test
    void eachStoreAuthenticatesToTheHttpsProxy(@TempDir Path temp) throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> serve(proxy));
            ProcessBuilder java = new ProcessBuilder(
                    System.getProperty("java.home") + "/bin/java",
                    "-XX:TieredStopAtLevel=1",
                    "-Djdk.net.hosts.file=" + Files.createFile(temp.resolve("hosts")),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Client.class.getName());
            java.environment().clear();
            java.environment()
                    .putAll(Map.of(
                            "HTTPS_PROXY",
                            "http://jane:p%40ss@127.0.0.1:" + proxy.getLocalPort(),
                            "AWS_EC2_METADATA_DISABLED",
                            "true",
                            "NO_GCE_CHECK",
                            "true"));
            String output = new String(
                    java.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(authenticatedTargets)
                    .as(output)
                    .containsExactlyInAnyOrder("s3.test:443", "azure.test:443", "gcs.test:443");
        }
    }

    private void serve(ServerSocket proxy) {
        String credentials =
                "Basic " + Base64.getEncoder().encodeToString("jane:p@ss".getBytes(StandardCharsets.UTF_8));
        while (!proxy.isClosed()) {
            try (Socket client = proxy.accept()) {
                List<String> head = new BufferedReader(
                                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
                String status = "407 Authenticate\r\nProxy-Authenticate: Basic realm=\"test\"";
                if (head.stream().anyMatch(line -> line.endsWith(credentials))) {
                    authenticatedTargets.add(head.getFirst().split(" ", -1)[1]);
                    status = "403 Forbidden";
                }
                client.getOutputStream()
                        .write(("HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")
                                .getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // The client has disconnected, or the test has ended.
            }
        }
    }

    static final class Client {
        public static void main(String... arguments) throws GeneralSecurityException {
            String key = Base64.getEncoder()
                    .encodeToString(KeyPairGenerator.getInstance("RSA")
                            .generateKeyPair()
                            .getPrivate()
                            .getEncoded());
            String account = Json.object()
                    .put("type", "service_account")
                    .put("token_uri", "https://gcs.test/token")
                    .put("client_email", "a@gcs.test")
                    .put("private_key_id", "1")
                    .put("private_key", "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n")
                    .toString();
            List.of(
                            new S3BlobStore(
                                    S3Bucket.named("backups")
                                            .withEndpoint(URI.create("https://s3.test"))
                                            .withCredentials("a", "b"),
                                    1),
                            new AzureBlobStore(
                                    new AzureContainer(
                                            "account",
                                            "backups",
                                            "",
                                            Optional.of(URI.create("https://azure.test")),
                                            new AzureCredentials.AccountKey("a2V5"),
                                            Optional.empty()),
                                    1),
                            new GcsBlobStore(new GcsBucket(
                                    "backups",
                                    "",
                                    Optional.of(URI.create("https://gcs.test")),
                                    new GcsCredentials.ServiceAccountKey(account),
                                    Optional.empty())))
                    .forEach(store -> assertThatThrownBy(() -> store.list("")).isInstanceOf(RepositoryException.class));
        }

        private Client() {}
    }
}
