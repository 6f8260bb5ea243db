package io.davit.repository.blobstore;

import java.util.List;

/**
 * Keeps the files of a repository. No file is ever changed.
 *
 * <p>What fails is a {@code RepositoryException}. Any number of threads, and of processes at the same place, may use it at once.
 */
public interface Place extends AutoCloseable {

    /** @param size in bytes */
    record Stored(String name, long size) {}

    /**
     * Makes a file, whole or not at all; it is safe on disk afterwards.
     *
     * @param name of letters, digits, dots and hyphens, in folders divided by slashes
     * @return false if there is one of that name, which stays as it is
     */
    boolean create(String name, byte[] content);

    /** A whole file. */
    byte[] read(String name);

    /** Part of a file: fewer bytes if it ends before. */
    byte[] read(String name, long from, int length);

    /** The files whose names begin like this, sorted by name. */
    List<Stored> list(String prefix);

    /** Removes a file if it is there. */
    void delete(String name);

    /** How many requests at a time make it faster. */
    default int requests() {
        return 1;
    }

    @Override
    default void close() {}

    /** What messages call it. */
    @Override
    String toString();
}
