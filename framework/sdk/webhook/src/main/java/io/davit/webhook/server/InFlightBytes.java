package io.davit.webhook.server;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the total size of in-flight requests, so that many large ones cannot exhaust the heap. */
final class InFlightBytes {

    private final AtomicLong free;

    InFlightBytes(long most) {
        this.free = new AtomicLong(most);
    }

    /** One request's reservation, closed when its body is no longer needed. */
    final class Share implements AutoCloseable {

        private final AtomicLong taken = new AtomicLong();

        /**
         * @return false if the limit would be exceeded
         */
        boolean take(int bytes) {
            if (free.addAndGet(-bytes) < 0) {
                free.addAndGet(bytes);
                return false;
            }
            taken.addAndGet(bytes);
            return true;
        }

        @Override
        public void close() {
            free.addAndGet(taken.getAndSet(0));
        }
    }
}
