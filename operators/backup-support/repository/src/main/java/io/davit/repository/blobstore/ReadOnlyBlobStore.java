package io.davit.repository.blobstore;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.InputStream;
import java.util.List;

/**
 * A blob store decorator that rejects all writes.
 *
 * @param rejectionMessage the message of the rejection
 */
public record ReadOnlyBlobStore(BlobStore delegate, String rejectionMessage) implements BlobStore {

    @Override
    public boolean create(String name, byte[] content) {
        throw new RepositoryException(Reason.Denied, rejectionMessage);
    }

    @Override
    public void delete(String name) {
        throw new RepositoryException(Reason.Denied, rejectionMessage);
    }

    @Override
    public byte[] readAllBytes(String name) {
        return delegate.readAllBytes(name);
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return delegate.read(name, from, length);
    }

    @Override
    public InputStream open(String name, long from, int length) {
        return delegate.open(name, from, length);
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return delegate.list(prefix);
    }

    @Override
    public int concurrency() {
        return delegate.concurrency();
    }

    @Override
    public void close() {
        delegate.close();
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
