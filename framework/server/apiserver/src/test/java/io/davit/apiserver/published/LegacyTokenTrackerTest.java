package io.davit.apiserver.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class LegacyTokenTrackerTest {

    private static JsonNode readStored(MemoryStore store, String key) {
        return Json.parse(store.get("/registry/" + key).orElseThrow().value());
    }

    private static LegacyTokenTracker trackerAt(String day, Registry registry) {
        return new LegacyTokenTracker(registry, Clock.fixed(Instant.parse(day + "T12:00:00Z"), ZoneOffset.UTC));
    }

    @Test
    void recordsTheDateOfLastUse() throws Exception {
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            trackerAt("2026-01-02", registry).startTracking();
            trackerAt("2026-03-04", registry).startTracking();
            assertThat(readStored(store, "configmaps/kube-system/kube-apiserver-legacy-service-account-token-tracking")
                            .at("/data/since")
                            .asString())
                    .isEqualTo("2026-01-02");

            new ServerManagedObject(registry, new GroupVersionResource("", "v1", "secrets"), "default", "robot")
                    .createOrUpdate(secret -> secret);
            trackerAt("2026-03-04", registry).recordUse("default", "robot");

            Await.atMost(Duration.ofSeconds(10))
                    .alias("the Secret is labeled")
                    .until(() -> !readStored(store, "secrets/default/robot")
                            .at("/metadata/labels")
                            .isMissingNode());
            assertThat(readStored(store, "secrets/default/robot")
                            .at("/metadata/labels/kubernetes.io~1legacy-token-last-used")
                            .asString())
                    .isEqualTo("2026-03-04");
        }
    }
}
