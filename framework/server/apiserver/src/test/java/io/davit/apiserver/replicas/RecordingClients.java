package io.davit.apiserver.replicas;

import static io.davit.storage.etcd.Linearizability.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.storage.etcd.Linearizability;
import io.davit.storage.etcd.Linearizability.Action;
import io.davit.storage.etcd.Linearizability.Step;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Clients that read and write the same ConfigMaps, each time at any of the servers, and note what they are told. */
final class RecordingClients {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final int KEYS = 6;
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Duration COOLDOWN = Duration.ofSeconds(3);
    private static final Duration INTERVAL = Duration.ofMillis(15);

    private final Servers servers;
    private final Map<String, List<Step>> historyByKey = new ConcurrentHashMap<>();
    /** Until when nobody asks a server that has not answered. */
    private final Map<URI, Long> skippedUntil = new ConcurrentHashMap<>();

    private final LongAdder acknowledgedWrites = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private volatile boolean done;

    /** @param value {@link Linearizability#ABSENT} when there is no object */
    private record ReadResult(String value, String version) {}

    RecordingClients(Servers servers) {
        this.servers = servers;
    }

    /** Waits until this many more writes are acknowledged. */
    void awaitWrites(int writes) {
        long target = acknowledgedWrites() + writes;
        Await.atMost(Duration.ofMinutes(10))
                .alias(writes + " writes")
                .until(this::acknowledgedWrites, count -> count >= target);
    }

    void stop() {
        done = true;
    }

    /** How many writes were acknowledged. */
    long acknowledgedWrites() {
        return acknowledgedWrites.sum();
    }

    /** How many were refused because etcd was full. */
    long rejected() {
        return rejected.sum();
    }

    /** The objects of which no order of events explains what the clients were told. */
    List<String> nonLinearizableKeys() {
        return historyByKey.entrySet().stream()
                .filter(each -> !Linearizability.isLinearizable(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Until stopped; what it does follows from the number. */
    void run(int number) throws InterruptedException {
        Random random = new Random(number);
        for (int i = 0; !done; i++) {
            String name = "register-" + random.nextInt(KEYS);
            ReadResult seen = read(name, random);
            if (seen != null && random.nextInt(3) > 0) {
                boolean delete = !seen.value.equals(ABSENT) && random.nextInt(6) == 0;
                write(name, seen, delete ? ABSENT : number + "." + i, random);
            }
            Thread.sleep(INTERVAL);
        }
    }

    /** Null when there was no answer. */
    private @Nullable ReadResult read(String name, Random random) throws InterruptedException {
        long startTime = System.nanoTime();
        HttpResponse<String> response = send(random, "GET", CONFIG_MAPS + "/" + name, "");
        if (response == null || (response.statusCode() != 200 && response.statusCode() != 404)) {
            return null;
        }
        JsonNode object = Json.parse(response.body());
        ReadResult seen = response.statusCode() == 404
                ? new ReadResult(ABSENT, "")
                : new ReadResult(
                        object.path("data").path("value").asString(),
                        object.path("metadata").path("resourceVersion").asString());
        recordOperation(name, startTime, new Action.Read(seen.value));
        return seen;
    }

    private void write(String name, ReadResult seen, String value, Random random) throws InterruptedException {
        Action.Write write = new Action.Write(seen.value, value);
        long startTime = System.nanoTime();
        HttpResponse<String> response = seen.value.equals(ABSENT)
                ? send(random, "POST", CONFIG_MAPS, object(name, "", value))
                : value.equals(ABSENT)
                        ? send(random, "DELETE", CONFIG_MAPS + "/" + name, versionPrecondition(seen.version))
                        : send(random, "PUT", CONFIG_MAPS + "/" + name, object(name, seen.version, value));
        String said = response == null ? "" : response.body();
        switch (response == null ? 0 : response.statusCode()) {
            case 200, 201 -> {
                acknowledgedWrites.increment();
                recordOperation(name, startTime, write);
            }
            case 404 -> recordOperation(name, startTime, new Action.Read(ABSENT));
            case 409 -> recordOperation(name, startTime, new Action.Conflict(seen.value));
            case 429, 503 -> {
                // It says that nothing was written, which the judge notices if something was.
            }
            case 500 -> {
                assertThat(said).contains("etcd is full");
                rejected.increment();
                // etcd applies the writes that it committed before it raised the alarm, and still reports the error.
                recordOperation(name, new Step(startTime, Long.MAX_VALUE, write));
            }
            case 0, 504 -> recordOperation(name, new Step(startTime, Long.MAX_VALUE, write));
            default -> throw new AssertionError("a write was answered with " + said);
        }
    }

    private void recordOperation(String name, long startTime, Action action) {
        recordOperation(name, new Step(startTime, System.nanoTime(), action));
    }

    private void recordOperation(String name, Step step) {
        historyByKey.compute(name, (unused, steps) -> {
            List<Step> all = steps == null ? new ArrayList<>() : steps;
            all.add(step);
            return all;
        });
    }

    private static String object(String name, String version, String value) {
        return "{\"metadata\":{\"name\":\"%s\",\"resourceVersion\":\"%s\"},\"data\":{\"value\":\"%s\"}}"
                .formatted(name, version, value);
    }

    private static String versionPrecondition(String version) {
        return "{\"preconditions\":{\"resourceVersion\":\"" + version + "\"}}";
    }

    /** Null when no answer came. */
    private @Nullable HttpResponse<String> send(Random random, String method, String path, String body)
            throws InterruptedException {
        URI server = servers.url(random.nextInt(servers.count()));
        if (server == null || System.nanoTime() < skippedUntil.getOrDefault(server, Long.MIN_VALUE)) {
            return null;
        }
        try {
            return servers.client()
                    .send(
                            HttpRequest.newBuilder(server.resolve(path))
                                    .version(HttpClient.Version.HTTP_1_1)
                                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                                    .header("Authorization", "Bearer " + InProcessServers.ADMIN_TOKEN)
                                    .header("Content-Type", "application/json")
                                    .timeout(TIMEOUT)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
        } catch (IOException away) {
            skippedUntil.put(server, System.nanoTime() + COOLDOWN.toNanos());
            return null;
        }
    }
}
