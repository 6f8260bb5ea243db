package io.davit.storage.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateStoreTest {

    @Test
    void keepsOtherUsersOutOfAnExistingStoreAndItsCheckpoint(@TempDir Path temp) throws IOException {
        Path directory = temp.resolve("store");
        Path checkpoint = temp.resolve("checkpoint");
        EmbeddedStore.open(directory).close();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        try (EmbeddedStore store = EmbeddedStore.open(directory)) {
            store.checkpoint(checkpoint);
        }

        for (Path each : List.of(directory, checkpoint)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                    .isEqualTo("rwx------");
        }
    }
}
