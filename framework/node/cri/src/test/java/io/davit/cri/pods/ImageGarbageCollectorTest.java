package io.davit.cri.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.api.CriClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageGarbageCollectorTest {

    @Test
    void collectsOldUnusedImagesUntilEnoughSpaceIsFree(@TempDir Path folder) throws IOException {
        Instant now = Instant.parse("2026-01-01T12:00:00Z");
        try (CriClient unconnected = new CriClient(folder.resolve("socket"))) {
            ImageGarbageCollector pulled = new ImageGarbageCollector(folder, unconnected);
            for (Map.Entry<String, Integer> age : Map.of("used", 50, "oldest", 40, "older", 30, "old", 20, "new", 1)
                    .entrySet()) {
                pulled.markPulled(age.getKey());
                Files.setLastModifiedTime(
                        folder.resolve(age.getKey()), FileTime.from(now.minus(Duration.ofMinutes(age.getValue()))));
            }
            List<CriClient.Image> all = Stream.of("loaded", "new", "old", "older", "oldest", "used")
                    .map(id -> new CriClient.Image(id, List.of(), 10, Optional.empty(), ""))
                    .toList();

            assertThat(pulled.selectImagesToRemove(all, Set.of("used"), 15, now))
                    .extracting(CriClient.Image::id)
                    .containsExactly("oldest", "older");
            assertThat(pulled.selectImagesToRemove(all, Set.of("used"), 1_000, now))
                    .extracting(CriClient.Image::id)
                    .containsExactly("oldest", "older", "old");
        }
    }
}
