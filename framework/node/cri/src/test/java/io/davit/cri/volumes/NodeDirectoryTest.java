package io.davit.cri.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDirectoryTest {

    @Test
    void lostVolumeDoesNotReturnEmptyUntilSomeoneCreatesIt(@TempDir Path root) throws IOException {
        NodeDirectory directory = new NodeDirectory(root);
        Path volume = directory.persistentVolumesDirectory().resolve("pvc-1");
        directory.createPersistentVolumeOnce(volume);
        Files.delete(volume);

        assertThatThrownBy(() -> directory.createPersistentVolumeOnce(volume)).hasMessageContaining("pvc-1 is gone");
        assertThat(volume).doesNotExist();

        Files.createDirectory(volume);
        assertThatNoException().isThrownBy(() -> directory.createPersistentVolumeOnce(volume));
    }
}
