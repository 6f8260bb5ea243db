package io.davit.locations.location;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupLocation.ObjectLock;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.operator.Events;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.WriteProbe;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.Protection;
import io.davit.repository.blobstore.Protection.Lock;
import io.davit.repository.blobstore.ReadOnlyBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens the repositories of backup locations. */
public final class LocationResolver {

    private final ClusterClient api;
    private final EncryptionKeys encryptionKeys;
    private final ClusterIdentity clusterIdentity;
    private final DefaultLocation defaultLocation;
    private final String operatorNamespace;
    private final Function<Path, BlobStore> directoryStoreFactory;
    private final InstantSource clock;

    /**
     * @param operatorNamespace the operator's namespace
     * @param directoryStoreFactory opens a directory as a blob store
     */
    public LocationResolver(
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            String operatorNamespace,
            Function<Path, BlobStore> directoryStoreFactory,
            InstantSource clock) {
        this.api = api;
        this.encryptionKeys = new EncryptionKeys(api, events);
        this.clusterIdentity = new ClusterIdentity(api, operatorNamespace);
        this.defaultLocation = defaultLocation;
        this.operatorNamespace = operatorNamespace;
        this.directoryStoreFactory = directoryStoreFactory;
        this.clock = clock;
    }

    public ClusterIdentity clusterIdentity() {
        return clusterIdentity;
    }

    /** Returns the directory in which a Backup's runs are stored; empty for a remote location. */
    public Optional<Path> findDirectory(Backup backup) {
        String namespace = backup.getMetadata().getNamespace();
        LocalObjectReference reference = backup.getSpec().locationRef();
        return reference == null
                ? Optional.of(defaultLocation.defaultDirectory())
                : Optional.ofNullable(
                                requireLocation(namespace, reference).getSpec().directory())
                        .map(directory -> defaultLocation.resolveDirectory(namespace, directory.path()));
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
            WriteProbe probe =
                    writable ? repository.probeWriteAccess() : new WriteProbe(false, new Protection.Unknown());
            if (writable) {
                encryptionKeys
                        .loadPreviousKey(location)
                        .ifPresent(previous -> repository.rotateKey(previous, encryptionKeys.loadKey(location)));
            }
            List<RepositoryException> problems = repository.findCorruption();
            if (!problems.isEmpty() && writable) {
                repository.assessDamage();
                problems = repository.findCorruption();
            }
            if (!problems.isEmpty()) {
                throw problems.getFirst();
            }
            Protection protection = probe.protection();
            return new BackupLocation.Status(
                    repository.storedBytes(),
                    repository.runs().size(),
                    probe.deletesDenied() ? true : null,
                    protection instanceof Protection.Unknown ? null : protection instanceof Protection.Versioned,
                    protection instanceof Protection.Versioned(Lock lock) ? toStatus(lock) : null);
        }
    }

    private static ObjectLock toStatus(Lock lock) {
        return switch (lock) {
            case Lock.None _ -> ObjectLock.None;
            case Lock.Unreadable _ -> ObjectLock.Unknown;
            case Lock.LegalHold _ -> ObjectLock.LegalHold;
            case Lock.Retention retention -> retention.compliance() ? ObjectLock.Compliance : ObjectLock.Governance;
        };
    }

    /** Returns the named location. A missing one is a retryable failure, because it may not have been created yet. */
    public BackupLocation requireLocation(String locationNamespace, LocalObjectReference reference) {
        return api.get(BackupLocation.class, locationNamespace, reference.getName())
                .orElseThrow(() -> new Waiting(
                        "Missing",
                        "BackupLocation %s/%s does not exist".formatted(locationNamespace, reference.getName())));
    }

    /**
     * Opens a location that is referenced from a namespace.
     *
     * @param reference null for the operator's default location
     */
    public Repository open(String locationNamespace, @Nullable LocalObjectReference reference) {
        if (reference != null) {
            BackupLocation location = requireLocation(locationNamespace, reference);
            return open(location, openBlobStore(location));
        }
        Path defaultDirectory = defaultLocation.defaultDirectory();
        Path keyFile = defaultLocation.keyFile();
        BlobStore blobStore = directoryStoreFactory.apply(defaultDirectory);
        if (keyFile == null) {
            encryptionKeys.requireDefaultKeyIfInUse(operatorNamespace, blobStore);
        }
        KeyEncryptionKey key = keyFile == null
                ? encryptionKeys.loadOrCreateDefaultKey(operatorNamespace, null)
                : EncryptionKeys.loadKey(keyFile);
        return Repository.open(blobStore, key, clock).forCluster(clusterIdentity::identify);
    }

    /**
     * Returns a Secret that a location references. A missing one is a retryable failure, because it may not have been
     * created yet.
     */
    public Secret getSecret(BackupLocation location, LocalObjectReference reference) {
        return encryptionKeys.getSecret(location.getMetadata().getNamespace(), reference);
    }

    static boolean isReadOnly(BackupLocation location) {
        return Boolean.TRUE.equals(location.getSpec().readOnly());
    }

    private Repository open(BackupLocation location, BlobStore blobStore) {
        String namespace = location.getMetadata().getNamespace();
        if (location.getSpec().encryption() == null) {
            encryptionKeys.requireDefaultKeyIfInUse(namespace, blobStore);
        }
        if (EncryptionKeys.usesDefaultKey(location)
                && location.getSpec().directory() == null
                && !isReadOnly(location)) {
            encryptionKeys.requireSavedDefaultKeyIfNew(namespace, blobStore);
        }
        try {
            return open(location, blobStore, encryptionKeys.loadKey(location));
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.WrongKey) {
                throw e;
            }
            return open(
                    location,
                    blobStore,
                    encryptionKeys.loadPreviousKey(location).orElseThrow(() -> e));
        }
    }

    private Repository open(BackupLocation location, BlobStore blobStore, KeyEncryptionKey key) {
        if (!isReadOnly(location)) {
            return Repository.open(blobStore, key, clock).forCluster(clusterIdentity::identify);
        }
        String message = "BackupLocation %s is read-only: use another location, or remove spec.readOnly"
                .formatted(Resources.name(location));
        return Repository.openExisting(new ReadOnlyBlobStore(blobStore, message), key, clock)
                .forCluster(clusterIdentity::identify);
    }

    private BlobStore openBlobStore(BackupLocation location) {
        BackupLocation.Spec spec = location.getSpec();
        if (spec.directory() != null) {
            return directoryStoreFactory.apply(defaultLocation.resolveDirectory(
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
