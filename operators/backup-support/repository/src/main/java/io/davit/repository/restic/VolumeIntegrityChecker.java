package io.davit.repository.restic;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.restic.format.Blob;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.transfer.HeapBudget;
import io.davit.repository.transfer.Parallel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** Checks the files of a restic repository. A corrupt file gets a marker, so that no later backup reuses it. */
final class VolumeIntegrityChecker {

    /** Limits the memory of all checks in the process. */
    private static final int MAX_CONCURRENT_READS = HeapBudget.maxItemsInHeapFraction(5, 24 << 20, 8);

    private static final Semaphore READ_PERMITS = new Semaphore(MAX_CONCURRENT_READS, true);

    private final ResticRepository repository;
    private final Map<String, Long> fileSizes;

    VolumeIntegrityChecker(ResticRepository repository) {
        this.repository = repository;
        this.fileSizes = new ConcurrentHashMap<>(repository.list(""));
    }

    /** Returns the first file of a backup that is lost, truncated or marked as corrupt. */
    Optional<RepositoryException> findProblem(StoredVolume volume) {
        String required = ", and a backup of volume " + volume.name() + " needs it";
        Optional<VolumeInventory> inventory = repository.readInventory(volume.inventory());
        if (inventory.isEmpty()) {
            return Optional.of(repository.corruptFileException(volume.inventory(), "is missing or damaged" + required));
        }
        return inventory.get().fileSizes().entrySet().stream()
                .filter(file -> !file.getValue().equals(fileSizes.get(file.getKey()))
                        || fileSizes.containsKey(corruptionMarkerFile(file.getKey())))
                .map(Map.Entry::getKey)
                .findFirst()
                .map(file -> repository.corruptFileException(
                        file, (fileSizes.containsKey(file) ? "is damaged" : "is missing") + required));
    }

    /** Returns those of the listed files, and of all other packs, that are not known to be lost, truncated or corrupt. */
    Map<String, Long> intactFiles(Map<String, Long> listed) {
        Map<String, Long> intact = new HashMap<>(fileSizes);
        intact.entrySet()
                .removeIf(file -> !ResticRepository.isContentAddressed(file.getKey())
                        || fileSizes.containsKey(corruptionMarkerFile(file.getKey()))
                        || (listed.containsKey(file.getKey())
                                ? !file.getValue().equals(listed.get(file.getKey()))
                                : !file.getKey().startsWith(ResticRepository.PACKS_FOLDER)));
        return intact;
    }

    static String corruptionMarkerFile(String file) {
        return ResticRepository.CORRUPT_MARKER_PREFIX + ResticRepository.parseId(file);
    }

    /** Reads those of the files that exist, and returns an error for each corrupt one. */
    List<RepositoryException> verifyFiles(Collection<String> files) {
        Queue<RepositoryException> problems = new ConcurrentLinkedQueue<>();
        Parallel.forEach(
                concurrency(repository),
                files.stream().filter(fileSizes::containsKey).toList(),
                file -> verifyFile(file).ifPresent(problems::add));
        return List.copyOf(problems);
    }

    static int concurrency(ResticRepository repository) {
        return Math.min(MAX_CONCURRENT_READS, repository.concurrency());
    }

    private Optional<RepositoryException> verifyFile(String file) {
        try {
            requireIntact(repository, file, fileSizes.getOrDefault(file, 0L).intValue());
            if (fileSizes.remove(corruptionMarkerFile(file)) != null) {
                repository.deleteMarker(corruptionMarkerFile(file));
            }
            return Optional.empty();
        } catch (FormatException e) {
            repository.createMarker(corruptionMarkerFile(file));
            fileSizes.put(corruptionMarkerFile(file), 0L);
            return Optional.of(repository.corruptFileException(file, "is damaged: " + e.getMessage()));
        }
    }

    /** @throws FormatException if the file is missing or corrupt */
    static void requireIntact(ResticRepository repository, String file, int size) {
        try {
            READ_PERMITS.acquire();
        } catch (InterruptedException e) {
            throw Parallel.interruptedException(e);
        }
        try {
            verifyHashes(repository, file, size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            READ_PERMITS.release();
        }
    }

    private static void verifyHashes(ResticRepository repository, String file, int size) throws IOException {
        if (size == 0) {
            throw new FormatException("it is empty");
        }
        MessageDigest digest = ContentHash.newDigest();
        Iterable<Blob> blobs = file.startsWith(ResticRepository.PACKS_FOLDER)
                ? PackFile.readHeader(repository.key(), size, repository.rangeReader(file))
                : List.of();
        try (InputStream content = new DigestInputStream(repository.open(file, 0, size), digest)) {
            for (Blob blob : blobs) {
                blob.verify(repository.key(), content);
            }
            content.transferTo(OutputStream.nullOutputStream());
        }
        if (!ContentHash.of(digest).equals(ResticRepository.parseId(file))) {
            throw new FormatException("it does not match its hash");
        }
    }
}
