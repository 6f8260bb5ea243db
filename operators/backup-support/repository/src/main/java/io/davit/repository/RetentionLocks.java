package io.davit.repository;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.Protection;
import io.davit.repository.blobstore.Protection.Lock;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.RunCatalog;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunStorageId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds out what a store allows to delete. Azure, Cloud Storage and bucket policies deny a delete. S3 Object Lock
 * accepts it and hides the file, so there the lock has to be read. Each file's lock expires separately.
 */
record RetentionLocks(BlobStore blobStore, RunCatalog catalog, InstantSource clock) {

    private static final String PROBE_PREFIX = "probe/";

    /** Writes and deletes a test file. No further one is written while an earlier one cannot be deleted. */
    WriteProbe probe() {
        for (BlobStore.BlobInfo earlier : blobStore.list(PROBE_PREFIX)) {
            if (!blobStore.deleteIfAllowed(earlier.name())) {
                return new WriteProbe(true, blobStore.protection(earlier.name()));
            }
        }
        String probe = PROBE_PREFIX + UUID.randomUUID();
        blobStore.create(probe, new byte[1]);
        Protection protection = blobStore.protection(probe);
        boolean deleted = blobStore.deleteIfAllowed(probe);
        return new WriteProbe(!deleted || lockedUntil(protection).isPresent(), protection);
    }

    /** @throws RepositoryException with {@link Reason#Denied} if a lock on any of the run's records is in force */
    void requireNoLock(RunId id, RunStorageId run) {
        Stream.concat(
                        Stream.of(run.manifestFile()),
                        blobStore.list(run.verificationPrefix()).stream().map(BlobStore.BlobInfo::name))
                .flatMap(file -> lockedUntil(blobStore.protection(file)).stream())
                .max(Comparator.naturalOrder())
                .ifPresent(until -> {
                    throw new RepositoryException(
                            Reason.Denied,
                            until.equals(Instant.MAX)
                                    ? "run %s is under a legal hold; delete it when that is removed".formatted(id)
                                    : "run %s is locked until %s; delete it after that".formatted(id, until));
                });
    }

    /**
     * Deletes files that the run does not need: its writer's marker, and a spare copy of its latest verification record.
     * That is its newest file, whose lock expires last.
     *
     * @throws RepositoryException with {@link Reason#Denied} if the store refuses
     */
    void rehearseDeletion(RunStorageId run) {
        blobStore.delete(run.markerFile());
        List<String> copies = catalog.latestVerificationFiles(run);
        if (copies.size() > 1) {
            blobStore.delete(copies.getLast());
        }
    }

    /** Returns the end of a lock that is in force; {@link Instant#MAX} for a legal hold. */
    private Optional<Instant> lockedUntil(Protection protection) {
        if (!(protection instanceof Protection.Versioned(Lock lock))) {
            return Optional.empty();
        }
        return switch (lock) {
            case Lock.Retention retention -> Optional.of(retention.until()).filter(clock.instant()::isBefore);
            case Lock.LegalHold _ -> Optional.of(Instant.MAX);
            // A delete destroys nothing here, and refusing it would stop retention in every bucket with versioning.
            case Lock.None _, Lock.Unreadable _ -> Optional.empty();
        };
    }
}
