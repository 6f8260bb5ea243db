package io.davit.webhook.server;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the total size of in-flight requests, so that many large ones cannot exhaust the heap. */
final class RequestMemoryLimiter {

    private final AtomicLong availableBytes;

    RequestMemoryLimiter(long max) {
        this.availableBytes = new AtomicLong(max);
    }

    /** One request's reservation, closed when its body is no longer needed. */
    final class Reservation implements AutoCloseable {

        private final AtomicLong reservedBytes = new AtomicLong();

        /**
         * @return false if the limit would be exceeded
         */
        boolean tryAcquire(int bytes) {
            if (availableBytes.addAndGet(-bytes) < 0) {
                availableBytes.addAndGet(bytes);
                return false;
            }
            reservedBytes.addAndGet(bytes);
            return true;
        }

        @Override
        public void close() {
            availableBytes.addAndGet(reservedBytes.getAndSet(0));
        }
    }
}
