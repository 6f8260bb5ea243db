package io.davit.locations.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.locations.BackupException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultLocationTest {

    private static final DefaultLocation LOCATION = new DefaultLocation(Path.of("/backups"), null);

    @Test
    void resolvesSeparateDirectoryPerNamespace() {
        assertThat(LOCATION.defaultDirectory()).isEqualTo(Path.of("/backups/own"));
        assertThat(LOCATION.resolveDirectory("a", "own")).isEqualTo(Path.of("/backups/namespaces/a/own"));
        assertThat(LOCATION.resolveDirectory("a", "x/y..z")).isEqualTo(Path.of("/backups/namespaces/a/x/y..z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "/etc", "..", "../b/x", "x/../../b", "x/..", ".", "x\0"})
    void rejectsPathTraversal(String path) {
        assertThatThrownBy(() -> LOCATION.resolveDirectory("a", path))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("spec.directory.path");
    }

    @Test
    void reportsMissingConfiguration() {
        assertThatThrownBy(() -> new DefaultLocation(null, null).defaultDirectory())
                .hasMessageContaining("davit.backup.directory");
    }

    @Test
    void aDataDirectoryProvidesOnlyWhatIsNotConfigured() {
        Path data = Path.of("/data");

        assertThat(new DefaultLocation(null, null).orIn(data))
                .isEqualTo(new DefaultLocation(data.resolve("backups"), data.resolve("backup.key")));
        assertThat(LOCATION.orIn(data)).isEqualTo(new DefaultLocation(Path.of("/backups"), data.resolve("backup.key")));
        assertThat(LOCATION.orIn(null)).isEqualTo(LOCATION);
    }
}
