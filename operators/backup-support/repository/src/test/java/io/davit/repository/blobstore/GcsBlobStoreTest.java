package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.testing.http.MockHttpTransport;
import com.google.api.client.testing.http.MockLowLevelHttpRequest;
import com.google.api.client.testing.http.MockLowLevelHttpResponse;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.GcsCredentials.CredentialFile;
import io.davit.repository.blobstore.GcsCredentials.MetadataServer;
import io.davit.repository.blobstore.GcsCredentials.ServiceAccountKey;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class GcsBlobStoreTest extends ObjectStoreContract {

    @TempDir
    private Path directory;

    private FakeGcsServer server;

    @BeforeEach
    void start() throws IOException {
        server = new FakeGcsServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private BlobStore storeWith(GcsCredentials credentials) {
        return new GcsBlobStore(server.bucket("/clusters//west", credentials));
    }

    private BlobStore storeWithKey(JsonNode key) {
        return storeWith(new ServiceAccountKey(Json.text(key)));
    }

    private BlobStore storeForBucket(String name, URI endpoint) {
        GcsBucket bucket = new GcsBucket(
                name,
                "",
                Optional.of(endpoint),
                new ServiceAccountKey(Json.text(server.serviceAccountKey())),
                Optional.of(LocalHttpsServer.CA_BUNDLE));
        return new GcsBlobStore(bucket, GcsClients.createTransport(bucket), 2);
    }

    @Override
    BlobStore newBlobStore() {
        return storeWithKey(server.serviceAccountKey());
    }

    @Override
    BlobStore storeWithWrongCredentials() {
        return storeWithKey(server.serviceAccountKey(FakeGcsServer.generateKeyPair()));
    }

    @Override
    BlobStore storeWithMissingBucket() {
        return storeForBucket("absent", server.endpoint());
    }

    @Override
    BlobStore storeWithEndpoint(URI endpoint) {
        return storeForBucket(FakeGcsServer.BUCKET_NAME, endpoint);
    }

    @Test
    void retriesWhileTheServerIsBusy() {
        server.queuedFailures.addAll(List.of("429 rateLimitExceeded", "503 backendError"));
        assertThat(newBlobStore().create("runs/a", new byte[1])).isTrue();
        assertThat(server.objects).containsOnlyKeys("clusters/west/runs/a");

        server.queuedFailures.addAll(List.of("503 backendError", "503 backendError"));
        assertFails(
                        Reason.Unavailable,
                        () -> storeWithEndpoint(server.endpoint()).list(""))
                .hasMessageContaining("503 backendError");
    }

    @Test
    void treatsRetriedUploadWithLostResponseAsSuccess() {
        server.loseNextUploadResponse.set(true);
        assertThat(newBlobStore().create("runs/a", new byte[1])).isTrue();
        assertThat(server.loseNextUploadResponse).isFalse();
    }

    @Test
    void doesNotListFolders() {
        server.objects.put("clusters/west/", new byte[0]);
        assertThat(newBlobStore().list("")).isEmpty();
    }

    @Test
    void exchangesTheServiceAccountToken() throws IOException {
        Path file = server.writeWorkloadIdentityConfig(directory, FakeGcsServer.SERVICE_ACCOUNT_TOKEN);
        GcsCredentials credentials =
                GcsCredentials.fromEnvironment(Map.of("GOOGLE_APPLICATION_CREDENTIALS", file.toString()));
        assertThat(credentials).isEqualTo(new CredentialFile(file));
        assertThat(storeWith(credentials).create("runs/a", new byte[1])).isTrue();

        server.writeWorkloadIdentityConfig(directory, "another-token");
        assertFails(Reason.Denied, () -> storeWith(credentials).list(""))
                .hasMessageContaining("invalid_grant")
                .hasMessageNotContaining("another-token");
    }

    @Test
    void prefersGcloudCredentialsToMetadataServer() throws IOException {
        Map<String, String> environment = Map.of("HOME", directory.toString());
        assertThat(GcsCredentials.fromEnvironment(environment)).isEqualTo(new MetadataServer());

        Path login = Files.createFile(Files.createDirectories(directory.resolve(".config/gcloud"))
                .resolve("application_default_credentials.json"));
        assertThat(GcsCredentials.fromEnvironment(environment)).isEqualTo(new CredentialFile(login));
    }

    /** The mock transport opens no connection. */
    @Test
    void usesTheTokenOfTheMetadataServer() {
        List<MockLowLevelHttpRequest> requests = new ArrayList<>();
        MockHttpTransport transport = new MockHttpTransport() {
            @Override
            public LowLevelHttpRequest buildRequest(String method, String url) {
                requests.add(new MockLowLevelHttpRequest(url)
                        .setResponse(new MockLowLevelHttpResponse()
                                .setContent(
                                        url.endsWith("/service-accounts/default/token")
                                                ? "{\"access_token\": \"of-the-pod\", \"expires_in\": 3600}"
                                                : "{}")));
                return requests.getLast();
            }
        };
        assertThat(new GcsBlobStore(server.bucket("", new MetadataServer()), transport, 1).list(""))
                .isEmpty();
        assertThat(requests.getLast().getFirstHeaderValue("Authorization")).isEqualTo("Bearer of-the-pod");
    }

    @Test
    void reportsThatThereAreNoCredentialsOutsideGoogleCloud() {
        MockHttpTransport transport = new MockHttpTransport() {
            @Override
            public LowLevelHttpRequest buildRequest(String method, String url) {
                return new MockLowLevelHttpRequest(url) {
                    @Override
                    public MockLowLevelHttpResponse execute() throws IOException {
                        throw new UnknownHostException();
                    }
                };
            }
        };
        assertFails(
                        Reason.Denied,
                        () -> new GcsBlobStore(server.bucket("", new MetadataServer()), transport, 1).list(""))
                .hasMessageContaining("no credentials found; set spec.gcs.secretRef");
    }

    @Test
    void rejectsAWorkloadIdentityConfigAsAServiceAccountKey() throws IOException {
        String configuration =
                Files.readString(server.writeWorkloadIdentityConfig(directory, FakeGcsServer.SERVICE_ACCOUNT_TOKEN));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> storeWith(new ServiceAccountKey(configuration)))
                .withMessage("the service account key must have the type service_account");
    }

    @Test
    void rejectsTokenEndpointRedirectToPlainHttp() throws IOException {
        try (LocalHttpsServer redirecting = new LocalHttpsServer(exchange -> {
            exchange.getResponseHeaders()
                    .set("Location", "http://" + server.endpoint().getAuthority() + "/token");
            LocalHttpsServer.send(exchange, 303, new byte[0]);
        })) {
            BlobStore store = storeWithKey(server.serviceAccountKey().put("token_uri", redirecting.url() + "/token"));
            assertFails(Reason.Denied, () -> store.list("")).hasMessageContaining("responded with 303");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "token_uri, http:hidden, must begin with https://",
        "private_key, hidden, not a PKCS #8 RSA key",
        "client_email, , has no client_email"
    })
    void rejectsAMalformedKeyWithoutQuotingIt(String field, String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> storeWithKey(server.serviceAccountKey().put(field, value)))
                .withMessageContaining(message)
                .withMessageNotContaining("hidden");
    }
}
