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

/** Clients that write and watch ConfigMaps at one address, and compare what they are told with what has really happened. */
final class TrafficGenerator {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration INTERVAL = Duration.ofMillis(20);

    private final URI server;
    private final HttpClient client;
    private final RecordedHistory history;
    private final Consumer<String> onError;
    private final LongAdder acknowledgedWrites = new LongAdder();
    private final LongAdder watches = new LongAdder();
    private volatile boolean writing = true;
    private volatile long finalRevision = Long.MAX_VALUE;

    TrafficGenerator(URI server, HttpClient client, RecordedHistory history, Consumer<String> onError) {
        this.server = server;
        this.client = client;
        this.history = history;
        this.onError = onError;
    }

    long acknowledgedWrites() {
        return acknowledgedWrites.sum();
    }

    long watches() {
        return watches.sum();
    }

    void stopWriting() {
        writing = false;
    }

    /** Watches end when they have told of everything. Nobody may write any more. */
    void stopWatching() {
        finalRevision = history.latestRevision();
    }

    /** Creates an object, changes it, and deletes it, again and again; tells how often it tried. */
    int write(String name) throws InterruptedException {
        long known = 0;
        ObjectNode existing = null;
        int step = 1;
        for (; writing; step++) {
            boolean delete = existing != null && step % 10 == 0;
            HttpResponse<String> response = existing == null
                    ? send("POST", CONFIG_MAPS, object(name))
                    : send(
                            delete ? "DELETE" : "PUT",
                            CONFIG_MAPS + "/" + name,
                            delete ? "" : updatedObject(existing, step));
            if (response != null && response.statusCode() < 300) {
                acknowledgedWrites.increment();
                existing = delete ? null : (ObjectNode) Json.parse(response.body());
                if (existing != null) {
                    known = version(existing);
                    if (history.eventAt(known) == null) {
                        onError.accept(name + " was acknowledged at " + known + ", and is not in the store");
                    }
                }
            } else {
                if (response != null && response.statusCode() < 500 && response.statusCode() != 429) {
                    onError.accept(name + " was refused: " + response.body());
                }
                existing = read(name);
                if (existing != null && version(existing) < known) {
                    onError.accept(name + " was read at " + version(existing) + ", but had been written at " + known);
                }
            }
        }
        return step;
    }

    /** What has become of a write whose answer did not come. */
    private @Nullable ObjectNode read(String name) throws InterruptedException {
        while (true) {
            HttpResponse<String> response = send("GET", CONFIG_MAPS + "/" + name, "");
            if (response != null && response.statusCode() == 200) {
                return (ObjectNode) Json.parse(response.body());
            }
            if (response != null && response.statusCode() == 404) {
                return null;
            }
            Thread.sleep(INTERVAL);
        }
    }

    private static String object(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"step\":\"0\"}}";
    }

    private static String updatedObject(ObjectNode existing, int step) {
        existing.withObjectProperty("data").put("step", Integer.toString(step));
        return Json.text(existing);
    }

    private static long version(JsonNode object) {
        return Long.parseLong(object.path("metadata").path("resourceVersion").asString());
    }

    /** Lists, and then follows the changes, wherever it ends up when a watch is over; tells up to where. */
    long watch() throws InterruptedException {
        HttpResponse<String> list = null;
        while (list == null || list.statusCode() != 200) {
            list = send("GET", CONFIG_MAPS, "");
        }
        long seen = version(Json.parse(list.body()));
        while (seen < finalRevision) {
            watches.increment();
            seen = watchFrom(seen);
        }
        return seen;
    }

    private long watchFrom(long after) throws InterruptedException {
        int seconds = ThreadLocalRandom.current().nextInt(1, 10);
        HttpRequest request = request(CONFIG_MAPS + "?watch=true&allowWatchBookmarks=true&timeoutSeconds=" + seconds
                        + "&resourceVersion=" + after)
                .build();
        long seen = after;
        try (Stream<String> lines =
                client.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> events = lines.iterator();
            while (seen < finalRevision && events.hasNext()) {
                seen = verifyEvent(Json.parse(events.next()), seen);
            }
        } catch (IOException | UncheckedIOException away) {
            Thread.sleep(INTERVAL);
        }
        return seen;
    }

    private long verifyEvent(JsonNode event, long seen) {
        String type = event.path("type").asString();
        JsonNode object = event.path("object");
        if (type.equals("ERROR")) {
            if (object.path("code").asInt() < 500) {
                onError.accept("a watch from " + seen + " was refused: " + object);
            }
            return seen;
        }
        long revision = version(object);
        Map.Entry<Long, String> expected = history.nextEventAfter(seen, revision);
        if (type.equals("BOOKMARK")) {
            if (revision < seen || (expected != null && expected.getKey() <= revision)) {
                onError.accept("a bookmark at " + revision + " came after " + seen + ", before " + expected);
            }
            return Math.max(revision, seen);
        }
        String told =
                RecordedHistory.event(type, object.path("metadata").path("name").asString());
        if (expected == null
                || expected.getKey() != revision
                || !expected.getValue().equals(told)) {
            onError.accept("a watch told " + told + " at " + revision + " after " + seen + ", not " + expected);
        }
        return revision;
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve(path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Bearer " + InProcessServers.ADMIN_TOKEN);
    }

    /** Null when no answer came. */
    private @Nullable HttpResponse<String> send(String method, String path, String body) throws InterruptedException {
        try {
            return client.send(
                    request(path)
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .header("Content-Type", "application/json")
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException away) {
            Thread.sleep(INTERVAL);
            return null;
        }
    }
}
