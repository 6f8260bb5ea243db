package io.davit.repository.restic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.repository.blobstore.BlobContent;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.restic.format.Blob;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.BlobReader;
import io.davit.repository.restic.format.FileNode;
import io.davit.repository.restic.format.IndexFile;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.restic.format.SnapshotFile;
import io.davit.repository.restic.format.TreeWalker;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Repairs the backups in one restic repository from any intact copy of their chunks, and rebuilds their index, snapshot
 * and inventory files. It deletes no data. An inventory is replaced by deleting it first, which is safe to interrupt:
 * without one, readers search all packs and garbage collection keeps them all.
 */
final class VolumeRepairer implements AutoCloseable {

    /** Followed by a digest of the files with which a repair has failed, so that it is repeated only with others. */
    private static final String ATTEMPT_MARKER_PREFIX = "davit/unrepaired-";

    /** The packs that hold a backup's chunks, and whether they hold all. */
    private record Coverage(Set<BlobIndex.Pack> packs, boolean complete) {}

    private final ResticRepository repository;
    private final VolumeIntegrityChecker checker;
    private final BlobIndex index = new BlobIndex();
    private final Map<String, Long> intactFiles = new HashMap<>();
    private final Set<String> readFiles = new HashSet<>();

    VolumeRepairer(ResticRepository repository) {
        this.repository = repository;
        this.checker = new VolumeIntegrityChecker(repository);
    }

    /**
     * @param backups all backups in the repository
     * @return false if nothing was attempted
     */
    boolean repair(List<VolumeBackup> backups) {
        List<VolumeBackup> damaged = backups.stream()
                .filter(each -> checker.findProblem(each.volume()).isPresent())
                .toList();
        Map<String, Long> existing = repository.list("");
        if (damaged.isEmpty() || existing.containsKey(attemptMarker(existing))) {
            return false;
        }
        repository.initialize(existing.keySet());
        Map<String, Long> listed = new HashMap<>();
        backups.forEach(each -> listed.putAll(inventoryOf(each).fileSizes()));
        intactFiles.putAll(checker.intactFiles(listed));
        IndexLoader.load(repository, intactFiles, index);
        salvage(existing, listed);
        boolean whole = true;
        for (VolumeBackup backup : damaged) {
            whole &= repair(backup);
        }
        repository.list(ATTEMPT_MARKER_PREFIX).keySet().forEach(repository::deleteMarker);
        if (!whole) {
            repository.createMarker(attemptMarker(existing));
        }
        return true;
    }

    private static String attemptMarker(Map<String, Long> files) {
        Map<String, Long> relevant = new TreeMap<>(files);
        relevant.keySet()
                .removeIf(file -> file.startsWith(ATTEMPT_MARKER_PREFIX)
                        || file.startsWith(ResticRepository.SCRUBBED_MARKER_PREFIX));
        return ATTEMPT_MARKER_PREFIX + ContentHash.of(relevant.toString().getBytes(UTF_8));
    }

    private VolumeInventory inventoryOf(VolumeBackup backup) {
        return repository.readInventory(backup.volume().inventory()).orElse(VolumeInventory.EMPTY);
    }

    /** Copies the readable blobs of corrupt packs, unless an intact pack has them. */
    private void salvage(Map<String, Long> existing, Map<String, Long> listed) {
        Map<String, Long> sources = new HashMap<>(listed);
        sources.keySet()
                .removeIf(file -> !existing.containsKey(file)
                        || (file.startsWith(ResticRepository.PACKS_FOLDER) && intactFiles.containsKey(file)));
        try (BlobIndex corrupt = new BlobIndex()) {
            IndexLoader.load(repository, sources, corrupt);
            BlobReader reader = repository.newBlobReader(corrupt, _ -> {});
            for (BlobIndex.Pack pack : corrupt.packs()) {
                PackFile copy = new PackFile();
                pack.blobs().forEach(number -> {
                    Blob blob = corrupt.getBlob(number);
                    if (index.find(blob.id(), blob.isTree()) == BlobIndex.ABSENT) {
                        IndexLoader.tryRead(() -> reader.readRaw(number)).ifPresent(stored -> copy.add(blob, stored));
                    }
                    if (copy.size() >= PackCompactor.PACK_SIZE) {
                        flush(copy);
                    }
                });
                flush(copy);
            }
        }
    }

