package io.davit.locations.location;

import io.davit.locations.BackupException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The operator's local backup storage.
 *
 * @param root null if there is none
 * @param keyFile a file with a 32-byte key, created if missing; null to use a Secret in the operator's namespace
 */
public record DefaultLocation(@Nullable Path root, @Nullable Path keyFile) {

    /**
     * Completes this location with the backups and the key in a server's data directory.
     *
     * @param data null if the server shares its store, because each server would then have only some of the runs
     */
    public DefaultLocation orIn(@Nullable Path data) {
        return data == null
                ? this
                : new DefaultLocation(
                        root == null ? data.resolve("backups") : root,
                        keyFile == null ? data.resolve("backup.key") : keyFile);
    }

    /** Returns the directory for backups that specify no location. */
    public Path defaultDirectory() {
        return requireRoot().resolve("own");
    }

    private Path requireRoot() {
        if (root == null) {
            throw new BackupException(
                    "NoLocation",
                    "the operator has no directory for backups: specify a remote BackupLocation in spec.locationRef, or name"
                            + " a directory that all replicas share in davit.backup.directory (davit.etcd-snapshot.directory"
                            + " for the etcd snapshot operator, --backup-dir for davit up)");
        }
        return root;
    }

    /**
     * Returns the directory of a location. Each namespace has its own, because any user might create a BackupLocation.
     */
    Path resolveDirectory(String namespace, String path) {
        Path folder = requireRoot().resolve("namespaces").resolve(namespace);
        try {
            Path relative = Path.of(path);
            boolean escapesRoot = relative.isAbsolute();
            for (Path part : relative) {
                escapesRoot |= part.toString().equals("..") || part.toString().equals(".");
            }
            if (!escapesRoot && !path.isBlank()) {
                return folder.resolve(relative);
            }
        } catch (InvalidPathException e) {
            // reported below
        }
        throw new BackupException(
                "InvalidPath", "spec.directory.path must be a relative path without '..', such as team-a");
    }
}
