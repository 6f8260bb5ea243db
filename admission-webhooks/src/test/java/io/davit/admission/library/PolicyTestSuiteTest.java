package io.davit.admission.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.manifest.UnreadableManifestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyTestSuiteTest {

    private static final String CONFIG_MAP_YAML = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

    @TempDir
    private Path directory;

    @Test
    void loadsEachDirectoryWithExamples() throws IOException {
        write("one/policy.yaml", CONFIG_MAP_YAML);
        write("one/good.yaml", "\uFEFF" + CONFIG_MAP_YAML.replace("\n", "\r\n"));
        write("one/bad-names.yml", CONFIG_MAP_YAML + "---\n" + CONFIG_MAP_YAML);
        write("one/notes.txt", "no manifest");
        write("two/more/bad.json", "{\"apiVersion\":\"v1\",\"kind\":\"Pod\"}");
        write("values.yaml", "replicas: 1\n");
        assertThat(PolicyTestSuite.findAll(directory))
                .satisfiesExactly(
                        one -> {
                            assertThat(one.manifests()).hasSize(1);
                            assertThat(one.goodExamples()).hasSize(1);
                            assertThat(one.badExamples())
                                    .extracting(each -> each.line())
                                    .containsExactly(1, 5);
                        },
                        two -> assertThat(two.badExamples()).hasSize(1));
    }

    @Test
    void rejectsDirectoryWithoutExampleFiles() {
        assertThatThrownBy(() -> PolicyTestSuite.findAll(directory))
                .isInstanceOf(UnreadableManifestException.class)
                .hasMessageContaining("has no examples: add objects in good.yaml and bad.yaml");
    }

    private void write(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
