package io.davit.repository.blobstore;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.InputStream;
import java.util.List;

/**
 * A blob store decorator that rejects all writes.
 *
 * @param message the message of the rejection
 */
public record ReadOnlyBlobStore(BlobStore place, String message) implements BlobStore {

    @Override
    public boolean create(String name, byte[] content) {
        throw new RepositoryException(Reason.Denied, message);
    }

    @Override
    public void delete(String name) {
        throw new RepositoryException(Reason.Denied, message);
    }

    @Override
    public byte[] read(String name) {
        return place.read(name);
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return place.read(name, from, length);
    }

    @Override
    public InputStream open(String name, long from, int length) {
        return place.open(name, from, length);
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return place.list(prefix);
    }

    @Override
    public int concurrency() {
        return place.concurrency();
    }

    @Override
    public void close() {
        place.close();
    }

    @Override
    public String toString() {
        return place.toString();
    }
}
