package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.locations.location.ClusterIdentity;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After an upgrade, a cluster keeps the ID that release ba523a39 has recorded, and so its backups remain its own. */
@Tag("slow")
class ReleasedClusterIdentityTest {

    @ParameterizedTest
    @CsvSource({"original, 38cc6464-7629-4592-b60c-a7c479180a3e", "copy, 38cc6464-7629-4592-b60c-a7c479180a3e.8735b38c"
    })
    void keepsTheRecordedId(String fixture, String id) throws IOException {
        Store store = MemoryStore.create();
        Json.parse(Files.readAllBytes(Path.of("src/test/resources/releases/ba523a39", fixture + ".json")))
                .properties()
                .forEach(object -> store.compareAndSet(object.getKey(), 0, Json.bytes(object.getValue())));

        try (TestServer server = new TestServer(store)) {
            ClusterClient api = ClusterClient.of(server.adminClient(), Duration.ofSeconds(30));

            assertThat(new ClusterIdentity(api, "default").identify(List.of()).cluster())
                    .isEqualTo(id);
        }
    }
}
