package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.locations.location.DefaultLocation;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BackupFlagsTest {

    private static final Path DATA = Path.of("data");

    @Test
    void onlyAStoreInTheDataDirectoryHasItsBackupsThere() {
        assertThat(new BackupFlags().defaultLocation(DATA, false))
                .isEqualTo(new DefaultLocation(DATA.resolve("backups"), DATA.resolve("backup.key")));
        assertThat(new BackupFlags().defaultLocation(DATA, true)).isEqualTo(new DefaultLocation(null, null));
    }

    @Test
    void aSharedStoreUsesTheDirectoryThatTheUserNames() {
        BackupFlags flags = CommandLine.populateCommand(new BackupFlags(), "--backup-dir", "mounted");

        assertThat(flags.defaultLocation(DATA, true))
                .isEqualTo(new DefaultLocation(Path.of("mounted"), DATA.resolve("backup.key")));
    }
}
