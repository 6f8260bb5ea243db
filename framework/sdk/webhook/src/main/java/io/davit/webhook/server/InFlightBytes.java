package io.davit.webhook.server;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the total size of in-flight requests, so that many large ones cannot exhaust the heap. */
final class InFlightBytes {

    private final AtomicLong free;

    InFlightBytes(long max) {
        this.free = new AtomicLong(max);
    }

    /** One request's reservation, closed when its body is no longer needed. */
    final class Share implements AutoCloseable {

        private final AtomicLong used = new AtomicLong();

        /**
         * @return false if the limit would be exceeded
         */
        boolean tryAcquire(int bytes) {
            if (free.addAndGet(-bytes) < 0) {
                free.addAndGet(bytes);
                return false;
            }
            used.addAndGet(bytes);
            return true;
        }

        @Override
        public void close() {
            free.addAndGet(used.getAndSet(0));
        }
    }
}
