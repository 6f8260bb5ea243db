package io.davit.test;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Starts something on another thread, while the test's thread starts the application. */
final class BackgroundStart<T> {

    private final CompletableFuture<T> result;

    BackgroundStart(String threadName, Supplier<T> start) {
        result = CompletableFuture.supplyAsync(start, Thread.ofPlatform().name(threadName)::start);
    }

    /** Waits for the result, and throws what the start has thrown. */
    T await() {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Waits for the result, which is empty if the start has failed. */
    Optional<T> awaitQuietly() {
        return result.handle((value, failure) -> Optional.ofNullable(value)).join();
    }
}
