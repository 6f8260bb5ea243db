package io.davit.backup.application;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties of the backup operator.
 *
 * @param directory Directory of the default backup location, and parent of all directory BackupLocations. If unset,
 *     every Backup must reference a remote location.
 * @param keyFile File with the 32-byte key that encrypts the default location. By default, a key is generated and
 *     stored in the Secret davit-backup-key in the operator's namespace.
 * @param maxConcurrentRuns Maximum number of concurrent runs. Each run is verified in an in-memory API server.
 */
@ConfigurationProperties("davit.backup")
public record BackupProperties(
        @Nullable Path directory,
        @Nullable Path keyFile,
        @DefaultValue("2") int maxConcurrentRuns) {

    public BackupProperties {
        if (maxConcurrentRuns < 1) {
            throw new IllegalArgumentException(
                    "davit.backup.max-concurrent-runs must be at least 1, not " + maxConcurrentRuns);
        }
    }
}
