package io.davit.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LayersTest {

    @Test
    void usesUnixPathsAndPermissionsOnWindows() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path root = windows.getPath("C:\\My Projects\\root");
            Files.createFile(Files.createDirectories(root.resolve("usr\\bin")).resolve("davit"));
            Files.createFile(Files.createDirectories(root.resolve("usr\\lib")).resolve("davit.jar"));
            Layers layers = new Layers(Instant.EPOCH);
            layers.setModificationTimes(root);

            assertThat(layers.createLayer(root).getEntries())
                    .map(entry -> entry.getPermissions().toOctalString() + " " + entry.getExtractionPath())
                    .containsExactly("755 /usr/bin/davit", "644 /usr/lib/davit.jar");
        }
    }
}
