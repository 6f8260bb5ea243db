package io.davit.repository.blobstore;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The same place as one process sees it, whose every request waits until it is its turn. From one moment on it may be dead. */
public final class StepwiseBlobStore implements BlobStore {

    private final BlobStore blobStore;
    private final Semaphore turn = new Semaphore(0);
    private final Semaphore done = new Semaphore(0);
    private volatile boolean killed;
    private volatile boolean over;
    private volatile @Nullable Throwable failure;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    public StepwiseBlobStore(BlobStore blobStore, Consumer<BlobStore> process) {
        this.blobStore = blobStore;
        Thread.ofVirtual().start(() -> {
            turn.acquireUninterruptibly();
            try {
                process.accept(this);
            } catch (Killed e) {
                over = true;
            } catch (RuntimeException | Error e) {
                failure = e;
            } finally {
                over = true;
                done.release();
            }
        });
    }

    /** Lets the process do its next request, and go on to the one after it. */
    public void step() {
        turn.release();
        done.acquireUninterruptibly();
        if (failure != null) {
            throw new AssertionError(failure);
        }
    }

    public void kill() {
        killed = true;
    }

    public boolean isOver() {
        return over;
    }

    private <T> T when(Supplier<T> request) {
        done.release();
        turn.acquireUninterruptibly();
        if (killed) {
            throw new Killed();
        }
        return request.get();
    }

    @Override
    public boolean create(String name, byte[] content) {
        return when(() -> blobStore.create(name, content));
    }

    @Override
    public byte[] read(String name) {
        return when(() -> blobStore.read(name));
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return when(() -> blobStore.read(name, from, length));
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return when(() -> blobStore.list(prefix));
    }

    @Override
    public void delete(String name) {
        when(() -> {
            blobStore.delete(name);
            return name;
        });
    }

    @Override
    public String toString() {
        return blobStore.toString();
    }
}
