package io.davit.repository.restic;

import io.davit.repository.blobstore.BlobContent;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.BlobReader;
import io.davit.repository.restic.format.FileNode;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.restic.format.ResticKey;
import io.davit.repository.restic.format.TreeWalker;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Determines the packs that a snapshot needs. If it uses less than half of a pack, those blobs are copied into a new one,
 * so that the old pack expires with the older runs. This replaces {@code restic prune}, which needs an exclusive lock.
 */
final class PackCompactor {

    static final int PACK_SIZE = 6 << 20;

    private final ResticKey key;
    private final BlobIndex index;
    private final BlobReader blobReader;
    private final BiConsumer<ContentHash, BlobContent> packSink;
    private final BitSet usedBlobs = new BitSet();
    private final Set<ContentHash> requiredPacks = new HashSet<>();

    PackCompactor(
            ResticKey key, BlobIndex index, BlobReader blobReader, BiConsumer<ContentHash, BlobContent> packSink) {
        this.key = key;
        this.index = index;
        this.blobReader = blobReader;
        this.packSink = packSink;
    }

    /** @throws FormatException if the snapshot is incomplete */
    Set<ContentHash> compact(ContentHash tree) {
        markUsed(tree);
        // restic keeps trees and chunks in separate packs.
        PackFile trees = new PackFile();
        PackFile chunks = new PackFile();
        for (BlobIndex.Pack pack : index.packs()) {
            if (2 * totalSize(pack.blobs().filter(usedBlobs::get)) > totalSize(pack.blobs())) {
                requiredPacks.add(pack.id());
            } else {
                pack.blobs()
                        .filter(usedBlobs::get)
                        .forEach(
                                number -> copyBlob(number, index.getBlob(number).isTree() ? trees : chunks));
            }
        }
        flush(trees);
        flush(chunks);
        return requiredPacks;
    }

    private void markUsed(ContentHash tree) {
        Predicate<FileNode> isNew =
                file -> !file.blobNumbers().allMatch(number -> number != BlobIndex.ABSENT && usedBlobs.get(number));
        try (TreeWalker files = new TreeWalker(blobReader, tree, isNew, (_, damage) -> {
            throw damage;
        })) {
            for (FileNode file; (file = files.next()) != null; ) {
                if (file.blobNumbers().anyMatch(number -> number == BlobIndex.ABSENT)) {
                    throw new FormatException("a chunk of " + file.path() + " was not uploaded");
                }
                file.blobNumbers().forEach(usedBlobs::set);
            }
        }
        if (usedBlobs.isEmpty()) {
            throw new FormatException("the snapshot does not contain the volume");
        }
        usedBlobs.set(index.find(tree, true));
    }

    private long totalSize(IntStream numbers) {
        return numbers.mapToLong(number -> index.getBlob(number).length()).sum();
    }

    private void copyBlob(int number, PackFile pack) {
        pack.add(index.getBlob(number), blobReader.readRaw(number));
        if (pack.size() >= PACK_SIZE) {
            flush(pack);
        }
    }

    private void flush(PackFile pack) {
        if (pack.size() > 0) {
            byte[] content = pack.finish(key);
            ContentHash id = ContentHash.of(content);
            packSink.accept(id, BlobContent.of(content));
            requiredPacks.add(id);
        }
    }
}