    private void flush(PackFile pack) {
        if (pack.size() > 0) {
            byte[] content = pack.finish(repository.key());
            String file = store(ResticRepository.packFile(ContentHash.of(content)), content);
            IndexLoader.load(repository, Map.of(file, (long) content.length), index);
        }
    }

    /** Returns whether the backup is whole. One that is not still lists the packs that replace some of its chunks. */
    private boolean repair(VolumeBackup backup) {
        VolumeInventory before = inventoryOf(backup);
        Coverage coverage = findPacks(ContentHash.parse(backup.volume().tree()));
        Set<String> files = coverage.packs().stream()
                .map(pack -> ResticRepository.packFile(pack.id()))
                .collect(Collectors.toCollection(HashSet::new));
        List<String> adopted = files.stream()
                .filter(file -> !before.fileSizes().containsKey(file))
                .toList();
        boolean whole = coverage.complete() && readBack(adopted);
        if ((!whole && (adopted.isEmpty() || before.fileSizes().isEmpty()))
                || !repository.deleteIfAllowed(backup.volume().inventory())) {
            return false;
        }
        Map<String, Long> sizes = new HashMap<>(whole ? Map.of() : before.fileSizes());
        IndexFile.write(
                repository.key(),
                index,
                coverage.packs(),
                content -> files.add(store(ResticRepository.INDEXES_FOLDER + ContentHash.of(content), content)));
        files.add(snapshotFile(backup, before));
        files.forEach(file -> sizes.put(file, intactFiles.getOrDefault(file, 0L)));
        repository.writeInventory(backup.volume().inventory(), new VolumeInventory(sizes, before.addedFiles()));
        return whole;
    }

    private boolean readBack(List<String> packs) {
        List<String> unread =
                packs.stream().filter(pack -> !readFiles.contains(pack)).toList();
        boolean intact = unread.isEmpty()
                || new VolumeIntegrityChecker(repository).verifyFiles(unread).isEmpty();
        if (intact) {
            readFiles.addAll(unread);
        }
        return intact;
    }

    private Coverage findPacks(ContentHash tree) {
        BitSet used = new BitSet();
        AtomicBoolean complete = new AtomicBoolean(true);
        IntConsumer use = number -> {
            if (number == BlobIndex.ABSENT) {
                complete.set(false);
            } else {
                used.set(number);
            }
        };
        use.accept(index.find(tree, true));
        BlobReader reader = repository.newBlobReader(
                index, pack -> repository.createMarker(ResticRepository.CORRUPT_MARKER_PREFIX + pack));
        try (TreeWalker files = new TreeWalker(
                reader,
                tree,
                file -> file.blobNumbers().anyMatch(number -> number == BlobIndex.ABSENT || !used.get(number)),
                (_, _) -> complete.set(false))) {
            for (FileNode file; (file = files.next()) != null; ) {
                file.blobNumbers().forEach(use);
            }
        }
        return new Coverage(used.stream().mapToObj(index::getPackForBlob).collect(Collectors.toSet()), complete.get());
    }

    private String snapshotFile(VolumeBackup backup, VolumeInventory before) {
        return before.fileSizes().keySet().stream()
                .filter(file -> file.startsWith(ResticRepository.SNAPSHOTS_FOLDER) && intactFiles.containsKey(file))
                .findFirst()
                .orElseGet(() -> {
                    byte[] content = SnapshotFile.encode(
                            repository.key(),
                            ContentHash.parse(backup.volume().tree()),
                            backup.started(),
                            backup.volume().name(),
                            List.of(backup.run()));
                    return store(ResticRepository.SNAPSHOTS_FOLDER + ContentHash.of(content), content);
                });
    }

    private String store(String file, byte[] content) {
        repository.create(file, BlobContent.of(content));
        intactFiles.put(file, (long) content.length);
        return file;
    }

    @Override
    public void close() {
        index.close();
    }
}
