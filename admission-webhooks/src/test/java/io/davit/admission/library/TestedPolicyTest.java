package io.davit.admission.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.manifest.UnreadableManifestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestedPolicyTest {

    private static final String OBJECT = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

    @TempDir
    private Path directory;

    @Test
    void loadsEachDirectoryWithExamples() throws IOException {
        write("one/policy.yaml", OBJECT);
        write("one/good.yaml", "\uFEFF" + OBJECT.replace("\n", "\r\n"));
        write("one/bad-names.yml", OBJECT + "---\n" + OBJECT);
        write("one/notes.txt", "no manifest");
        write("two/more/bad.json", "{\"apiVersion\":\"v1\",\"kind\":\"Pod\"}");
        write("values.yaml", "replicas: 1\n");
        assertThat(TestedPolicy.findAll(directory))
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
    void explainsTheExpectedExampleFiles() {
        assertThatThrownBy(() -> TestedPolicy.findAll(directory))
                .isInstanceOf(UnreadableManifestException.class)
                .hasMessageContaining("has no examples: add objects in good.yaml and bad.yaml");
    }

    private void write(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
