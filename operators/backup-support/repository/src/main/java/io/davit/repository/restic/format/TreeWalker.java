package io.davit.repository.restic.format;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.transfer.HeapBudget;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Visits the files of a snapshot depth-first. Only the directories on the current path are in memory. */
public final class TreeWalker implements AutoCloseable {

    /** The only entry of a snapshot's root tree: the directory at which the volume was mounted. */
    public static final String ROOT = "data";

    private static final int MAX_PATH_LENGTH = 4096;
    private static final long MAX_OPEN_BYTES = HeapBudget.capacity(5, 1, Integer.MAX_VALUE);

    /** @param openBytes the memory that this directory and its parents take */
    private record Directory(String prefix, JsonParser entries, long openBytes) {}

    private final BlobReader blobs;
    private final Predicate<FileNode> filter;
    private final BiConsumer<String, FormatException> onDamage;
    private final Deque<Directory> openDirectories = new ArrayDeque<>();

    /**
     * @param filter rejecting a directory also skips its content
     * @param onDamage receives the path of each directory that cannot be listed
     */
    public TreeWalker(
            BlobReader blobs,
            ContentHash tree,
            Predicate<FileNode> filter,
            BiConsumer<String, FormatException> onDamage) {
        this.blobs = blobs;
        this.filter = filter;
        this.onDamage = onDamage;
        enter("", blobs.index().find(tree, true));
    }

    /** Returns the next file; null after the last. */
    public @Nullable FileNode next() {
        while (!openDirectories.isEmpty()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new UncheckedIOException(new InterruptedIOException("interrupted while listing files"));
            }
            FileNode node = read(openDirectories.getLast());
            if (node == null) {
                openDirectories.removeLast().entries().close();
            } else if (filter.test(node)) {
                if (node.isDirectory()) {
                    enter(node.rawPath.isEmpty() ? "" : node.rawPath + "/", node.subtree);
                }
                return node;
            }
        }
        return null;
    }

    private @Nullable FileNode read(Directory directory) {
        JsonParser json = directory.entries();
        try {
            if (!json.hasCurrentToken()) {
                JsonFiles.seek(json, "nodes");
            }
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            FileNode node = new FileNode(json, directory.prefix(), blobs.index());
            if (openDirectories.size() == 1) {
                if (!node.isDirectory() || !node.rawPath.equals(ROOT)) {
                    throw new FormatException("it is outside the volume");
                }
                node.rawPath = "";
            }
            return node;
        } catch (FormatException | JacksonException | IllegalArgumentException | IndexOutOfBoundsException e) {
            reportCorruption(
                    directory.prefix(), new FormatException("a directory listing is invalid: " + e.getMessage(), e));
            return null;
        }
    }

    private void enter(String prefix, int tree) {
        try {
            Blob blob = blobs.index().blob(tree);
            long bytes =
                    (openDirectories.isEmpty() ? 0 : openDirectories.getLast().openBytes())
                            + blob.length()
                            + Math.min(blob.size(), Blob.MAX_CHUNK_SIZE);
            if (prefix.length() > MAX_PATH_LENGTH || bytes > MAX_OPEN_BYTES) {
                throw new FormatException("a directory is too deep, or too large for the operator's memory limit");
            }
            openDirectories.add(new Directory(prefix, JsonFiles.parser(blobs.openTree(tree)), bytes));
        } catch (FormatException e) {
            reportCorruption(prefix, e);
        }
    }

    private void reportCorruption(String prefix, FormatException cause) {
        onDamage.accept(prefix.isEmpty() ? "./" : RawNames.toText(prefix), cause);
    }

    @Override
    public void close() {
        openDirectories.forEach(directory -> directory.entries().close());
    }
}
