package io.davit.repository.restic;

import io.davit.repository.blobstore.BlobStore.BlobInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the unreferenced files of restic repositories, for one garbage collection. The small config and key files are
 * never among them, because a new backup could not avoid their names.
 */
public final class VolumeGarbageFinder {

    /**
     * @param files the files that no run needs
     * @param resumable the names of those that a backup in progress, or the next one, may use
     */
    public record UnreferencedFiles(List<BlobInfo> files, Set<String> resumable) {}

    private final Map<String, List<BlobInfo>> filesByFolder;
    private final Function<String, ResticRepository> repositoryFactory;

    VolumeGarbageFinder(List<BlobInfo> files, Function<String, ResticRepository> repositoryFactory) {
        int start = VolumeRepositories.FOLDER.length();
        this.filesByFolder = files.stream()
                .filter(file -> file.name().indexOf('/', start) > 0)
                .collect(Collectors.groupingBy(
                        file -> file.name().substring(0, file.name().indexOf('/', start))));
        this.repositoryFactory = repositoryFactory;
    }

    /** Returns the rank of a file in the order of deletion, in which restic never sees a reference to a deleted file. */
    public static int deletionOrder(String name) {
        if (name.contains("/" + ResticRepository.SNAPSHOTS_FOLDER)) {
            return 0;
        }
        return name.contains("/" + ResticRepository.INDEXES_FOLDER) ? 1 : 2;
    }

    /**
     * @param volumes those of all committed runs
     * @param writers the storage ID prefix of each writer in progress, by its ID
     * @param resumableSince interrupted backups that began earlier are abandoned
     */
    public UnreferencedFiles findUnreferenced(
            Collection<StoredVolume> volumes, Map<Long, String> writers, Instant resumableSince) {
        Map<String, List<StoredVolume>> committed = VolumeRepositories.groupByRepository(volumes);
        UnreferencedFiles unreferenced = new UnreferencedFiles(new ArrayList<>(), new HashSet<>());
        filesByFolder.forEach((folder, listed) -> {
            ResticRepository repository = repositoryFactory.apply(folder);
            Map<String, BlobInfo> files = listed.stream()
                    .collect(Collectors.toMap(file -> file.name().substring(folder.length() + 1), file -> file));
            boolean unfinished = writers.values().stream()
                            .anyMatch(series -> folder.startsWith(VolumeRepositories.FOLDER + series))
                    || ResticRepository.parseMarkerSuffixes(files.keySet(), ResticRepository.IN_PROGRESS_MARKER_PREFIX)
                            .anyMatch(second -> second > resumableSince.getEpochSecond());
            retainUnreferenced(repository, files.keySet(), committed.getOrDefault(folder, List.of()));
            unreferenced.files().addAll(files.values());
            if (unfinished) {
                excludeFilesOfDeletedRuns(repository, files.keySet(), writers.keySet());
                files.values().forEach(file -> unreferenced.resumable().add(file.name()));
            }
        });
        return unreferenced;
    }

    private static void retainUnreferenced(ResticRepository repository, Set<String> files, List<StoredVolume> volumes) {
        // A marker outlives its corrupt file.
        files.stream()
                .filter(ResticRepository::isContentAddressed)
                .map(VolumeIntegrityChecker::corruptionMarkerFile)
                .filter(files::contains)
                .toList()
                .forEach(files::remove);
        files.removeIf(file -> !ResticRepository.isContentAddressed(file)
                && Stream.of(
                                ResticRepository.INVENTORY_PREFIX,
                                ResticRepository.VERIFIED_MARKER_PREFIX,
                                ResticRepository.IN_PROGRESS_MARKER_PREFIX,
                                ResticRepository.CORRUPT_MARKER_PREFIX)
                        .noneMatch(file::startsWith));
        for (StoredVolume volume : volumes) {
            files.remove(volume.inventory());
            files.remove(volume.verifiedMarker());
            // Without its inventory, a run may need any file.
            repository
                    .readInventory(volume.inventory())
                    .ifPresentOrElse(
                            inventory -> files.removeAll(inventory.fileSizes().keySet()), files::clear);
        }
    }

    /** Removes the files of deleted runs, so that space is freed even if a backup is always in progress. */
    private static void excludeFilesOfDeletedRuns(ResticRepository repository, Set<String> files, Set<Long> writers) {
        List<String> expired = files.stream()
                .filter(file -> file.startsWith(ResticRepository.INVENTORY_PREFIX)
                        && writers.stream().map(VolumeWriter::inventoryFile).noneMatch(file::equals))
                .toList();
        for (String file : expired) {
            files.remove(file);
            repository
                    .readInventory(file)
                    .ifPresent(
                            inventory -> files.removeAll(inventory.fileSizes().keySet()));
        }
    }
}
