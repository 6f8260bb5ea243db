package io.davit.operator.runtime.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Takes part in the requests of an {@link ApiClient}, on the thread that sends them. */
public interface RequestSupervisor {

    RequestSupervisor NONE = new RequestSupervisor() {};

    /** Called before a watch is opened, which it prevents by throwing. */
    default void beforeWatch() {}

    /** Waits for the response to the request for a path. */
    default <T> T await(String path, CompletableFuture<T> response, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
