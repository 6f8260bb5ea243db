package io.davit.apiserver.replicas;

import static io.davit.storage.etcd.LinearizabilityChecker.ABSENT_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.storage.etcd.LinearizabilityChecker;
import io.davit.storage.etcd.LinearizabilityChecker.Action;
import io.davit.storage.etcd.LinearizabilityChecker.Step;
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

/** Clients that read and write the same ConfigMaps through random servers, and record the results. */
final class RecordingClients {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final int KEY_COUNT = 6;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration COOLDOWN = Duration.ofSeconds(3);
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(15);

    private final ServerCluster servers;
    private final Map<String, List<Step>> historyByKey = new ConcurrentHashMap<>();
    /** The time until which an unresponsive server is skipped. */
    private final Map<URI, Long> cooldownEndNanosByServer = new ConcurrentHashMap<>();

    private final LongAdder acknowledgedWrites = new LongAdder();
    private final LongAdder rejectedWrites = new LongAdder();
    private volatile boolean stopped;

    /** @param value {@link LinearizabilityChecker#ABSENT_VALUE} when there is no object */
    private record ReadResult(String value, String version) {}

    RecordingClients(ServerCluster servers) {
        this.servers = servers;
    }

    /** Waits until this many more writes are acknowledged. */
    void awaitWrites(int writes) {
        long target = acknowledgedWriteCount() + writes;
        Await.atMost(Duration.ofMinutes(10))
                .alias(writes + " writes")
                .until(this::acknowledgedWriteCount, count -> count >= target);
    }

    void stop() {
        stopped = true;
    }

    long acknowledgedWriteCount() {
        return acknowledgedWrites.sum();
    }

    /** Returns the number of writes that were rejected because etcd was full. */
    long rejectedWriteCount() {
        return rejectedWrites.sum();
    }

    List<String> nonLinearizableKeys() {
        return historyByKey.entrySet().stream()
                .filter(each -> !LinearizabilityChecker.isLinearizable(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Runs until stopped. The number determines the operations. */
    void run(int number) throws InterruptedException {
        Random random = new Random(number);
        for (int i = 0; !stopped; i++) {
            String name = "register-" + random.nextInt(KEY_COUNT);
            ReadResult lastRead = read(name, random);
            if (lastRead != null && random.nextInt(3) > 0) {
                boolean delete = !lastRead.value.equals(ABSENT_VALUE) && random.nextInt(6) == 0;
                write(name, lastRead, delete ? ABSENT_VALUE : number + "." + i, random);
            }
            Thread.sleep(REQUEST_INTERVAL);
        }
    }

    /** Returns null if there was no response. */
    private @Nullable ReadResult read(String name, Random random) throws InterruptedException {
        long startTime = System.nanoTime();
        HttpResponse<String> response = send(random, "GET", CONFIG_MAPS_PATH + "/" + name, "");
        if (response == null || (response.statusCode() != 200 && response.statusCode() != 404)) {
            return null;
        }
        JsonNode object = Json.parse(response.body());
        ReadResult lastRead = response.statusCode() == 404
                ? new ReadResult(ABSENT_VALUE, "")
                : new ReadResult(
                        object.path("data").path("value").asString(),
                        object.path("metadata").path("resourceVersion").asString());
        recordOperation(name, startTime, new Action.Read(lastRead.value));
        return lastRead;
    }

    private void write(String name, ReadResult lastRead, String value, Random random) throws InterruptedException {
        Action.Write write = new Action.Write(lastRead.value, value);
        long startTime = System.nanoTime();
        HttpResponse<String> response = lastRead.value.equals(ABSENT_VALUE)
                ? send(random, "POST", CONFIG_MAPS_PATH, configMapJson(name, "", value))
                : value.equals(ABSENT_VALUE)
                        ? send(random, "DELETE", CONFIG_MAPS_PATH + "/" + name, versionPrecondition(lastRead.version))
                        : send(
                                random,
                                "PUT",
                                CONFIG_MAPS_PATH + "/" + name,
                                configMapJson(name, lastRead.version, value));
        String responseBody = response == null ? "" : response.body();
        switch (response == null ? 0 : response.statusCode()) {
            case 200, 201 -> {
                acknowledgedWrites.increment();
                recordOperation(name, startTime, write);
            }
            case 404 -> recordOperation(name, startTime, new Action.Read(ABSENT_VALUE));
            case 409 -> recordOperation(name, startTime, new Action.Conflict(lastRead.value));
            case 429, 503 -> {
                // The write was rejected. The linearizability check fails if it took effect.
            }
            case 500 -> {
                assertThat(responseBody).contains("etcd is full");
                rejectedWrites.increment();
                // etcd applies the writes that it committed before it raised the alarm, and still reports the error.
                recordOperation(name, new Step(startTime, Long.MAX_VALUE, write));
            }
            case 0, 504 -> recordOperation(name, new Step(startTime, Long.MAX_VALUE, write));
            default -> throw new AssertionError("a write was answered with " + responseBody);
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

    private static String configMapJson(String name, String version, String value) {
        return "{\"metadata\":{\"name\":\"%s\",\"resourceVersion\":\"%s\"},\"data\":{\"value\":\"%s\"}}"
                .formatted(name, version, value);
    }

    private static String versionPrecondition(String version) {
        return "{\"preconditions\":{\"resourceVersion\":\"" + version + "\"}}";
    }

    /** Returns null if there was no response. */
    private @Nullable HttpResponse<String> send(Random random, String method, String path, String body)
            throws InterruptedException {
        URI server = servers.url(random.nextInt(servers.count()));
        if (server == null || System.nanoTime() < cooldownEndNanosByServer.getOrDefault(server, Long.MIN_VALUE)) {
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
                                    .timeout(REQUEST_TIMEOUT)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
        } catch (IOException unreachable) {
            cooldownEndNanosByServer.put(server, System.nanoTime() + COOLDOWN.toNanos());
            return null;
        }
    }
}
