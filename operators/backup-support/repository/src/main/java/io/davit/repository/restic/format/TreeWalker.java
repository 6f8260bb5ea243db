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
    public static final String ROOT_DIRECTORY_NAME = "data";

    private static final int MAX_PATH_LENGTH = 4096;
    private static final long MAX_DIRECTORY_STACK_BYTES = HeapBudget.maxItemsInHeapFraction(5, 1, Integer.MAX_VALUE);

    /** @param openBytes the memory that this directory and its parents take */
    private record Directory(String prefix, JsonParser entries, long openBytes) {}

    private final BlobReader blobReader;
    private final Predicate<FileNode> filter;
    private final BiConsumer<String, FormatException> onCorruption;
    private final Deque<Directory> openDirectories = new ArrayDeque<>();

    /**
     * @param filter rejecting a directory also skips its content
     * @param onCorruption receives the path of each directory that cannot be listed
     */
    public TreeWalker(
            BlobReader blobReader,
            ContentHash tree,
            Predicate<FileNode> filter,
            BiConsumer<String, FormatException> onCorruption) {
        this.blobReader = blobReader;
        this.filter = filter;
        this.onCorruption = onCorruption;
        enterDirectory("", blobReader.index().find(tree, true));
    }

    /** Returns the next file; null after the last. */
    public @Nullable FileNode next() {
        while (!openDirectories.isEmpty()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new UncheckedIOException(new InterruptedIOException("interrupted while listing files"));
            }
            FileNode node = readNextNode(openDirectories.getLast());
            if (node == null) {
                openDirectories.removeLast().entries().close();
            } else if (filter.test(node)) {
                if (node.isDirectory()) {
                    enterDirectory(node.rawPath.isEmpty() ? "" : node.rawPath + "/", node.subtreeNumber);
                }
                return node;
            }
        }
        return null;
    }

    private @Nullable FileNode readNextNode(Directory directory) {
        JsonParser json = directory.entries();
        try {
            if (!json.hasCurrentToken()) {
                JsonFiles.seekToProperty(json, "nodes");
            }
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            FileNode node = new FileNode(json, directory.prefix(), blobReader.index());
            if (openDirectories.size() == 1) {
                if (!node.isDirectory() || !node.rawPath.equals(ROOT_DIRECTORY_NAME)) {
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

    private void enterDirectory(String prefix, int tree) {
        try {
            Blob blob = blobReader.index().getBlob(tree);
            long bytes =
                    (openDirectories.isEmpty() ? 0 : openDirectories.getLast().openBytes())
                            + blob.length()
                            + Math.min(blob.size(), Blob.MAX_CHUNK_SIZE);
            if (prefix.length() > MAX_PATH_LENGTH || bytes > MAX_DIRECTORY_STACK_BYTES) {
                throw new FormatException("a directory is too deep, or too large for the operator's memory limit");
            }
            openDirectories.add(new Directory(prefix, JsonFiles.createParser(blobReader.openTree(tree)), bytes));
        } catch (FormatException e) {
            reportCorruption(prefix, e);
        }
    }

    private void reportCorruption(String prefix, FormatException cause) {
        onCorruption.accept(prefix.isEmpty() ? "./" : RawFileNames.decodeUtf8(prefix), cause);
    }

    @Override
    public void close() {
        openDirectories.forEach(directory -> directory.entries().close());
    }
}
