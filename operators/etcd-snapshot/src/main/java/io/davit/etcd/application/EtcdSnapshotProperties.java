package io.davit.etcd.application;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties of the etcd snapshot operator.
 *
 * @param directory Directory for snapshots that specify no BackupLocation, and for locations of type directory. If
 *     unset, every snapshot must specify a remote location.
 * @param keyFile File with the 32-byte key that encrypts snapshots in the default location. By default, a key is
 *     generated and stored in the Secret davit-backup-key in the operator's namespace.
 * @param scratchDirectory Directory in which snapshots are verified. It needs space for two etcd databases and the
 *     changes between two snapshots. Defaults to the JVM's temporary directory.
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
