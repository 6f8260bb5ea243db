package io.davit.repository.blobstore;

import static io.davit.repository.blobstore.LocalHttpsServer.send;
import static io.davit.repository.blobstore.LocalHttpsServer.sendJson;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.json.webtoken.JsonWebSignature;
import com.sun.net.httpserver.HttpExchange;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fake of Google Cloud Storage with one bucket, and of Google's token endpoints.
 *
 * @see <a href="https://cloud.google.com/storage/docs/json_api/v1/objects">The JSON API</a>
 */
public final class FakeGcsServer implements AutoCloseable {

    public static final String BUCKET_NAME = "backups";
    public static final String SERVICE_ACCOUNT_TOKEN = "token-of-the-service-account";

    private static final String ACCESS_TOKEN = "access-token";
    private static final int PAGE_SIZE = 3;
    private static final KeyPair SERVICE_ACCOUNT_KEY_PAIR = generateKeyPair();

    /** The responses to the next storage requests, such as {@code 503 backendError}. */
    final Queue<String> queuedFailures = new ConcurrentLinkedQueue<>();

    /** Whether the next upload succeeds, but is answered with an error. */
    final AtomicBoolean loseNextUploadResponse = new AtomicBoolean();

    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    volatile long quotaBytes = Long.MAX_VALUE;

    private final LocalHttpsServer server;

