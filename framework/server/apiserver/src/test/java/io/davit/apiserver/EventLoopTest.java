package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.storage.Store;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No request blocks the event loops that all connections share. */
@Tag("e2e")
class EventLoopTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final int OBJECT_COUNT = 4_000;
    private static final Duration MAX_BLOCKING_TIME = Duration.ofMillis(100);

    private static final List<String> MEDIA_TYPES = List.of(
            "application/json",
            "application/yaml",
            "application/vnd.kubernetes.protobuf",
            "application/json;as=Table;v=v1;g=meta.k8s.io",
            "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io");

    /** The CPU time that each event loop has spent in Davit's code without yielding. */
    private final Map<Long, Long> cpuTimeByThread = new HashMap<>();

    private final ThreadMXBean threadMxBean = ManagementFactory.getThreadMXBean();

    @Test
    void isNeverBlockedUnderMixedLoad() throws Exception {
        try (TestApiServer server = TestApiServer.start();
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            seedConfigMaps(server.store());
            List<Future<HttpResponse<Void>>> responses = new ArrayList<>();
            for (String mediaType : MEDIA_TYPES) {
                responses.add(clients.submit(() -> list(server, CONFIG_MAPS_PATH, mediaType)));
                responses.add(clients.submit(() -> list(server, CONFIG_MAPS_PATH + "?labelSelector=a%3Db", mediaType)));
            }
            responses.add(clients.submit(() -> list(server, "/openapi/v2", "application/json")));

            List<String> blocked = new ArrayList<>();
            Await.atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> {
                        blocked.addAll(findBlockedEventLoops());
                        return responses.stream().allMatch(Future::isDone);
                    });

            for (Future<HttpResponse<Void>> each : responses) {
                assertThat(each.get().statusCode()).isEqualTo(200);
            }
            assertThat(blocked).isEmpty();
        }
    }

    private static void seedConfigMaps(Store store) {
        for (int i = 0; i < OBJECT_COUNT; i++) {
            String object =
                    "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"map-%d\",\"namespace\":\"default\",\"labels\":{\"a\":\"b\"}},\"data\":{\"text\":\"%s\"}}"
                            .formatted(i, "x".repeat(1_000));
            store.compareAndSet("/registry/configmaps/default/map-" + i, 0, object.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static HttpResponse<Void> list(TestApiServer server, String path, String mediaType) throws Exception {
        return server.client()
                .send(
                        server.newRequest(path, TestApiServer.ADMIN_TOKEN)
                                .header("Accept", mediaType)
                                .build(),
                        BodyHandlers.discarding());
    }

    /**
     * Returns the event loops that have run Davit's code for too long, except to send prepared data. Measures CPU
     * time, because the machine may pause for other reasons.
     */
    private List<String> findBlockedEventLoops() {
        List<String> blocked = new ArrayList<>();
        for (ThreadInfo thread : threadMxBean.dumpAllThreads(false, false)) {
            if (!thread.getThreadName().startsWith("davit-http")) {
                continue;
            }
            long used = threadMxBean.getThreadCpuTime(thread.getThreadId());
            boolean inDavitCode = Arrays.stream(thread.getStackTrace())
                    .map(StackTraceElement::getClassName)
                    .anyMatch(name -> name.startsWith("io.davit") && !name.contains("BackpressuredBody"));
            if (!inDavitCode) {
                cpuTimeByThread.put(thread.getThreadId(), used);
            } else if (used - cpuTimeByThread.getOrDefault(thread.getThreadId(), used) > MAX_BLOCKING_TIME.toNanos()) {
                blocked.add(thread.toString());
            }
        }
        return blocked;
    }
}
