package io.davit.repository.blobstore;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The same place as one process sees it, whose every request waits until it is its turn. From one moment on it may be dead. */
public final class StepwiseBlobStore implements BlobStore {

    private final BlobStore blobStore;
    private final Semaphore permit = new Semaphore(0);
    private final Semaphore done = new Semaphore(0);
    private volatile boolean killed;
    private volatile boolean finished;
    private volatile @Nullable Throwable failure;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    public StepwiseBlobStore(BlobStore blobStore, Consumer<BlobStore> process) {
        this.blobStore = blobStore;
        Thread.ofVirtual().start(() -> {
            permit.acquireUninterruptibly();
            try {
                process.accept(this);
            } catch (Killed e) {
                finished = true;
            } catch (RuntimeException | Error e) {
                failure = e;
            } finally {
                finished = true;
                done.release();
            }
        });
    }

    /** Lets the process do its next request, and go on to the one after it. */
    public void step() {
        permit.release();
        done.acquireUninterruptibly();
        if (failure != null) {
            throw new AssertionError(failure);
        }
    }

    public void kill() {
        killed = true;
    }

    public boolean isFinished() {
        return finished;
    }

    private <T> T whenPermitted(Supplier<T> request) {
        done.release();
        permit.acquireUninterruptibly();
        if (killed) {
            throw new Killed();
        }
        return request.get();
    }

    @Override
    public boolean create(String name, byte[] content) {
        return whenPermitted(() -> blobStore.create(name, content));
    }

    @Override
    public byte[] read(String name) {
        return whenPermitted(() -> blobStore.read(name));
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return whenPermitted(() -> blobStore.read(name, from, length));
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return whenPermitted(() -> blobStore.list(prefix));
    }

    @Override
    public void delete(String name) {
        whenPermitted(() -> {
            blobStore.delete(name);
            return name;
        });
    }

    @Override
    public String toString() {
        return blobStore.toString();
    }
}
