package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.PackId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a location's listing shows of its packs: their sizes, which are known to be corrupt, and which are repaired. */
final class PackListing {

    private final BlobStore blobStore;
    private final Map<String, Long> sizes;
    private final Set<String> corrupt;
    private final Set<String> repairs;

    PackListing(BlobStore blobStore) {
        this.blobStore = blobStore;
        this.sizes = IntegrityChecker.listPackSizes(blobStore);
        this.corrupt = blobStore.list(BlockReader.CORRUPT_MARKER_FOLDER).stream()
                .map(marker -> BlockReader.packFileForCorruptMarker(marker.name()))
                .collect(Collectors.toSet());
        this.repairs =
                blobStore.list(PackRepairer.FOLDER).stream().map(BlobInfo::name).collect(Collectors.toSet());
    }

    /** Returns an error for each damaged pack of a run, unless the run has been found whole despite it. */
    Map<PackId, RepositoryException> findDamaged(RunStorageId run, Manifest manifest) {
        Map<PackId, RepositoryException> damaged = new LinkedHashMap<>();
        manifest.packs()
                .forEach((pack, usage) -> describeDamage(pack.fileName(), usage.storedBytes())
                        .filter(_ -> !repairs.contains(repairMarker(run, pack)))
                        .ifPresent(damage -> damaged.put(
                                pack,
                                new RepositoryException(
                                        sizes.containsKey(pack.fileName())
                                                ? RepositoryException.Reason.Damaged
                                                : RepositoryException.Reason.Missing,
                                        "%s/%s %s, and run %s needs it; recover it from a replica, or take a new backup"
                                                .formatted(
                                                        blobStore,
                                                        pack.fileName(),
                                                        damage,
                                                        manifest.run().id())))));
        return damaged;
    }

    /** Returns the file that marks a run as whole despite a pack's damage. It no longer applies if the pack's size changes. */
    String repairMarker(RunStorageId run, PackId pack) {
        return PackRepairer.fileName(
                pack, "whole-%x-%x".formatted(run.writerId(), sizes.getOrDefault(pack.fileName(), 0L)));
    }

    private Optional<String> describeDamage(String file, long expectedSize) {
        Long size = sizes.get(file);
        if (size == null) {
            return Optional.of("is missing");
        }
        if (size != expectedSize) {
            return Optional.of("has " + size + " bytes instead of " + expectedSize);
        }
        return corrupt.contains(file) ? Optional.of("is damaged") : Optional.empty();
    }
}
