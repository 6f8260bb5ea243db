package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.AzureCredentials.AccountKey;
import io.davit.repository.blobstore.AzureCredentials.ClientSecret;
import io.davit.repository.blobstore.AzureCredentials.Principal;
import io.davit.repository.blobstore.AzureCredentials.SasToken;
import io.davit.repository.blobstore.AzureCredentials.WorkloadIdentity;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class AzureBlobStoreTest extends ObjectStoreContract {

    private static final AccountKey ACCOUNT_KEY = new AccountKey(Azurite.ACCOUNT_KEY);

    @TempDir
    private static Path directory;

    private static Azurite server;

    @BeforeAll
    static void start() throws IOException {
        server = new Azurite(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static BlobStore storeWith(AzureCredentials credentials) {
        return new AzureBlobStore(server.container("clusters/" + UUID.randomUUID(), credentials));
    }

    private static BlobStore storeForContainer(String name, URI endpoint, Optional<String> caBundle) {
        return new AzureBlobStore(
                new AzureContainer(Azurite.ACCOUNT_NAME, name, "", Optional.of(endpoint), ACCOUNT_KEY, caBundle), 2);
    }

    private static Principal principal() throws IOException {
        return Principal.of("tenant", "client", server.workloadIdentityEnvironment(""));
    }

    private static void assertUsable(BlobStore store) {
        assertThat(store.create("runs/a", new byte[] {7})).isTrue();
        assertThat(store.readAllBytes("runs/a")).containsExactly(7);
        store.delete("runs/a");
        assertThat(store.list("")).isEmpty();
    }

    @Override
    BlobStore newBlobStore() {
        return storeWith(ACCOUNT_KEY);
    }

    @Override
    BlobStore storeWithWrongCredentials() {
        return storeWith(new AccountKey("d3Jvbmc="));
    }

    @Override
    BlobStore storeWithMissingBucket() {
        return storeForContainer("absent", server.endpoint(), Optional.of(LocalHttpsServer.CA_BUNDLE));
    }

    @Override
    BlobStore storeWithEndpoint(URI endpoint) {
        return storeForContainer(Azurite.CONTAINER_NAME, endpoint, Optional.empty());
    }

    @Test
    void verifiesTheServersCertificate() {
        assertFails(
                        Reason.Unavailable,
                        () -> storeWithEndpoint(server.endpoint()).list(""))
                .hasMessageContainingAll("certification path", "the CA bundle");
    }

    @Test
    void acceptsASasToken() {
        assertUsable(storeWith(new SasToken("?" + server.sasToken("rwdl"))));

        String readOnly = server.sasToken("rl");
        assertFails(Reason.Denied, () -> storeWith(new SasToken(readOnly)).create("runs/a", new byte[1]))
                .hasMessageContaining("403 AuthorizationPermissionMismatch")
                .hasMessageNotContaining("sig=")
                .hasNoCause();
    }

    @Test
    void acceptsAClientSecret() throws IOException {
        assertUsable(storeWith(new ClientSecret(principal(), Azurite.CLIENT_SECRET)));

        BlobStore wrong = storeWith(new ClientSecret(principal(), "expired-secret"));
        assertFails(Reason.Denied, () -> wrong.list(""))
                .hasMessageContaining("AADSTS7000215")
                .hasMessageNotContaining("expired-secret");
    }

    @Test
    void exchangesTheServiceAccountToken() throws IOException {
        assertUsable(storeWith(
                AzureCredentials.fromEnvironment(server.workloadIdentityEnvironment(Azurite.SERVICE_ACCOUNT_TOKEN))
                        .orElseThrow()));

        BlobStore wrong =
                storeWith(AzureCredentials.fromEnvironment(server.workloadIdentityEnvironment("another-token"))
                        .orElseThrow());
        assertFails(Reason.Denied, () -> wrong.create("runs/a", new byte[1]))
                .hasMessageContaining("AADSTS7000215")
                .hasMessageNotContaining("another-token");

        BlobStore unmounted = storeWith(new WorkloadIdentity(principal(), directory.resolve("absent")));
        assertFails(Reason.Denied, () -> unmounted.list(""))
                .hasMessageContaining("cannot read " + directory.resolve("absent"));
    }
}
