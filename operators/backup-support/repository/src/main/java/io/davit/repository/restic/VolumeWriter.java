package io.davit.repository.restic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.repository.blobstore.BlobContent;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.restic.format.Blob;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.restic.format.IndexFile;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.restic.format.SnapshotFile;
import io.davit.repository.transfer.HeapBudget;
import io.davit.repository.transfer.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds one backup to a volume's restic repository. A data mover uploads packs through a {@linkplain #openView view}, as
 * often as it is interrupted, and {@link #finish} then writes the index, the snapshot and the inventory.
 */
public final class VolumeWriter implements AutoCloseable {

    /** Limits the memory of all writers in the process. */
    private static final Semaphore FINISH_PERMITS =
            new Semaphore(HeapBudget.maxItemsInHeapFraction(4, 30 << 20, 8), true);

    /** Held while the header of an upload is in memory, because it can be as large as 16 MiB. */
    private static final Object PACK_HEADER_LOCK = new Object();

    private static final int PERMIT_TIMEOUT_MINUTES = 5;

    /** Follows what is added to the location. */
    public interface Listener {

        void onStored(long bytes);

        void onFinished(StoredVolume volume);
    }

    /**
     * The run that the backup belongs to.
     *
     * @param volume {@code NAMESPACE/PVC}
     * @param writerId the ID of the run's writer
     */
    public record RunContext(String volume, String run, long writerId, Instant time, Listener listener) {}

    /** The previous backup of the volume. */
    public record ParentBackup(StoredVolume volume, Instant started) {}

    private final ResticRepository repository;
    private final RunContext runContext;
    private final BlobIndex index;
    private final UploadVerifier uploadVerifier;

    /** The sizes of the files that the backup may use. */
    private final Map<String, Long> usableFileSizes = new ConcurrentHashMap<>();

    private final Set<String> verifiedFiles;
    private final Set<ContentHash> uploadedPacks = ConcurrentHashMap.newKeySet();
    private final Map<String, List<ContentHash>> packsByIndexFile;
    private final Optional<ContentHash> parentTree;
    private final long parentStartSecond;
    private volatile @Nullable ContentHash snapshotTree;

    VolumeWriter(
            ResticRepository repository,
            RunContext runContext,
            Optional<ParentBackup> parent,
            Predicate<String> isMarkedForDeletion) {
        this.repository = repository;
        this.runContext = runContext;
        this.uploadVerifier = new UploadVerifier(repository);
        Map<String, Long> existing = repository.list("");
        repository.initialize(existing.keySet());
        repository.createMarker(
                ResticRepository.IN_PROGRESS_MARKER_PREFIX + runContext.time().getEpochSecond());

        VolumeInventory previous = parent.flatMap(
                        each -> repository.readInventory(each.volume().inventory()))
                .orElse(VolumeInventory.EMPTY);
        long previousStart = parent.map(each -> each.started().getEpochSecond()).orElse(0L);
        this.parentStartSecond = previousStart;
        boolean resuming = previous.fileSizes().isEmpty()
                || ResticRepository.parseMarkerSuffixes(existing.keySet(), ResticRepository.IN_PROGRESS_MARKER_PREFIX)
                        .anyMatch(second -> second > previousStart);
        existing.forEach((file, size) -> {
            boolean desired = previous.fileSizes().containsKey(file)
                    ? size.equals(previous.fileSizes().get(file))
                    : resuming && file.startsWith(ResticRepository.PACKS_FOLDER);
            if (desired
                    && ResticRepository.isContentAddressed(file)
                    && !existing.containsKey(VolumeIntegrityChecker.corruptionMarkerFile(file))
                    && !isMarkedForDeletion.test(repository.toBlobName(file))) {
                usableFileSizes.put(file, size);
            }
        });
        boolean parentVerified = parent.filter(
                        each -> existing.containsKey(each.volume().verifiedMarker()))
                .isPresent();
        this.verifiedFiles = usableFileSizes.keySet().stream()
                .filter(file -> previous.fileSizes().containsKey(file)
                        && (parentVerified || !previous.addedFiles().contains(file)))
                .collect(Collectors.toSet());
        // Without a parent, restic reads all files, and uploads only the chunks that the index lacks.
        this.parentTree = parent.filter(_ -> !previous.fileSizes().isEmpty()
                        && usableFileSizes
                                .keySet()
                                .containsAll(previous.fileSizes().keySet()))
                .map(each -> ContentHash.parse(each.volume().tree()));
        this.index = new BlobIndex();
        try {
            this.packsByIndexFile = IndexLoader.load(repository, usableFileSizes, index);
        } catch (RuntimeException e) {
            index.close();
            throw e;
        }
    }

    static String inventoryFile(long writer) {
        return ResticRepository.INVENTORY_PREFIX + HexFormat.of().toHexDigits(writer);
    }

    /** Returns an append-only repository with the previous backup and the packs of interrupted attempts. */
    public ResticRepositoryView openView() {
        snapshotTree = null;
        return new ResticRepositoryView(repository, index, usableFileSizes, parentTree, this);
    }

    /**
     * Like {@link #openView()}, but the first backup of each period gets no parent, so that restic reads every file. The
     * periods of different volumes begin at different times.
     */
    public ResticRepositoryView openRereadingView(Duration period) {
        long offset = ContentHash.of(runContext.volume().getBytes(UTF_8)).word0() % period.toSeconds();
        boolean due = (parentStartSecond + offset) / period.toSeconds()
                != (runContext.time().getEpochSecond() + offset) / period.toSeconds();
        snapshotTree = null;
        return new ResticRepositoryView(repository, index, usableFileSizes, parentTree.filter(_ -> !due), this);
    }

    /** Stores a pack whose hash has been checked. */
    void addPack(ContentHash id, BlobContent content) {
        withPackHeader(content, _ -> {});
        store(ResticRepository.packFile(id), content);
        if (!index.hasPack(id) && uploadedPacks.add(id)) {
            uploadVerifier.submit(ResticRepository.packFile(id), content.size());
            // On another thread, because the interrupt that ends a session would close the index's files.
            CompletableFuture.runAsync(
                            () -> withPackHeader(content, blobs -> index.addPack(id, blobs.iterator())),
                            Thread::startVirtualThread)
                    .join();
        }
    }

    private void withPackHeader(BlobContent pack, Consumer<Iterable<Blob>> action) {
        synchronized (PACK_HEADER_LOCK) {
            action.accept(PackFile.readHeader(repository.key(), pack.size(), pack::read));
        }
    }

    void addSnapshot(byte[] content) {
        snapshotTree = SnapshotFile.readTree(repository.key(), content);
    }

    /**
     * Checks that every file of the data mover's snapshot is complete, and adds the snapshot to the run.
     *
     * @param bytes the total size of the files
     * @throws FormatException if the data mover's upload is invalid
     * @throws RepositoryException with {@link Reason#Abandoned} if reused data is corrupt, which the next attempt avoids
     */
    public StoredVolume finish(long bytes) {
        ContentHash root = snapshotTree;
        if (root == null) {
            throw new FormatException("the data mover stored no snapshot");
        }
        Set<ContentHash> packs;
        boolean acquired = acquirePermit();
        try {
            packs = new PackCompactor(
                            repository.key(),
                            index,
                            repository.newBlobReader(index, this::onCorruptPack),
                            this::addPack)
                    .compact(root);
        } finally {
            FINISH_PERMITS.release(acquired ? 1 : 0);
        }
        Set<String> files = writeIndex(packs);
        packs.forEach(pack -> files.add(ResticRepository.packFile(pack)));
        byte[] snapshot = SnapshotFile.encode(
                repository.key(), root, runContext.time(), runContext.volume(), List.of(runContext.run()));
        String snapshotId = ContentHash.of(snapshot).toString();
        files.add(store(ResticRepository.SNAPSHOTS_FOLDER + snapshotId, BlobContent.of(snapshot)));
        usableFileSizes.keySet().retainAll(files);
        files.removeAll(verifiedFiles);
        files.removeAll(uploadVerifier.finish());

        StoredVolume volume = new StoredVolume(
                runContext.volume(),
                repository.folder(),
                snapshotId,
                root.toString(),
                inventoryFile(runContext.writerId()),
                bytes);
        repository.writeInventory(volume.inventory(), new VolumeInventory(usableFileSizes, files));
        runContext.listener().onFinished(volume);
        return volume;
    }

    /** The wait is limited, so that the huge volumes of one namespace cannot block the others. */
    private static boolean acquirePermit() {
        try {
            return FINISH_PERMITS.tryAcquire(PERMIT_TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            throw Parallel.interruptedException(e);
        }
    }

    private void onCorruptPack(ContentHash pack) {
        repository.createMarker(ResticRepository.CORRUPT_MARKER_PREFIX + pack);
        if (!uploadedPacks.contains(pack)) {
            throw new RepositoryException(
                    Reason.Abandoned,
                    repository.toBlobName(ResticRepository.packFile(pack))
                            + " is damaged, so the run starts again without it");
        }
    }

    /** Returns index files that list exactly these packs. Small ones are merged whenever the packs have changed. */
    private Set<String> writeIndex(Set<ContentHash> packs) {
        Map<ContentHash, BlobIndex.Pack> unlisted = new LinkedHashMap<>();
        index.packs().stream().filter(pack -> packs.contains(pack.id())).forEach(pack -> unlisted.put(pack.id(), pack));
        boolean unchanged = packs.equals(
                packsByIndexFile.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        Set<String> files = new HashSet<>();
        packsByIndexFile.forEach((file, listed) -> {
            long blobs = listed.stream()
                    .flatMap(id -> Stream.ofNullable(unlisted.get(id)))
                    .mapToLong(pack -> pack.end() - pack.first())
                    .sum();
            if (packs.containsAll(listed) && (unchanged || blobs >= IndexFile.TARGET_BLOB_COUNT)) {
                files.add(file);
                listed.forEach(unlisted::remove);
            }
        });
        IndexFile.write(
                repository.key(),
                index,
                unlisted.values(),
                content -> files.add(
                        store(ResticRepository.INDEXES_FOLDER + ContentHash.of(content), BlobContent.of(content))));
        return files;
    }

    private String store(String file, BlobContent content) {
        repository.create(file, content);
        if (usableFileSizes.put(file, (long) content.size()) == null) {
            runContext.listener().onStored(content.size());
        }
        return file;
    }

    /** Closes the writer, and leaves the uploaded packs to garbage collection. */
    public void abandon() {
        close();
        repository.deleteInProgressMarkers();
    }

    /** Keeps the uploaded packs, from which another attempt can resume. */
    @Override
    public void close() {
        uploadVerifier.close();
        index.close();
        usableFileSizes.clear();
        verifiedFiles.clear();
    }
}
