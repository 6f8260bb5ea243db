package io.davit.repository.restic;

import io.davit.repository.transfer.Parallel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Reads new packs back from the location while the data mover uploads the next ones. It stops at the first failure, and
 * leaves that pack and the remaining ones to the run's verification, which reports the cause.
 */
final class UploadVerifier implements AutoCloseable {

    private final ResticRepository repository;
    private final ThreadPoolExecutor readExecutor;
    private final Set<String> intactFiles = ConcurrentHashMap.newKeySet();

    UploadVerifier(ResticRepository repository) {
        int threads = VolumeIntegrityChecker.concurrency(repository);
        this.repository = repository;
        this.readExecutor = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("read-back").factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        readExecutor.allowCoreThreadTimeOut(true);
    }

    void submit(String file, int size) {
        readExecutor.execute(() -> {
            try {
                VolumeIntegrityChecker.requireIntact(repository, file, size);
                intactFiles.add(file);
            } catch (RuntimeException e) {
                readExecutor.shutdown();
                readExecutor.getQueue().clear();
            }
        });
    }

    /** Waits for the pending reads, and returns the files that are intact. */
    Set<String> finish() {
        readExecutor.shutdown();
        try {
            readExecutor.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw Parallel.interruptedException(e);
        }
        return intactFiles;
    }

    @Override
    public void close() {
        readExecutor.shutdownNow();
    }
}
