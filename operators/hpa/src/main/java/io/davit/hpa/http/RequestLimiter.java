package io.davit.hpa.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Limits concurrent requests, and shares the permits among namespaces. A namespace gets a permit only while it holds
 * fewer than are free, so those whose requests hang leave some for the others. Waiting namespaces take turns.
 */
public final class RequestLimiter {

    /** A request that holds a permit while it runs. */
    public interface Request<T, E extends Exception> {
        T send() throws E;
    }

    private final Map<String, Integer> heldByNamespace = new HashMap<>();

    /** In the order of their turns. */
    private final Map<String, Deque<CountDownLatch>> waitersByNamespace = new LinkedHashMap<>();

    private int free;

    public RequestLimiter(int permits) {
        this.free = permits;
    }

    /** @throws CancellationException if the thread is interrupted while it waits */
    public <T, E extends Exception> T call(String namespace, Request<T, E> request) throws E {
        CountDownLatch permit = enqueue(namespace);
        try {
            await(permit);
            return request.send();
        } finally {
            leave(namespace, permit);
        }
    }

    private static void await(CountDownLatch permit) {
        try {
            permit.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for other requests");
        }
    }

    private synchronized CountDownLatch enqueue(String namespace) {
        CountDownLatch permit = new CountDownLatch(1);
        waitersByNamespace.computeIfAbsent(namespace, any -> new ArrayDeque<>()).add(permit);
        grantPermits();
        return permit;
    }

    private synchronized void leave(String namespace, CountDownLatch permit) {
        if (permit.getCount() > 0) {
            waitersByNamespace.computeIfPresent(namespace, (any, waiters) -> {
                waiters.remove(permit);
                return waiters.isEmpty() ? null : waiters;
            });
            return;
        }
        heldByNamespace.computeIfPresent(namespace, (any, held) -> held == 1 ? null : held - 1);
        free++;
        grantPermits();
    }

    private void grantPermits() {
        while (free > 0 && nextInTurn() instanceof String namespace) {
            Deque<CountDownLatch> waiters = Objects.requireNonNull(waitersByNamespace.remove(namespace));
            free--;
            heldByNamespace.merge(namespace, 1, Integer::sum);
            waiters.remove().countDown();
            if (!waiters.isEmpty()) {
                waitersByNamespace.put(namespace, waiters);
            }
        }
    }

    private @Nullable String nextInTurn() {
        return waitersByNamespace.keySet().stream()
                .filter(namespace -> heldByNamespace.getOrDefault(namespace, 0) < free)
                .findFirst()
                .orElse(null);
    }
}
