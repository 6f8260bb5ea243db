package io.davit.repository.restic;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.BlobReader;
import io.davit.repository.restic.format.FileNode;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.restic.format.TarStream;
import io.davit.repository.restic.format.TreeWalker;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the backup of one volume without the restic program. It needs only the packs: lost metadata files make it slower,
 * and a lost or corrupt chunk is read from any other pack that has it. */
public final class VolumeReader implements AutoCloseable {

    private final ResticRepository repository;
    private final StoredVolume volume;
    private final ContentHash rootTreeId;
    private @Nullable BlobIndex index;
    private @Nullable BlobIndex otherPacks;

    VolumeReader(ResticRepository repository, StoredVolume volume) {
        this.repository = repository;
        this.volume = volume;
        this.rootTreeId = ContentHash.parse(volume.tree());
    }

    /** Returns the total size of the files. */
    public long totalBytes() {
        return volume.bytes();
    }

    /**
     * Checks that all stored files exist and that none is known to be corrupt, and reads those that have not been read back.
     *
     * @param readReused whether to read the others too
     * @throws RepositoryException with {@link Reason#Damaged} if the check fails
     */
    public void verify(boolean readReused) {
        VolumeIntegrityChecker check = new VolumeIntegrityChecker(repository);
        repository
                .readInventory(volume.inventory())
                .ifPresent(inventory ->
                        check.verifyFiles(readReused ? inventory.fileSizes().keySet() : inventory.addedFiles()));
        check.findProblem(volume).ifPresent(problem -> {
            throw problem;
        });
        repository.createMarker(volume.verifiedMarker());
    }

    /** Reads every file, and returns whether each of its chunks has an intact copy. */
    public boolean isReadable() throws IOException {
        AtomicBoolean readable = new AtomicBoolean(true);
        try (InputStream content = openTar(List.of(), true, (_, _) -> readable.set(false))) {
            content.transferTo(OutputStream.nullOutputStream());
        }
        return readable.get();
    }

    /**
     * Visits the files and directories.
     *
     * @param paths the files and directories to select, with their parents; empty for all
     * @param onCorruption receives each path that cannot be read, and the cause
     */
    public void forEachFile(
            Collection<String> paths, Consumer<FileNode> visitor, BiConsumer<String, FormatException> onCorruption) {
        try (TreeWalker files = newTreeWalker(newBlobReader(), paths, onCorruption)) {
            for (FileNode file; (file = files.next()) != null; ) {
                visitor.accept(file);
            }
        }
    }

    /** Returns what {@link #forEachFile} visits as a {@link TarStream}. */
    public InputStream openTar(
            Collection<String> paths, boolean sparse, BiConsumer<String, FormatException> onCorruption) {
        BlobReader blobs = newBlobReader();
        return new TarStream(blobs, newTreeWalker(blobs, paths, onCorruption), sparse, onCorruption);
    }

    /** Returns a read-only repository that has only this backup. */
    public ResticRepositoryView openView() {
        return new ResticRepositoryView(
                repository,
                getOrLoadIndex(),
                repository.list(ResticRepository.PACKS_FOLDER),
                Optional.of(rootTreeId),
                null);
    }

    private TreeWalker newTreeWalker(
            BlobReader blobs, Collection<String> paths, BiConsumer<String, FormatException> onCorruption) {
        return new TreeWalker(
                blobs,
                rootTreeId,
                file -> paths.isEmpty()
                        || paths.stream()
                                .anyMatch(path ->
                                        isSameOrAncestor(path, file.path()) || isSameOrAncestor(file.path(), path)),
                onCorruption);
    }

    /** Returns whether a path is the other one, or one of its parents. */
    public static boolean isSameOrAncestor(String parent, String path) {
        return parent.isEmpty() || path.equals(parent) || path.startsWith(parent + "/");
    }

    private BlobReader newBlobReader() {
        return repository
                .newBlobReader(getOrLoadIndex(), _ -> {})
                .withFallback(() -> repository.newBlobReader(getOrLoadOtherPacks(), _ -> {}));
    }

    private synchronized BlobIndex getOrLoadOtherPacks() {
        if (otherPacks == null) {
            Map<String, Long> packs = listPackSizes();
            packs.keySet().removeIf(file -> getOrLoadIndex().hasPack(ResticRepository.parseId(file)));
            otherPacks = load(List.of(packs));
        }
        return otherPacks;
    }

    private BlobIndex getOrLoadIndex() {
        if (index == null) {
            Map<String, Long> own = repository
                    .readInventory(volume.inventory())
                    .map(VolumeInventory::fileSizes)
                    .orElseGet(this::listPackSizes);
            Map<String, Long> intact = new VolumeIntegrityChecker(repository).intactFiles(own);
            boolean whole = own.keySet().stream()
                    .filter(file -> file.startsWith(ResticRepository.PACKS_FOLDER))
                    .allMatch(intact::containsKey);
            index = load(whole ? List.of(own) : List.of(intact, own));
        }
        return index;
    }

    /** @param groups the sizes of packs and index files, in the order of preference */
    private BlobIndex load(List<Map<String, Long>> groups) {
        BlobIndex loaded = new BlobIndex();
        try {
            groups.forEach(files -> IndexLoader.load(repository, files, loaded));
            return loaded;
        } catch (RuntimeException e) {
            loaded.close();
            throw e;
        }
    }

    private Map<String, Long> listPackSizes() {
        Map<String, Long> packs = repository.list(ResticRepository.PACKS_FOLDER);
        packs.keySet().removeIf(file -> !ResticRepository.isContentAddressed(file));
        return packs;
    }

    @Override
    public void close() {
        if (index != null) {
            index.close();
        }
        if (otherPacks != null) {
            otherPacks.close();
        }
    }
}
