package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.sun.net.httpserver.HttpExchange;
import io.davit.await.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Microsoft's emulator of Azure Blob Storage with one container, and a fake token endpoint of Microsoft Entra ID. */
public final class Azurite implements AutoCloseable {

    public static final String ACCOUNT_NAME = "davit";
    public static final String CONTAINER_NAME = "backups";
    public static final String ACCOUNT_KEY =
            Base64.getEncoder().encodeToString("the key of the account".getBytes(UTF_8));
    public static final String CLIENT_SECRET = "secret-of-the-client";
    public static final String SERVICE_ACCOUNT_TOKEN = "token-of-the-service-account";

    private static final Pattern LISTENING_LOG_PATTERN = Pattern.compile("listens on (https://127.0.0.1:\\d+)\\s");

    private final Path directory;
    private final Process process;
    private final LocalHttpsServer entraIdServer;
    private final URI endpoint;

    /** @param directory for the certificate, the token file and the log; blobs are kept in memory */
    public Azurite(Path directory) throws IOException {
        this.directory = directory;
        Path log = directory.resolve("azurite.log");
        ProcessBuilder command = new ProcessBuilder(
                        "azurite-blob",
                        "--blobHost=127.0.0.1",
                        "--blobPort=0",
                        "--disableTelemetry",
                        "--inMemoryPersistence",
                        "--silent",
                        "--oauth=basic",
                        "--cert="
                                + Files.writeString(
                                        directory.resolve("tls.pem"), LocalHttpsServer.CERTIFICATE.certificatePem()),
                        "--key="
                                + Files.writeString(
                                        directory.resolve("key.pem"), LocalHttpsServer.CERTIFICATE.keyPem()))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("AZURITE_ACCOUNTS", ACCOUNT_NAME + ":" + ACCOUNT_KEY);
        Process started = command.start();
        process = started;
        try {
            Matcher listening = Await.atMost(Duration.ofMinutes(2))
                    .failFast(() -> !started.isAlive())
                    .until(() -> LISTENING_LOG_PATTERN.matcher(Files.readString(log)), Matcher::find);
            endpoint = URI.create(listening.group(1) + "/" + ACCOUNT_NAME);
            newContainerClient().create();
        } catch (RuntimeException e) {
            started.destroyForcibly();
            throw new IOException("Azurite did not start: " + Files.readString(log), e);
        }
        entraIdServer = new LocalHttpsServer(Azurite::issueToken);
    }

    public URI endpoint() {
        return endpoint;
    }

    public AzureContainer container(String prefix, AzureCredentials credentials) {
        return new AzureContainer(
                ACCOUNT_NAME,
                CONTAINER_NAME,
                prefix,
                Optional.of(endpoint),
                credentials,
                Optional.of(LocalHttpsServer.CA_BUNDLE));
    }

    /** @param permissions such as {@code rl} for read and list */
    public String sasToken(String permissions) {
        return newContainerClient()
                .generateSas(new BlobServiceSasSignatureValues(
                        Instant.now().plus(Duration.ofDays(1)).atOffset(ZoneOffset.UTC),
                        BlobContainerSasPermission.parse(permissions)));
    }

    /** Returns the variables that the workload identity webhook adds to a pod with this service account token. */
    public Map<String, String> workloadIdentityEnvironment(String token) throws IOException {
        return Map.of(
                "AZURE_AUTHORITY_HOST",
                entraIdServer.url() + "/",
                "AZURE_TENANT_ID",
                "tenant",
                "AZURE_CLIENT_ID",
                "client",
                "AZURE_FEDERATED_TOKEN_FILE",
                Files.writeString(Files.createTempFile(directory, "token", ""), token)
                        .toString());
    }

    /** Returns a token that Azurite accepts. It checks the claims, but not the signature. */
    public static String accessToken() {
        long now = Instant.now().getEpochSecond();
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String claims = """
                {"aud": "https://storage.azure.com", "iss": "https://sts.windows.net/tenant/", "iat": %d, "nbf": %d, "exp": %d}
                """.formatted(now - 60, now - 60, now + 3600);
        return base64.encodeToString("{\"alg\": \"RS256\", \"typ\": \"JWT\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(UTF_8)) + ".c2lnbmF0dXJl";
    }

    private BlobContainerClient newContainerClient() {
        return AzureClients.create(
                container("", new AzureCredentials.AccountKey(ACCOUNT_KEY)), RequestLimits.MAX_ATTEMPTS);
    }

    private static void issueToken(HttpExchange exchange) throws IOException {
        Map<String, String> form = LocalHttpsServer.parseParameters(
                new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        if (exchange.getRequestURI().getPath().equals("/tenant/oauth2/v2.0/token")
                && "client".equals(form.get("client_id"))
                && form.getOrDefault("scope", "").contains("https://storage.azure.com/.default")
                && (CLIENT_SECRET.equals(form.get("client_secret"))
                        || SERVICE_ACCOUNT_TOKEN.equals(form.get("client_assertion")))) {
            LocalHttpsServer.sendJson(exchange, 200, """
                    {"token_type": "Bearer", "expires_in": 3600, "access_token": "%s"}
                    """.formatted(accessToken()));
        } else {
            LocalHttpsServer.sendJson(exchange, 401, """
                    {"error": "invalid_client", "error_description": "AADSTS7000215: Invalid client credentials."}
                    """);
        }
    }

    @Override
    public void close() {
        entraIdServer.close();
        process.destroyForcibly().onExit().join();
    }
}
