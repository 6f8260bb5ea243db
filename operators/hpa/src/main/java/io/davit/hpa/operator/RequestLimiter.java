package io.davit.hpa.operator;

import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the concurrent API requests of evaluations. If the API server is slow, thousands of them would otherwise time
 * out together, and delay the renewal of the operator's Lease.
 */
final class RequestLimiter {

    private static final int MAX_IN_FLIGHT = 32;

    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT, true);

    <T> T call(Supplier<T> request) {
        try {
            permits.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the operator is shutting down");
        }
        try {
            return request.get();
        } finally {
            permits.release();
        }
    }
}
