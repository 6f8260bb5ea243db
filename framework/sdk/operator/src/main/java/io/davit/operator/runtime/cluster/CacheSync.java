package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.reconcile.RunningOperator;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Syncs the caches of several operators concurrently, so that none of them waits for the caches of another. */
record CacheSync(InformerFactory informerFactory, Duration timeout, Platform platform) {

    /**
     * Passes each operator to the action, on the calling thread, as soon as its own caches have synced.
     *
     * @throws IllegalStateException if a cache does not sync, or the thread is interrupted
     */
    void forEachWhenSynced(List<RunningOperator> operators, Consumer<RunningOperator> action) {
        ExecutorService threads = Executors.newThreadPerTaskExecutor(
                task -> platform.newThread(Platform.ThreadType.VIRTUAL, "cache-sync", task));
        try {
            CompletionService<RunningOperator> synced = new ExecutorCompletionService<>(threads);
            for (RunningOperator operator : operators) {
                var unused = synced.submit(() -> informerFactory.start(operator.discoverCaches(), timeout), operator);
            }
            for (int i = 0; i < operators.size(); i++) {
                action.accept(synced.take().get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the caches were syncing", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
            threads.close();
        }
    }
}
