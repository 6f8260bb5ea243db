package io.davit.apiserver.replicas;

import io.davit.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A client that lists ConfigMaps in pages, each from any of the servers: together they must show one moment, or be refused since it is forgotten. */
final class PagingClient {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps?limit=2";
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final Servers servers;
    private final RecordedHistory history;
    private final Consumer<String> onError;
    private final Random random = new Random(7);
    private final LongAdder lists = new LongAdder();
    private volatile boolean done;

    PagingClient(Servers servers, RecordedHistory history, Consumer<String> onError) {
        this.servers = servers;
        this.history = history;
        this.onError = onError;
    }

    /** How many lists were read to their end. */
    long lists() {
        return lists.sum();
    }

    void stop() {
        done = true;
    }

    void run() throws InterruptedException {
        while (!done) {
            list();
        }
    }

    private void list() throws InterruptedException {
        Map<String, Long> listed = new TreeMap<>();
        long moment = 0;
        String next = "";
        do {
            JsonNode page = page(next);
            if (page == null) {
                return;
            }
            moment = moment == 0 ? version(page) : moment;
            page.path("items").forEach(each -> listed.put(name(each), version(each)));
            next = page.path("metadata").path("continue").asString("");
            Thread.sleep(Duration.ofMillis(20));
        } while (!next.isEmpty());
        lists.increment();
        Map<String, Long> existing = history.stateAt(moment);
        if (!existing.equals(listed)) {
            onError.accept("a list at " + moment + " had " + listed + ", not " + existing);
        }
    }

    /** Null when it is refused, or no answer comes. */
    private @Nullable JsonNode page(String next) throws InterruptedException {
        URI server = servers.url(random.nextInt(servers.count()));
        if (server == null) {
            return null;
        }
        String from = next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
        try {
            HttpResponse<String> response = servers.client()
                    .send(
                            HttpRequest.newBuilder(server.resolve(CONFIG_MAPS + from))
                                    .header("Authorization", "Bearer " + InProcessServers.ADMIN_TOKEN)
                                    .timeout(TIMEOUT)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Json.parse(response.body()) : null;
        } catch (IOException away) {
            return null;
        }
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asString();
    }

    private static long version(JsonNode object) {
        return Long.parseLong(object.path("metadata").path("resourceVersion").asString());
    }
}
