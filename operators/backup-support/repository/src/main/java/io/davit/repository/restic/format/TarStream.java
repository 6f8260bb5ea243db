package io.davit.repository.restic.format;

import io.davit.repository.transfer.PartsInputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * The files of a snapshot as a tar archive. A corrupt chunk is reported and replaced by zeros, so that the other files
 * follow.
 */
public final class TarStream extends PartsInputStream {

    private static final int READ_AHEAD_CHUNKS = 3;

    /** @param content null if the chunk is corrupt or has only zeros */
    @SuppressWarnings("ArrayRecordComponent")
    private record Chunk(
            Blob blob, byte @Nullable [] content, @Nullable FormatException damage) {}

    private final BlobReader blobReader;
    private final TreeWalker treeWalker;
    private final boolean sparse;
    private final BiConsumer<String, FormatException> onCorruption;

    /** The first path of each intact file that has hard links, by its inode. */
    private final Map<String, String> hardLinkTargets = new HashMap<>();

    private @Nullable Content currentContent;
    private boolean finished;

    /**
     * @param sparse whether the reader supports GNU tar's sparse files
     * @param onCorruption receives the path of each file that is omitted or incomplete
     */
    public TarStream(
            BlobReader blobReader,
            TreeWalker treeWalker,
            boolean sparse,
            BiConsumer<String, FormatException> onCorruption) {
        this.blobReader = blobReader;
        this.treeWalker = treeWalker;
        this.sparse = sparse;
        this.onCorruption = onCorruption;
    }

    @Override
    protected byte @Nullable [] nextPart() {
        if (currentContent != null) {
            return currentContent.next();
        }
        if (finished) {
            return null;
        }
        FileNode node = treeWalker.next();
        if (node == null) {
            finished = true;
            return new byte[2 * TarHeader.BLOCK_SIZE];
        }
        try {
            return encodeHeader(node);
        } catch (FormatException e) {
            onCorruption.accept(node.path(), e);
            return new byte[0];
        }
    }

    private byte[] encodeHeader(FileNode node) {
        TarHeader header = new TarHeader(node);
        return switch (node.type()) {
            case "file" ->
                node.linkCount > 1 && hardLinkTargets.containsKey(node.inode)
                        ? header.encode('1', "./" + hardLinkTargets.get(node.inode), 0)
                        : beginEntry(node, header);
            case "symlink" -> header.encode('2', node.linkTarget, 0);
            case "chardev" -> header.encode('3', "", 0);
            case "dev" -> header.encode('4', "", 0);
            case "dir" -> header.encode('5', "", 0);
            case "fifo" -> header.encode('6', "", 0);
            default -> throw new FormatException("its type is unknown");
        };
    }

    private byte[] beginEntry(FileNode node, TarHeader header) {
        SparseMap regions = new SparseMap();
        node.blobNumbers().forEach(number -> regions.add(blobReader.index().getBlob(number), sparse));
        byte[] map = regions.encode();
        if (map.length > 0) {
            header.markSparse(regions.size());
        }
        byte[] encoded = header.encode('0', "", map.length + regions.dataSize());
        currentContent = new Content(node, regions);
        return ByteBuffer.allocate(encoded.length + map.length)
                .put(encoded)
                .put(map)
                .array();
    }

    private Chunk fetchChunk(int number) {
        Blob blob = blobReader.index().getBlob(number);
        try {
            return new Chunk(blob, SparseMap.isZeroChunk(blob) ? null : blobReader.readChunk(number), null);
        } catch (FormatException e) {
            return new Chunk(blob, null, e);
        }
    }

    @Override
    public void close() {
        treeWalker.close();
    }

    private final class Content {

        private final FileNode node;
        private final SparseMap regions;
        private final Iterator<Chunk> chunks;
        private long position;
        private boolean damaged;

        Content(FileNode node, SparseMap regions) {
            this.node = node;
            this.regions = regions;
            this.chunks = node.chunkNumbers.length > 1
                    ? node.blobNumbers()
                            .boxed()
                            .gather(Gatherers.mapConcurrent(READ_AHEAD_CHUNKS, TarStream.this::fetchChunk))
                            .iterator()
                    : node.blobNumbers().mapToObj(TarStream.this::fetchChunk).iterator();
        }

        byte[] next() {
            if (!chunks.hasNext()) {
                if (node.linkCount > 1 && !damaged) {
                    hardLinkTargets.put(node.inode, node.rawPath);
                }
                currentContent = null;
                return new byte[TarHeader.paddingLength(regions.dataSize())];
            }
            Chunk chunk = chunks.next();
            if (chunk.damage() != null && !damaged) {
                damaged = true;
                onCorruption.accept(node.path(), chunk.damage());
            }
            int length = regions.dataSize(position, chunk.blob().size());
            position += chunk.blob().size();
            return chunk.content() == null ? new byte[length] : chunk.content();
        }
    }
}
