package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.DefaultPaths;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.locations.location.DefaultLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} option for the default backup location. */
@OptionGroup(Heading.STORAGE)
public final class BackupFlags {

    private static final String DISABLED_KEYWORD = "none";
    private static final String BACKUP_DIRECTORY_NAME = "backups";
    private static final String KEY_FILE_NAME = "backup.key";

    /** The default key file of {@code davit up}, relative to the working directory. */
    public static final Path DEFAULT_KEY_FILE = DefaultPaths.DATA_DIRECTORY.resolve(KEY_FILE_NAME);

    public static final Path DEFAULT_LOCATION = defaultLocation(
                    DefaultPaths.DATA_DIRECTORY.resolve(BACKUP_DIRECTORY_NAME), DefaultPaths.DATA_DIRECTORY)
            .defaultDirectory();

    @Option(
            names = "--backup-dir",
            paramLabel = "DIR",
            description =
                    "The directory for backups that specify no location (default: " + BACKUP_DIRECTORY_NAME
                            + " in the data directory, unless the store is etcd or PostgreSQL); none disables the backup operator.")
    private @Nullable String directory;

    /**
     * Returns the default backup location, or null if the operator is disabled.
     *
     * @param data the data directory, which also holds the key; without one, the key is stored next to the backups
     * @param sharedStore whether other servers may use the same store, so that each would have only some of the runs
     */
    public @Nullable DefaultLocation defaultLocation(@Nullable Path data, boolean sharedStore) {
        if (DISABLED_KEYWORD.equals(directory)) {
            return null;
        }
        if (directory == null && sharedStore) {
            return new DefaultLocation(null, null);
        }
        Path path = directory != null
                ? Path.of(directory)
                : (data == null ? createTempDirectory() : data).resolve(BACKUP_DIRECTORY_NAME);
        return defaultLocation(path, data == null ? path : data);
    }

    private static DefaultLocation defaultLocation(Path backups, Path keys) {
        return new DefaultLocation(backups, keys.resolve(KEY_FILE_NAME));
    }

    /** Creates a temporary directory for an in-memory server. The operating system cleans it up. */
    private static Path createTempDirectory() {
        try {
            return Files.createTempDirectory("davit");
        } catch (IOException e) {
            throw new CommandException(
                    "cannot create a temporary directory for backups: specify one with --backup-dir", e);
        }
    }
}
