package io.davit.cri;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.api.ContainerdImage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImportedImagesTest {

    @Test
    void excludesOlderNamesAndConcurrentChanges() {
        List<ContainerdImage> before = List.of(image("web:old", "a", 1), image("web:1", "a", 1));
        List<ContainerdImage> after = List.of(
                image("web:old", "a", 1),
                image("web:1", "a", 2),
                image("web:latest", "a", 2),
                image("sha256:id", "a", 2),
                image("unnamed.invalid/this@a", "a", 2),
                image("unnamed.invalid/other@a", "a", 2),
                image("pulled:1", "b", 2));

        assertThat(ImportedImages.between(before, after, "unnamed.invalid/this"))
                .isEqualTo(new ImportedImages(List.of("web:1", "web:latest"), List.of("unnamed.invalid/this@a"), 1));
    }

    private static ContainerdImage image(String name, String digest, int updatedAt) {
        return new ContainerdImage(name, digest, Instant.ofEpochSecond(updatedAt));
    }
}
