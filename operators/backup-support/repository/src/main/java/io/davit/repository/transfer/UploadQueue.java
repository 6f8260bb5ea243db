package io.davit.repository.transfer;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Uploads files in the background while the next one is prepared. The first failure aborts all uploads. */
public final class UploadQueue implements AutoCloseable {

    private static final int MAX_CONCURRENCY = Math.max(2, HeapBudget.maxItemsInHeapFraction(8, 12 << 20, 4));

    private final int concurrency;
    private final Semaphore permits;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private volatile @Nullable Throwable failure;

    public UploadQueue(int concurrency) {
        this.concurrency = Math.min(concurrency, MAX_CONCURRENCY);
        this.permits = new Semaphore(this.concurrency);
    }

    public void submit(Runnable upload) {
        if (concurrency <= 1) {
            runUpload(upload);
        } else {
            permits.acquireUninterruptibly();
            executor.execute(() -> {
                try {
                    runUpload(upload);
                } finally {
                    permits.release();
                }
            });
        }
        throwIfFailed();
    }

    /** Waits for all uploads to complete. */
    public void awaitCompletion() {
        permits.acquireUninterruptibly(concurrency);
        permits.release(concurrency);
        throwIfFailed();
    }

    private void runUpload(Runnable upload) {
        try {
            if (failure == null) {
                upload.run();
            }
        } catch (RuntimeException | Error e) {
            failure = e;
        }
    }

    private void throwIfFailed() {
        switch (failure) {
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case null, default -> {}
        }
    }

    @Override
    public void close() {
        executor.shutdown();
        try {
            executor.awaitTermination(1, TimeUnit.HOURS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
