package io.davit.repository.blobstore;

import static io.davit.repository.blobstore.ObjectStoreContract.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpExchange;
import io.davit.repository.blobstore.AzureCredentials.ClientSecret;
import io.davit.repository.blobstore.AzureCredentials.Principal;
import io.davit.repository.blobstore.AzureCredentials.SasToken;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The responses that Azurite cannot produce. */
class AzureFailureTest {

    private static final SasToken SAS_TOKEN = new SasToken("sv=2023-11-03&sig=signature");

    private static BlobStore newBlobStore(LocalHttpsServer server, AzureCredentials credentials) {
        return new AzureBlobStore(
                new AzureContainer(
                        "davit",
                        "backups",
                        "",
                        Optional.of(URI.create(server.url() + "/davit")),
                        credentials,
                        Optional.of(LocalHttpsServer.CA_BUNDLE)),
                3);
    }

    private static void sendError(HttpExchange exchange, int status, String code) throws IOException {
        exchange.getResponseHeaders().set("x-ms-error-code", code);
        sendXml(
                exchange,
                status,
                "<Error><Code>%s</Code><Message><![CDATA[%s]]></Message></Error>"
                        .formatted(code, exchange.getRequestURI()));
    }

    private static void sendXml(HttpExchange exchange, int status, String xml) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/xml");
        LocalHttpsServer.send(exchange, status, xml.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "403, QuotaExceeded, NoSpace, raise the quota",
        "507, InsufficientStorage, NoSpace, free up space",
        "403, AccountIsDisabled, Denied, AccountIsDisabled",
        "409, BlobArchived, Denied, move it to an online storage class",
        "503, ServerBusy, Unavailable, try again later"
    })
    void reportsTheCauseWithoutTheSasToken(int status, String code, Reason reason, String remedy) throws IOException {
        try (LocalHttpsServer server = new LocalHttpsServer(exchange -> sendError(exchange, status, code))) {
            assertFails(reason, () -> newBlobStore(server, SAS_TOKEN).create("runs/a", new byte[1]))
                    .hasMessageContaining(remedy)
                    .hasMessageNotContaining("signature")
                    .hasNoCause();
        }
    }

    @Test
    void treatsRetriedUploadWithLostResponseAsSuccess() throws IOException {
        Queue<Integer> statuses = new ConcurrentLinkedQueue<>(List.of(503, 409, 200));
        try (LocalHttpsServer server = new LocalHttpsServer(exchange -> {
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            switch (statuses.remove()) {
                case 503 -> sendError(exchange, 503, "ServerBusy");
                case 409 -> sendError(exchange, 409, "BlobAlreadyExists");
                default -> LocalHttpsServer.send(exchange, 200, new byte[] {7});
            }
        })) {
            assertThat(newBlobStore(server, SAS_TOKEN).create("runs/a", new byte[] {7}))
                    .isTrue();
            assertThat(statuses).isEmpty();
        }
    }

    @Test
    void listsEveryPageWithoutDirectories() throws IOException {
        String blob = "<Blob><Name>%s</Name><Properties><Content-Length>%d</Content-Length></Properties>%s</Blob>";
        String page = "<EnumerationResults><Blobs>%s</Blobs><NextMarker>%s</NextMarker></EnumerationResults>";
        String directory = blob.formatted("runs", 0, "<Metadata><hdi_isfolder>true</hdi_isfolder></Metadata>");
        try (LocalHttpsServer server = new LocalHttpsServer(exchange -> sendXml(
                exchange,
                200,
                exchange.getRequestURI().getQuery().contains("marker=next")
                        ? page.formatted(blob.formatted("runs/b", 2, ""), "")
                        : page.formatted(directory + blob.formatted("runs/a", 1, ""), "next")))) {
            assertThat(newBlobStore(server, SAS_TOKEN).list(""))
                    .containsExactly(new BlobInfo("runs/a", 1), new BlobInfo("runs/b", 2));
        }
    }

    @Test
    void reportsIdentityProviderOutageAsUnavailable() throws IOException {
        try (LocalHttpsServer server = new LocalHttpsServer(
                exchange -> LocalHttpsServer.sendJson(exchange, 503, "{\"error\": \"temporarily_unavailable\"}"))) {
            BlobStore store = newBlobStore(
                    server, new ClientSecret(new Principal(server.url() + "/", "tenant", "throttled"), "secret"));
            assertFails(Reason.Unavailable, () -> store.list("")).hasMessageContaining("503");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "AZURE_STORAGE_KEY, hidden value!, not base64-encoded",
        "AZURE_STORAGE_SAS_TOKEN, sig=hidden value, must be a URL's query",
        "AZURE_STORAGE_SAS_TOKEN, https://hidden/backups?sig=a, must be a URL's query",
        "AZURE_FEDERATED_TOKEN_FILE, /hidden, AZURE_TENANT_ID is not set"
    })
    void rejectsMalformedCredentialsWithoutQuotingThem(String variable, String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AzureCredentials.fromEnvironment(Map.of(variable, value)))
                .withMessageContaining(message)
                .withMessageNotContaining("hidden");
    }
}
