package io.davit.repository.restic;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The restic repositories of one location. */
public final class VolumeRepositories {

    /** Earlier releases neither read nor delete anything in this folder. */
    static final String FOLDER = "restic/";

    /** Repairs take turns, because two could replace the same inventory. */
    private static final Lock REPAIR_LOCK = new ReentrantLock();

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;

    public VolumeRepositories(BlobStore blobStore, DerivedKeys derivedKeys) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
    }

    /** Returns the password with which plain restic opens all of them. No data mover receives it. */
    public String password() {
        return ResticRepository.derivePassword(derivedKeys);
    }

    /**
     * Returns the folder of a volume's repository.
     *
     * @param series the storage ID prefix of its series
     */
    public String folderFor(String series, String cluster, String volume) {
        return FOLDER + series + derivedKeys.obfuscateName("volume " + cluster + " " + volume, 16);
    }

    public VolumeReader openReader(StoredVolume volume) {
        return new VolumeReader(open(volume.repository()), volume);
    }

    /**
     * Begins the backup of a volume. The run's writer marker must exist.
     *
     * @param isMarkedForDeletion tests whether garbage collection may delete a file of the blob store
     */
    public VolumeWriter beginBackup(
            String folder,
            VolumeWriter.RunContext target,
            Optional<VolumeWriter.ParentBackup> parent,
            Predicate<String> isMarkedForDeletion) {
        return new VolumeWriter(open(folder), target, parent, isMarkedForDeletion);
    }

    /** Records that no interrupted backup of the volume remains to be resumed. */
    public void markCommitted(StoredVolume volume) {
        open(volume.repository()).deleteInProgressMarkers();
    }

    /** Returns the first file of each volume that is lost, truncated or known to be corrupt. Reads no packs. */
    public Map<StoredVolume, RepositoryException> findCorruption(Collection<StoredVolume> volumes) {
        Map<StoredVolume, RepositoryException> problems = new HashMap<>();
        groupByRepository(volumes).forEach((folder, matching) -> {
            VolumeIntegrityChecker check = new VolumeIntegrityChecker(open(folder));
            matching.forEach(volume -> check.findProblem(volume).ifPresent(problem -> problems.put(volume, problem)));
        });
        return problems;
    }

    /**
     * Reads the share of the volumes' files that is due, so that each is read once in a number of days, and marks the corrupt ones.
     *
     * @param since when the oldest of the backups was made
     */
    public List<RepositoryException> scrub(Collection<StoredVolume> volumes, int days, Instant since, Instant now) {
        return groupByRepository(volumes).entrySet().stream()
                .flatMap(each -> VolumeScrubber.scrub(open(each.getKey()), each.getValue(), days, since, now).stream())
                .toList();
    }

    /**
     * Repairs the repositories of damaged volumes as far as possible.
     *
     * @param backups at least all backups in those repositories
     * @return false if nothing was attempted
     */
    public boolean repair(Collection<StoredVolume> damaged, List<VolumeBackup> backups) {
        boolean attempted = false;
        for (String folder : groupByRepository(damaged).keySet()) {
            REPAIR_LOCK.lock();
            try (VolumeRepairer repairer = new VolumeRepairer(open(folder))) {
                attempted |= repairer.repair(backups.stream()
                        .filter(each -> each.volume().repository().equals(folder))
                        .toList());
            } catch (RepositoryException e) {
                // A full location must still get to its retention, which frees space.
                if (e.reason() != Reason.NoSpace) {
                    throw e;
                }
            } finally {
                REPAIR_LOCK.unlock();
            }
        }
        return attempted;
    }

    /** Lists the files for a garbage collection. */
    public VolumeGarbageFinder newGarbageFinder() {
        return new VolumeGarbageFinder(blobStore.list(FOLDER), this::open);
    }

    static Map<String, List<StoredVolume>> groupByRepository(Collection<StoredVolume> volumes) {
        return volumes.stream().collect(Collectors.groupingBy(StoredVolume::repository));
    }

    private ResticRepository open(String folder) {
        return new ResticRepository(blobStore, derivedKeys, folder);
    }
}