    public FakeGcsServer() throws IOException {
        server = new LocalHttpsServer(exchange -> {
            try {
                handleRequest(exchange);
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
        });
    }

    public URI endpoint() {
        return server.url();
    }

    public GcsBucket bucket(String prefix, GcsCredentials credentials) {
        return new GcsBucket(
                BUCKET_NAME, prefix, Optional.of(endpoint()), credentials, Optional.of(LocalHttpsServer.CA_BUNDLE));
    }

    /** Returns the JSON key of a service account that has access. */
    public ObjectNode serviceAccountKey() {
        return serviceAccountKey(SERVICE_ACCOUNT_KEY_PAIR);
    }

    ObjectNode serviceAccountKey(KeyPair key) {
        return Json.object()
                .put("type", "service_account")
                .put("client_email", "backup@example.iam.gserviceaccount.com")
                .put("private_key_id", "1")
                .put(
                        "private_key",
                        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                                .formatted(Base64.getEncoder()
                                        .encodeToString(key.getPrivate().getEncoded())))
                .put("token_uri", endpoint() + "/token");
    }

    /** Writes the configuration of Workload Identity Federation for a pod with this service account token. */
    public Path writeWorkloadIdentityConfig(Path directory, String token) throws IOException {
        ObjectNode configuration = Json.object()
                .put("type", "external_account")
                .put("audience", "//iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/a/providers/b")
                .put("subject_token_type", "urn:ietf:params:oauth:token-type:jwt")
                .put("token_url", endpoint() + "/token");
        configuration
                .putObject("credential_source")
                .put(
                        "file",
                        Files.writeString(directory.resolve("token"), token).toString());
        return Files.write(directory.resolve("credentials.json"), Json.bytes(configuration));
    }

    static KeyPair generateKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void handleRequest(HttpExchange exchange) throws IOException, GeneralSecurityException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/token")) {
            issueToken(exchange);
            return;
        }
        Map<String, String> query =
                LocalHttpsServer.parseParameters(exchange.getRequestURI().getRawQuery());
        // The bucket, "o", and the object's name.
        String[] target =
                path.replaceFirst("^(/upload|/download)?/storage/v1/b/", "").split("/", 3);
        String failure = queuedFailures.poll();
        if (failure != null) {
            sendError(exchange, Integer.parseInt(failure.substring(0, 3)), failure.substring(4), "Failed.");
        } else if (!("Bearer " + ACCESS_TOKEN)
                .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            sendError(exchange, 401, "authError", "Invalid Credentials");
        } else if (!target[0].equals(BUCKET_NAME)) {
            sendError(exchange, 404, "notFound", "The specified bucket does not exist.");
        } else if (exchange.getRequestMethod().equals("POST")) {
            handleInsert(exchange, query);
        } else if (target.length == 2) {
            handleList(exchange, query);
        } else {
            boolean delete = exchange.getRequestMethod().equals("DELETE");
            byte[] content = delete ? objects.remove(target[2]) : objects.get(target[2]);
            if (content == null) {
                sendError(exchange, 404, "notFound", "No such object: " + BUCKET_NAME + "/" + target[2]);
            } else if (delete) {
                send(exchange, 204, new byte[0]);
            } else if ("media".equals(query.get("alt"))) {
                handleDownload(exchange, content);
            } else {
                sendJson(exchange, 200, "{}");
            }
        }
    }

    private static void issueToken(HttpExchange exchange) throws IOException, GeneralSecurityException {
        Map<String, String> form = LocalHttpsServer.parseParameters(
                new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        String assertion = form.get("assertion");
        if (assertion == null
                ? SERVICE_ACCOUNT_TOKEN.equals(form.get("subject_token"))
                : JsonWebSignature.parse(GsonFactory.getDefaultInstance(), assertion)
                        .verifySignature(SERVICE_ACCOUNT_KEY_PAIR.getPublic())) {
            sendJson(exchange, 200, """
                    {"access_token": "%s", "expires_in": 3600, "token_type": "Bearer",
                     "issued_token_type": "urn:ietf:params:oauth:token-type:access_token"}
                    """.formatted(ACCESS_TOKEN));
        } else {
            sendJson(exchange, 400, "{\"error\": \"invalid_grant\", \"error_description\": \"Invalid JWT.\"}");
        }
    }

    private void handleInsert(HttpExchange exchange, Map<String, String> query)
            throws IOException, GeneralSecurityException {
        String boundary = String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type"))
                .replaceFirst(".*boundary=", "");
        String[] parts =
                new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1).split("\r\n--" + boundary, -1);
        JsonNode metadata = Json.parse(parts[0].split("\r\n\r\n", 2)[1].getBytes(ISO_8859_1));
        byte[] content = parts[1].split("\r\n\r\n", 2)[1].getBytes(ISO_8859_1);
        String name = metadata.path("name").asString();
        String md5 = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(content));
        if (!md5.equals(metadata.path("md5Hash").asString())) {
            sendError(exchange, 400, "invalid", "Provided MD5 hash doesn't match calculated MD5 hash.");
        } else if (objects.values().stream().mapToLong(each -> each.length).sum() + content.length > quotaBytes) {
            sendError(exchange, 403, "quotaExceeded", "Quota exceeded.");
        } else if (!"0".equals(query.get("ifGenerationMatch"))) {
            objects.put(name, content);
            sendJson(exchange, 200, "{}");
        } else if (objects.putIfAbsent(name, content) != null) {
            sendError(
                    exchange, 412, "conditionNotMet", "At least one of the pre-conditions you specified did not hold.");
        } else if (loseNextUploadResponse.getAndSet(false)) {
            sendError(exchange, 503, "backendError", "Backend Error");
        } else {
            sendJson(exchange, 200, "{}");
        }
    }

    private void handleList(HttpExchange exchange, Map<String, String> query) throws IOException {
        List<Map.Entry<String, byte[]>> found = objects.tailMap(query.getOrDefault("pageToken", "")).entrySet().stream()
                .filter(object -> object.getKey().startsWith(query.getOrDefault("prefix", "")))
                .toList();
        ObjectNode page = Json.object();
        found.stream()
                .limit(PAGE_SIZE)
                .forEach(object -> page.withArrayProperty("items")
                        .addObject()
                        .put("name", object.getKey())
                        .put("size", String.valueOf(object.getValue().length)));
        if (found.size() > PAGE_SIZE) {
            page.put("nextPageToken", found.get(PAGE_SIZE).getKey());
        }
        sendJson(exchange, 200, Json.text(page));
    }

    private static void handleDownload(HttpExchange exchange, byte[] content) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        if (range == null) {
            send(exchange, 200, content);
            return;
        }
        String[] bounds = range.substring("bytes=".length()).split("-", 2);
        int from = Integer.parseInt(bounds[0]);
        if (from >= content.length) {
            sendError(exchange, 416, "requestedRangeNotSatisfiable", "The requested range cannot be satisfied.");
        } else {
            int end = Math.min(content.length, Integer.parseInt(bounds[1]) + 1);
            send(exchange, 206, Arrays.copyOfRange(content, from, end));
        }
    }

    /** The errors of downloads are plain text. */
    private static void sendError(HttpExchange exchange, int status, String reason, String message) throws IOException {
        if (String.valueOf(exchange.getRequestURI().getQuery()).contains("alt=media")) {
            send(exchange, status, message.getBytes(UTF_8));
        } else {
            sendJson(exchange, status, """
                    {"error": {"code": %d, "message": "%s", "errors": [{"reason": "%s"}]}}
                    """.formatted(status, message, reason));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
