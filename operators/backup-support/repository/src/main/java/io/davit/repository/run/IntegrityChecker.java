package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.pack.PackId;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeRepositories;
import io.davit.repository.transfer.Parallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects corruption that is visible in listings and manifests. */
public final class IntegrityChecker {

    private final BlobStore blobStore;
    private final RunCatalog catalog;
    private final VolumeRepositories volumeRepositories;

    public IntegrityChecker(BlobStore blobStore, RunCatalog catalog, VolumeRepositories volumeRepositories) {
        this.blobStore = blobStore;
        this.catalog = catalog;
        this.volumeRepositories = volumeRepositories;
    }

    public List<RepositoryException> findCorruption() {
        List<RepositoryException> problems = new ArrayList<>(catalog.list("").problems());
        checkRuns("").stream().flatMap(Finding::problems).forEach(problems::add);
        return problems;
    }

    /** The lost or corrupt files that one run needs. */
    record Finding(
            RunStorageId storageId,
            RunId run,
            List<RepositoryException> entries,
            Map<StoredVolume, RepositoryException> volumes) {

        Stream<RepositoryException> problems() {
            return Stream.concat(entries.stream(), volumes.values().stream());
        }
    }

    /** Checks each readable run whose storage ID has this prefix. */
    List<Finding> checkRuns(String prefix) {
        // The order matters, because runs may be committed concurrently.
        List<RunStorageId> storageIds = catalog.listStorageIds(prefix);
        if (storageIds.isEmpty()) {
            return List.of();
        }
        PackListing packs = new PackListing(blobStore);
        Map<StoredVolume, RepositoryException> damaged = findCorruptVolumes(prefix);
        return Parallel.map(blobStore.concurrency(), storageIds, storageId -> check(storageId, packs, damaged)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Map<StoredVolume, RepositoryException> findCorruptVolumes(String prefix) {
        return volumeRepositories.findCorruption(catalog.list(prefix).readableRuns().stream()
                .flatMap(run -> run.volumes().stream())
                .toList());
    }

    private Optional<Finding> check(
            RunStorageId storageId, PackListing packs, Map<StoredVolume, RepositoryException> damaged) {
        try {
            Manifest manifest = catalog.readManifest(storageId);
            List<RepositoryException> problems =
                    List.copyOf(packs.findDamaged(storageId, manifest).values());
            Map<StoredVolume, RepositoryException> volumes = new LinkedHashMap<>();
            manifest.run().volumes().forEach(volume -> volumes.computeIfAbsent(volume, damaged::get));
            return Optional.of(new Finding(storageId, manifest.run().id(), problems, volumes));
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public static Map<String, Long> listPackSizes(BlobStore blobStore) {
        return blobStore.list(PackId.FOLDER).stream().collect(Collectors.toMap(BlobInfo::name, BlobInfo::size));
    }
}
