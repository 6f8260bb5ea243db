package io.davit.locations.location;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.operator.Events;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.ReadOnlyBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens the repositories of backup locations. */
public final class LocationResolver {

    private final ClusterClient api;
    private final EncryptionKeys keys;
    private final ClusterIdentity identity;
    private final DefaultLocation defaultLocation;
    private final String namespace;
    private final Function<Path, BlobStore> directories;
    private final InstantSource clock;

    /**
     * @param namespace the operator's namespace
     * @param directories opens a directory as a blob store
     */
    public LocationResolver(
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            String namespace,
            Function<Path, BlobStore> directories,
            InstantSource clock) {
        this.api = api;
        this.keys = new EncryptionKeys(api, events);
        this.identity = new ClusterIdentity(api, namespace);
        this.defaultLocation = defaultLocation;
        this.namespace = namespace;
        this.directories = directories;
        this.clock = clock;
    }

    public Repository open(Backup backup) {
        return open(backup.getMetadata().getNamespace(), backup.getSpec().locationRef());
    }

    public Repository open(Restore restore) {
        return open(restore.getMetadata().getNamespace(), restore.getSpec().locationRef());
    }

    /** Checks that the location can be opened and, unless it is read-only, written, and checks it for corruption.
     * Carries out a key rotation. */
    public BackupLocation.Status check(BackupLocation location) {
        try (Repository repository = open(location, openBlobStore(location))) {
            boolean writable = !repository.isReadOnly();
            boolean deletesDenied = writable && !repository.probeWriteAccess();
            if (writable) {
                keys.previousKey(location)
                        .ifPresent(previous -> repository.rotateKey(previous, keys.loadKey(location)));
            }
            List<RepositoryException> problems = repository.findCorruption();
            if (!problems.isEmpty()) {
                if (writable) {
                    repository.invalidateDamagedRuns();
                }
                throw problems.getFirst();
            }
            return new BackupLocation.Status(
                    repository.storedBytes(), repository.runs().size(), deletesDenied ? true : null);
        }
    }

    /** Returns the named location. A missing one is a retryable failure, because it may not have been created yet. */
    public BackupLocation find(String location, LocalObjectReference reference) {
        return api.get(BackupLocation.class, location, reference.getName())
                .orElseThrow(() -> new Waiting(
                        "Missing", "BackupLocation %s/%s does not exist".formatted(location, reference.getName())));
    }

    /**
     * Opens a location that is referenced from a namespace.
     *
     * @param reference null for the operator's default location
     */
    public Repository open(String path, @Nullable LocalObjectReference reference) {
        if (reference != null) {
            BackupLocation location = find(path, reference);
            return open(location, openBlobStore(location));
        }
        Path defaultDirectory = defaultLocation.defaultDirectory();
        Path keyFile = defaultLocation.keyFile();
        KeyEncryptionKey key = keyFile == null ? keys.defaultKey(namespace, null) : EncryptionKeys.loadKey(keyFile);
        return Repository.open(directories.apply(defaultDirectory), key, clock).forCluster(identity::identify);
    }

    /**
     * Returns a Secret that a location references. A missing one is a retryable failure, because it may not have been
     * created yet.
     */
    public Secret getSecret(BackupLocation location, LocalObjectReference reference) {
        return keys.getSecret(location.getMetadata().getNamespace(), reference);
    }

    static boolean isReadOnly(BackupLocation location) {
        return Boolean.TRUE.equals(location.getSpec().readOnly());
    }

    private Repository open(BackupLocation location, BlobStore blobStore) {
        try {
            return open(location, blobStore, keys.loadKey(location));
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.WrongKey) {
                throw e;
            }
            return open(location, blobStore, keys.previousKey(location).orElseThrow(() -> e));
        }
    }

    private Repository open(BackupLocation location, BlobStore blobStore, KeyEncryptionKey key) {
        if (!isReadOnly(location)) {
            return Repository.open(blobStore, key, clock).forCluster(identity::identify);
        }
        String message = "BackupLocation %s is read-only: use another location, or remove spec.readOnly"
                .formatted(Resources.name(location));
        return Repository.openExisting(new ReadOnlyBlobStore(blobStore, message), key, clock)
                .forCluster(identity::identify);
    }

    private BlobStore openBlobStore(BackupLocation location) {
        BackupLocation.Spec spec = location.getSpec();
        if (spec.directory() != null) {
            return directories.apply(defaultLocation.resolveDirectory(
                    location.getMetadata().getNamespace(), spec.directory().path()));
        }
        return new ObjectStores(reference -> getSecret(location, reference), System.getenv())
                .open(spec)
                .orElseThrow(() -> new BackupException(
                        "NoCopies",
                        "BackupLocation %s is a Git repository, which supports only exporting objects"
                                .formatted(Resources.name(location))));
    }
}
