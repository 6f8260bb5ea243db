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

/**
 * Lists ConfigMaps, and requests each page from any of the servers. The pages must form a consistent snapshot, unless
 * the continue token has expired.
 */
final class PagingClient {

    private static final String PAGED_LIST_PATH = "/api/v1/namespaces/default/configmaps?limit=2";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

    private final ServerCluster servers;
    private final RecordedHistory history;
    private final Consumer<String> onError;
    private final Random random = new Random(7);
    private final LongAdder completedLists = new LongAdder();
    private volatile boolean stopped;

    PagingClient(ServerCluster servers, RecordedHistory history, Consumer<String> onError) {
        this.servers = servers;
        this.history = history;
        this.onError = onError;
    }

    long completedListCount() {
        return completedLists.sum();
    }

    void stop() {
        stopped = true;
    }

    void run() throws InterruptedException {
        while (!stopped) {
            listAndVerify();
        }
    }

    private void listAndVerify() throws InterruptedException {
        Map<String, Long> listed = new TreeMap<>();
        long listRevision = 0;
        String continueToken = "";
        do {
            JsonNode page = fetchPage(continueToken);
            if (page == null) {
                return;
            }
            listRevision = listRevision == 0 ? resourceVersionOf(page) : listRevision;
            page.path("items").forEach(each -> listed.put(nameOf(each), resourceVersionOf(each)));
            continueToken = page.path("metadata").path("continue").asString("");
            Thread.sleep(Duration.ofMillis(20));
        } while (!continueToken.isEmpty());
        completedLists.increment();
        Map<String, Long> existing = history.stateAt(listRevision);
        if (!existing.equals(listed)) {
            onError.accept("a list at " + listRevision + " had " + listed + ", not " + existing);
        }
    }

    /** Returns null if the request is rejected or gets no response. */
    private @Nullable JsonNode fetchPage(String continueToken) throws InterruptedException {
        URI server = servers.url(random.nextInt(servers.count()));
        if (server == null) {
            return null;
        }
        String from =
                continueToken.isEmpty() ? "" : "&continue=" + URLEncoder.encode(continueToken, StandardCharsets.UTF_8);
        try {
            HttpResponse<String> response = servers.client()
                    .send(
                            HttpRequest.newBuilder(server.resolve(PAGED_LIST_PATH + from))
                                    .header("Authorization", "Bearer " + InProcessServers.ADMIN_TOKEN)
                                    .timeout(REQUEST_TIMEOUT)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Json.parse(response.body()) : null;
        } catch (IOException unreachable) {
            return null;
        }
    }

    private static String nameOf(JsonNode object) {
        return object.path("metadata").path("name").asString();
    }

    private static long resourceVersionOf(JsonNode object) {
        return Long.parseLong(object.path("metadata").path("resourceVersion").asString());
    }
}
