package io.davit.repository.blobstore;

import io.davit.repository.error.RepositoryException;
import java.io.InputStream;
import java.util.List;

/**
 * Keeps the files of a repository. No file is ever changed.
 *
 * <p>What fails is a {@code RepositoryException}. Any number of threads, and of processes at the same place, may use it at once.
 */
public interface BlobStore extends AutoCloseable {

    /** @param size in bytes */
    record BlobInfo(String name, long size) {}

    /**
     * Creates a file atomically and durably.
     *
     * @param name letters, digits, dots and hyphens, with slashes between folders
     * @return false if the file exists; it is left unchanged
     */
    boolean create(String name, byte[] content);

    /** Like {@link #create(String, byte[])}. Unless the store overrides this, the content is copied into memory. */
    default boolean create(String name, BlobContent content) {
        return content.uploadFromMemory(bytes -> create(name, bytes));
    }

    /** Reads an entire file. */
    byte[] readAllBytes(String name);

    /** Reads a range of a file. Returns fewer bytes if the file ends within the range. */
    byte[] read(String name, long from, int length);

    /** Like {@link #read(String, long, int)}, with bounded memory. The stream's failures are {@code RepositoryException}s too. */
    default InputStream open(String name, long from, int length) {
        return new RangeInputStream(this, name, from, length, InputStream.nullInputStream());
    }

    /** Lists the files whose names start with the prefix, sorted by name. */
    List<BlobInfo> list(String prefix);

    /** Deletes a file if it exists. */
    void delete(String name);

    /** Like {@link #delete}, but returns false if the store denies it, as a bucket with a retention lock does. */
    default boolean deleteIfAllowed(String name) {
        try {
            delete(name);
            return true;
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.Denied) {
                throw e;
            }
            return false;
        }
    }

    /** Returns what the store would keep of a file. Where it keeps versions, a lock does not make {@link #delete} fail. */
    default Protection protection(String name) {
        return new Protection.Unknown();
    }

    /** Returns the number of concurrent requests that gives the best throughput. */
    default int concurrency() {
        return 1;
    }

    @Override
    default void close() {}

    /** Returns the name of the store for messages. */
    @Override
    String toString();
}
