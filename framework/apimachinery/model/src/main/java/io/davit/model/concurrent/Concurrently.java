package io.davit.model.concurrent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Applies a blocking function to several items on virtual threads, like Java 24's {@code Gatherers.mapConcurrent}. */
public final class Concurrently {

    private Concurrently() {}

    /**
     * Returns the results in the order of the items. If a call fails, the later ones are interrupted, and its exception
     * is thrown once they have ended. An interrupt of the caller is preserved, but does not cancel the calls.
     *
     * @param limit the maximum number of calls in progress
     */
    public static <T, R> List<R> map(Collection<T> items, int limit, Function<? super T, ? extends R> function) {
        List<R> results = new ArrayList<>(items.size());
        Deque<CompletableFuture<R>> running = new ArrayDeque<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            for (T item : items) {
                if (running.size() == limit) {
                    results.add(running.remove().join());
                }
                running.add(CompletableFuture.supplyAsync(() -> function.apply(item), threads));
            }
            running.forEach(call -> results.add(call.join()));
            return results;
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            threads.shutdownNow();
            threads.close();
        }
    }
}
