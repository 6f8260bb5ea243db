package io.davit.apiserver.replicas;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Clients that write and watch ConfigMaps at one address, and compare the results with the recorded history. */
final class TrafficGenerator {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);

    private final URI serverUrl;
    private final HttpClient client;
    private final RecordedHistory history;
    private final Consumer<String> onError;
    private final LongAdder acknowledgedWrites = new LongAdder();
    private final LongAdder startedWatches = new LongAdder();
    private volatile boolean writing = true;
    private volatile long finalRevision = Long.MAX_VALUE;

    TrafficGenerator(URI serverUrl, HttpClient client, RecordedHistory history, Consumer<String> onError) {
        this.serverUrl = serverUrl;
        this.client = client;
        this.history = history;
        this.onError = onError;
    }

    long acknowledgedWriteCount() {
        return acknowledgedWrites.sum();
    }

    long startedWatchCount() {
        return startedWatches.sum();
    }

    void stopWriting() {
        writing = false;
    }

    /** Stops the watches once they have delivered all events. The writers must have stopped. */
    void stopWatching() {
        finalRevision = history.latestRevision();
    }

    /** Repeatedly creates, updates and deletes an object, and returns the number of attempts. */
    int runWriter(String name) throws InterruptedException {
        long acknowledgedRevision = 0;
        ObjectNode existing = null;
        int step = 1;
        for (; writing; step++) {
            boolean delete = existing != null && step % 10 == 0;
            HttpResponse<String> response = existing == null
                    ? send("POST", CONFIG_MAPS_PATH, configMapJson(name))
                    : send(
                            delete ? "DELETE" : "PUT",
                            CONFIG_MAPS_PATH + "/" + name,
                            delete ? "" : updatedConfigMapJson(existing, step));
            if (response != null && response.statusCode() < 300) {
                acknowledgedWrites.increment();
                existing = delete ? null : (ObjectNode) Json.parse(response.body());
                if (existing != null) {
                    acknowledgedRevision = resourceVersionOf(existing);
                    if (history.eventAt(acknowledgedRevision) == null) {
                        onError.accept(
                                name + " was acknowledged at " + acknowledgedRevision + ", and is not in the store");
                    }
                }
            } else {
                if (response != null && response.statusCode() < 500 && response.statusCode() != 429) {
                    onError.accept(name + " was refused: " + response.body());
                }
                existing = getWithRetry(name);
                if (existing != null && resourceVersionOf(existing) < acknowledgedRevision) {
                    onError.accept(name + " was read at " + resourceVersionOf(existing) + ", but had been written at "
                            + acknowledgedRevision);
                }
            }
        }
        return step;
    }

    /** Reads the object, to find the outcome of a write whose response was lost. */
    private @Nullable ObjectNode getWithRetry(String name) throws InterruptedException {
        while (true) {
            HttpResponse<String> response = send("GET", CONFIG_MAPS_PATH + "/" + name, "");
            if (response != null && response.statusCode() == 200) {
                return (ObjectNode) Json.parse(response.body());
            }
            if (response != null && response.statusCode() == 404) {
                return null;
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    private static String configMapJson(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"step\":\"0\"}}";
    }

    private static String updatedConfigMapJson(ObjectNode existing, int step) {
        existing.withObjectProperty("data").put("step", Integer.toString(step));
        return Json.text(existing);
    }

    private static long resourceVersionOf(JsonNode object) {
        return Long.parseLong(object.path("metadata").path("resourceVersion").asString());
    }

    /** Lists and watches, resuming on any server, and returns the last revision. */
    long runWatcher() throws InterruptedException {
        HttpResponse<String> list = null;
        while (list == null || list.statusCode() != 200) {
            list = send("GET", CONFIG_MAPS_PATH, "");
        }
        long lastRevision = resourceVersionOf(Json.parse(list.body()));
        while (lastRevision < finalRevision) {
            startedWatches.increment();
            lastRevision = watchFrom(lastRevision);
        }
        return lastRevision;
    }

    private long watchFrom(long after) throws InterruptedException {
        int seconds = ThreadLocalRandom.current().nextInt(1, 10);
        HttpRequest request = newRequest(CONFIG_MAPS_PATH + "?watch=true&allowWatchBookmarks=true&timeoutSeconds="
                        + seconds + "&resourceVersion=" + after)
                .build();
        long lastRevision = after;
        try (Stream<String> lines =
                client.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> events = lines.iterator();
            while (lastRevision < finalRevision && events.hasNext()) {
                lastRevision = verifyEvent(Json.parse(events.next()), lastRevision);
            }
        } catch (IOException | UncheckedIOException unreachable) {
            Thread.sleep(RETRY_INTERVAL);
        }
        return lastRevision;
    }

    private long verifyEvent(JsonNode event, long lastRevision) {
        String type = event.path("type").asString();
        JsonNode object = event.path("object");
        if (type.equals("ERROR")) {
            if (object.path("code").asInt() < 500) {
                onError.accept("a watch from " + lastRevision + " was refused: " + object);
            }
            return lastRevision;
        }
        long revision = resourceVersionOf(object);
        Map.Entry<Long, String> expected = history.nextEventAfter(lastRevision, revision);
        if (type.equals("BOOKMARK")) {
            if (revision < lastRevision || (expected != null && expected.getKey() <= revision)) {
                onError.accept("a bookmark at " + revision + " came after " + lastRevision + ", before " + expected);
            }
            return Math.max(revision, lastRevision);
        }
        String received = RecordedHistory.formatEvent(
                type, object.path("metadata").path("name").asString());
        if (expected == null
                || expected.getKey() != revision
                || !expected.getValue().equals(received)) {
            onError.accept(
                    "a watch told " + received + " at " + revision + " after " + lastRevision + ", not " + expected);
        }
        return revision;
    }

    private HttpRequest.Builder newRequest(String path) {
        return HttpRequest.newBuilder(serverUrl.resolve(path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Bearer " + InProcessServers.ADMIN_TOKEN);
    }

    /** Returns null if there was no response. */
    private @Nullable HttpResponse<String> send(String method, String path, String body) throws InterruptedException {
        try {
            return client.send(
                    newRequest(path)
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .header("Content-Type", "application/json")
                            .timeout(REQUEST_TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException unreachable) {
            Thread.sleep(RETRY_INTERVAL);
            return null;
        }
    }
}
