package io.davit.repository.transfer;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Runs many small tasks with bounded concurrency. */
public final class Parallel {

    private Parallel() {}

    /**
     * @return the results in input order; the first failure is thrown
     */
    public static <T, R> List<R> map(int concurrency, List<T> values, Function<T, R> function) {
        return values.size() <= 1
                ? values.stream().map(function).toList()
                : stream(concurrency, values, function).toList();
    }

    /** Like {@link #map}, but lazy: only the results of the concurrent tasks are held in memory. */
    public static <T, R> Stream<R> stream(int concurrency, Collection<T> values, Function<T, R> function) {
        return concurrency <= 1
                ? values.stream().map(function)
                : values.stream().gather(Gatherers.mapConcurrent(concurrency, function));
    }

    /** Runs an action for each value. A failure or an interrupt cancels the others, and is thrown once they have stopped. */
    public static <T> void forEach(int concurrency, List<T> values, Consumer<T> action) {
        if (concurrency <= 1 || values.size() <= 1) {
            values.forEach(action);
            return;
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(
                concurrency, Thread.ofPlatform().daemon().factory())) {
            CompletionService<T> results = new ExecutorCompletionService<>(threads);
            try {
                for (T value : values) {
                    var _ = results.submit(() -> action.accept(value), value);
                }
                for (int done = 0; done < values.size(); done++) {
                    results.take().get();
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure
                        ? failure
                        : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                throw interruptedException(e);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /** Restores the thread's interrupt status, and returns an exception that ends its work. */
    public static RepositoryException interruptedException(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new RepositoryException(Reason.Abandoned, "interrupted", cause);
    }
}
