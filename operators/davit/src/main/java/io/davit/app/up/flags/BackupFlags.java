package io.davit.app.up.flags;

import io.davit.app.cli.DefaultPaths;
import io.davit.app.cli.Problem;
import io.davit.copies.location.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where {@code davit up} keeps backups that name no location. */
public final class BackupFlags {

    private static final String NONE = "none";
    private static final String FOLDER = "backups";
    private static final String KEY_FILE = "backup.key";

    /** What {@code davit up} uses in the working directory when nothing else is said. */
    public static final Path USUAL_KEY = DefaultPaths.DATA.resolve(KEY_FILE);

    public static final Path USUAL_PLACE =
            home(DefaultPaths.DATA.resolve(FOLDER), DefaultPaths.DATA).own();

    @Option(
            names = "--backup-dir",
            paramLabel = "DIR",
            description = "Where backups go that name no location (default: " + FOLDER
                    + " in the data directory); none runs no backup operator.")
    private @Nullable String directory;

    /**
     * Null for no operator.
     *
     * @param data the data directory, which also has the key; without one the key is beside the backups
     */
    public @Nullable Home home(@Nullable Path data) {
        if (NONE.equals(directory)) {
            return null;
        }
        Path place = directory != null ? Path.of(directory) : (data == null ? temporary() : data).resolve(FOLDER);
        return home(place, data == null ? place : data);
    }

    private static Home home(Path backups, Path keys) {
        return new Home(backups, keys.resolve(KEY_FILE));
    }

    /** For servers that keep nothing on disk. The system clears it away. */
    private static Path temporary() {
        try {
            return Files.createTempDirectory("davit");
        } catch (IOException e) {
            throw new Problem("cannot make a temporary directory for backups: name one with --backup-dir", e);
        }
    }
}
