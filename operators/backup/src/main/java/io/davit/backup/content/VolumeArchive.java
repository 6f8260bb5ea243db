package io.davit.backup.content;

import io.davit.copies.command.PodUser;
import io.davit.copies.command.Tar;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the archive of a volume was written. Backups of earlier releases do not have this record.
 *
 * @param image of the data mover
 * @param user who restores the files where root is not admitted; null if unknown
 * @param warnings about files that the archive does not have as they were
 */
public record VolumeArchive(Tar tar, String image, @Nullable PodUser user, List<String> warnings) {

    /** Its field in the {@linkplain DataPath#description description} of the volume. */
    public static final String FIELD = "archive";

    public VolumeArchive {
        warnings = Objects.requireNonNullElse(warnings, List.of());
    }
}
