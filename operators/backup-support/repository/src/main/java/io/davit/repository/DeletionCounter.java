package io.davit.repository;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;

/** Counts the deliberate deletions in a series, which tells them from losses. The count is the name of a file. */
final class DeletionCounter {

    private final BlobStore blobStore;
    private final String prefix;

    DeletionCounter(BlobStore blobStore, String seriesPrefix) {
        this.blobStore = blobStore;
        this.prefix = "deletions/" + seriesPrefix;
    }

    long count() {
        return blobStore.list(prefix).stream()
                .map(file -> file.name().substring(prefix.length()))
                .filter(number -> number.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** Returns false if the store is full. */
    boolean increment() {
        try {
            long next = count() + 1;
            while (!blobStore.create(prefix + next, new byte[] {'\n'})) {
                next++;
            }
            blobStore.deleteIfAllowed(prefix + (next - 1));
            return true;
        } catch (RepositoryException e) {
            if (e.reason() != Reason.NoSpace) {
                throw e;
            }
            return false;
        }
    }
}
