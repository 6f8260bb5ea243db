package io.davit.etcd.application;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Where snapshots of etcd are kept.
 *
 * @param directory Where copies go that name no BackupLocation, and those of locations that are directories. Without it every snapshot has to name a location elsewhere.
 * @param keyFile The 32 bytes that copies in the operator's own location are encrypted with. By default a key is made and kept in the Secret davit-backup-key of the operator's namespace.
 * @param scratchDirectory Where snapshots are verified. It needs space for two etcd databases and the changes between two snapshots. By default the JVM's temporary directory.
 */
@ConfigurationProperties("davit.etcd-snapshot")
public record EtcdSnapshotProperties(
        @Nullable Path directory,
        @Nullable Path keyFile,
        @Nullable Path scratchDirectory) {

    /** Spring Boot does not resolve placeholders in a {@code @DefaultValue}. */
    Path scratchDirectoryOrDefault() {
        return scratchDirectory == null ? Path.of(System.getProperty("java.io.tmpdir")) : scratchDirectory;
    }
}
