package io.davit.repository.blobstore;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The same place as one process sees it, whose every request waits until it is its turn. From one moment on it may be dead. */
public final class StepwiseBlobStore implements BlobStore {

    private final BlobStore delegate;
    private final Semaphore stepPermit = new Semaphore(0);
    private final Semaphore stepCompleted = new Semaphore(0);
    private volatile boolean killed;
    private volatile boolean finished;
    private volatile @Nullable Throwable failure;

    private static final class KilledError extends Error {
        private static final long serialVersionUID = 1;
    }

    public StepwiseBlobStore(BlobStore delegate, Consumer<BlobStore> process) {
        this.delegate = delegate;
        Thread.ofVirtual().start(() -> {
            stepPermit.acquireUninterruptibly();
            try {
                process.accept(this);
            } catch (KilledError e) {
                finished = true;
            } catch (RuntimeException | Error e) {
                failure = e;
            } finally {
                finished = true;
                stepCompleted.release();
            }
        });
    }

    /** Lets the process do its next request, and go on to the one after it. */
    public void step() {
        stepPermit.release();
        stepCompleted.acquireUninterruptibly();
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

    private <T> T runOnNextStep(Supplier<T> request) {
        stepCompleted.release();
        stepPermit.acquireUninterruptibly();
        if (killed) {
            throw new KilledError();
        }
        return request.get();
    }

    @Override
    public boolean create(String name, byte[] content) {
        return runOnNextStep(() -> delegate.create(name, content));
    }

    @Override
    public byte[] readAllBytes(String name) {
        return runOnNextStep(() -> delegate.readAllBytes(name));
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return runOnNextStep(() -> delegate.read(name, from, length));
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return runOnNextStep(() -> delegate.list(prefix));
    }

    @Override
    public void delete(String name) {
        runOnNextStep(() -> {
            delegate.delete(name);
            return name;
        });
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
