package io.davit.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BaseImageTest {

    private static final String JAVA_LAYER = """
            ./bin -> usr/bin
            ./usr/bin/java -> /etc/alternatives/java
            ./etc/alternatives/java -> ../../opt/jre/bin/java
            ./opt/jre/bin/java = not a program for this machine
            ./opt/jre/release = JAVA_VERSION="25.0.3"
            """;

    @TempDir
    Path tempDir;

    private ImageBuilder builder;

    @BeforeEach
    void createBuilder() throws IOException {
        builder = new ImageBuilder(tempDir.resolve("with space"));
    }

    @AfterEach
    void closeBuilderAndAssertNoTempFiles() {
        builder.close();
        assertThat(tempDir.resolve("with space")).isEmptyDirectory();
    }

    private SavedImage pullTestImage(Architecture architecture, String... layers) throws IOException {
        TestImages.writeArchive(tempDir.resolve(architecture + ".tar"), architecture, layers);
        return builder.pull("tar://" + tempDir.resolve("{arch}.tar"), architecture);
    }

    private Map<String, String> extractFiles(String path, String... layers) throws IOException {
        Path target = tempDir.resolve("copy");
        new ImageFileSystem(pullTestImage(Architecture.AMD64, layers)).copy(path, target);
        Map<String, String> files = new HashMap<>();
        for (var entry : new Layers(Instant.EPOCH).createLayer(target).getEntries()) {
            files.put(entry.getExtractionPath().toString(), Files.readString(entry.getSourceFile()));
        }
        return files;
    }

    @Test
    void upperLayersReplaceAndDeleteFiles() throws IOException {
        assertThat(extractFiles("/a", """
                a/replaced = old
                a/linked => a/replaced
                a/deleted/file = old
                a/opaque/old = old
                ab = outside
                """, """
                a/replaced = new
                a/.wh.deleted = -
                a/opaque/new = new
                a/opaque/.wh..wh..opq = -
                """))
                .isEqualTo(Map.of("/replaced", "new", "/linked", "old", "/opaque/new", "new"));
    }

    @Test
    void resolvesLinksWithinTheImage() throws IOException {
        assertThat(extractFiles("/a", """
                etc/java/file = content
                a/conf -> /etc/java
                a/above -> ../../../etc/java/file
                a/dangling -> /missing
                a/loop -> loop
                a/self -> .
                """)).isEqualTo(Map.of("/conf/file", "content", "/above", "content"));
    }

    @ParameterizedTest
    @EnumSource
    void omitsAotCacheWhenImageJvmCannotRunOnHost(Architecture architecture) throws IOException {
        JavaBaseImage base = JavaBaseImage.inspect(pullTestImage(architecture, JAVA_LAYER), 25, true, builder);

        assertThat(base.fileSystem().findExecutable("java")).contains("/opt/jre/bin/java");
        assertThat(base.trainingJvm()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            opt/jre/release = JAVA_VERSION="21.0.9" | has Java 21.0.9, but the application needs 25
            opt/jre/.wh.release = -                 | is not in a Java runtime
            opt/.wh.jre = -                         | has no java on its PATH
            """)
    void rejectsBaseImageWithoutSuitableJavaRuntime(String change, String message) throws IOException {
        SavedImage image = pullTestImage(Architecture.ARM64, JAVA_LAYER, change);

        assertThatThrownBy(() -> JavaBaseImage.inspect(image, 25, false, builder))
                .hasMessageContaining(message);
    }

    @Test
    void rejectsBaseImageForAnotherArchitecture() throws IOException {
        String base = TestImages.writeArchive(tempDir.resolve("base.tar"), Architecture.ARM64, JAVA_LAYER);

        assertThatThrownBy(() -> builder.pull(base, Architecture.AMD64))
                .hasMessageContaining("is for linux/arm64, not linux/amd64");
    }

    @Test
    void rejectsAFileThatIsNotAnImage() throws IOException {
        Path file = Files.writeString(tempDir.resolve("base.tar"), "text");

        assertThatThrownBy(() -> builder.pull("tar://" + file, Architecture.AMD64))
                .isInstanceOf(ImageBuildException.class)
                .hasMessageContaining(file.toString());
    }
}
