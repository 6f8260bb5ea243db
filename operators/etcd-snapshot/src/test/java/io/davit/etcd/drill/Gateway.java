package io.davit.etcd.drill;

import io.davit.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/** A client of etcd's JSON gateway, which shares no code with the operator. After a failure, it uses the next member. */
final class Gateway implements AutoCloseable {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile List<String> endpoints = List.of();

    record Listing(long revision, Map<String, String> values) {}

    void useEndpoints(List<String> urls) {
        endpoints = urls;
    }

    String nextEndpoint() {
        return endpoints.get(failures.incrementAndGet() % endpoints.size());
    }

    JsonNode call(String method, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(endpoints.get(failures.get() % endpoints.size()) + "/v3/kv/" + method))
                .timeout(Duration.ofSeconds(2))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IOException(new String(response.body(), StandardCharsets.UTF_8));
            }
            return Json.parse(response.body());
        } catch (IOException e) {
            failures.incrementAndGet();
            throw e;
        }
    }

    Listing list() throws IOException, InterruptedException {
        JsonNode response = call("range", "{\"key\": \"AA==\", \"range_end\": \"AA==\"}");
        Map<String, String> values = new TreeMap<>();
        response.path("kvs").forEach(entry -> values.put(decode(entry.path("key")), decode(entry.path("value"))));
        return new Listing(
                Long.parseLong(response.path("header").path("revision").asString()), values);
    }

    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(JsonNode text) {
        return new String(Base64.getDecoder().decode(text.asString()), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
