package io.davit.crds;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.build.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The definitions that administrators apply are those that the classes make. {@code -Ddavit.crds.update} makes them anew. */
class ManifestsTest {

    private static final Path MANIFESTS_DIRECTORY = Path.of("manifests");

    @Test
    void checkedInManifestsMatchGeneratedCrds(@TempDir Path folder) throws IOException {
        if (System.getProperty("davit.crds.update") != null) {
            generate(MANIFESTS_DIRECTORY);
        }
        generate(folder);

        assertThat(readFiles(MANIFESTS_DIRECTORY)).isEqualTo(readFiles(folder)).hasSize(11);
    }

    private static void generate(Path crdDirectory) {
        List<String> warnings = new ArrayList<>();
        Generation.run(
                Map.of(
                        "classes",
                        "target/classes",
                        "definitions",
                        crdDirectory.toString(),
                        "strictEmbeddedTypes",
                        "false"),
                warnings::add);
        assertThat(warnings).isEmpty();
    }

    private static Map<String, String> readFiles(Path folder) throws IOException {
        Map<String, String> contentByFileName = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                contentByFileName.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return contentByFileName;
    }
}
