package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveDatabaseDetectorTest {

    @ParameterizedTest
    @CsvSource({
        "app/my notes, ./app/my notes",
        "app/my notes-wal, ./app/my notes",
        "app/my notes-journal, ./app/my notes",
        "pg/base/1, ./pg/base/1",
        "pg/server.log,",
        "pg/cache,",
        "app/photo,"
    })
    void detectsChangesToDatabaseFilesOnly(
            String written, @Nullable String expected, @TempDir Path volume, @TempDir Path temp) throws IOException {
        Files.createDirectories(volume.resolve("pg/base"));
        Files.createDirectories(volume.resolve("app"));
        Files.writeString(volume.resolve("pg/PG_VERSION"), "17");
        Files.writeString(volume.resolve("app/my notes"), "SQLite format 3\0");
        LiveDatabaseDetector databases = new LiveDatabaseDetector(
                script -> new String(
                        new ProcessBuilder("sh", "-c", script)
                                .directory(volume.toFile())
                                .start()
                                .getInputStream()
                                .readAllBytes(),
                        StandardCharsets.UTF_8),
                temp.resolve("started").toString(),
                new ExcludedPaths(List.of("*/cache", "*notes")));
        assertThat(databases.databaseMarkerFile()).contains("./pg/PG_VERSION");
        assertThat(databases.findModifiedDatabaseFile()).isEmpty();

        Files.writeString(volume.resolve(written), "more", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Files.setLastModifiedTime(
                volume.resolve(written), FileTime.from(Instant.now().plusSeconds(1)));

        assertThat(databases.modificationWarnings().toString().contains(written))
                .isEqualTo(!written.equals("pg/cache"));
        assertThat(databases.findModifiedDatabaseFile()).isEqualTo(Optional.ofNullable(expected));
    }
}
