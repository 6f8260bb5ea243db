package io.davit.etcd.drill;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.error.RepositoryException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A blob store whose requests can hang or fail. */
final class UnreliableBlobStore implements BlobStore {

    private final BlobStore delegate;
    private volatile CompletableFuture<Boolean> responding = CompletableFuture.completedFuture(true);

    UnreliableBlobStore(BlobStore delegate) {
        this.delegate = delegate;
    }

    void hang() {
        responding = new CompletableFuture<>();
    }

    void fail() {
        responding = CompletableFuture.completedFuture(false);
    }

    void recover() {
        CompletableFuture<Boolean> before = responding;
        responding = CompletableFuture.completedFuture(true);
        before.complete(true);
    }

    private BlobStore available() {
        if (!responding.join()) {
            throw new RepositoryException(RepositoryException.Reason.Unavailable, "the store is down");
        }
        return delegate;
    }

    @Override
    public boolean create(String name, byte[] content) {
        return available().create(name, content);
    }

    @Override
    public byte[] readAllBytes(String name) {
        return available().readAllBytes(name);
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return available().read(name, from, length);
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return available().list(prefix);
    }

    @Override
    public void delete(String name) {
        available().delete(name);
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
