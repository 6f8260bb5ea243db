package io.davit.backup.content;

import io.davit.locations.command.PodUser;
import io.davit.locations.command.Tar;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a volume's archive was written. Absent in backups of earlier releases.
 *
 * @param image the data mover image
 * @param user the user that restores the files if root is not allowed; null if unknown
 * @param warnings warnings about files that were not archived exactly
 */
public record VolumeArchive(Tar tar, String image, @Nullable PodUser user, List<String> warnings) {

    /** The name of this record's field in the volume's {@linkplain DataPath#descriptorPath descriptor}. */
    public static final String DESCRIPTOR_FIELD = "archive";

    public VolumeArchive {
        warnings = Objects.requireNonNullElse(warnings, List.of());
    }
}
