package io.davit.webhook.server;

import java.util.concurrent.atomic.AtomicLong;

/** Bounds the bytes of all questions that have no answer yet, so that many large ones cannot fill the heap. */
final class OpenBytes {

    private final AtomicLong free;

    OpenBytes(long most) {
        this.free = new AtomicLong(most);
    }

    /** What one question takes; closed when nobody needs its bytes any more. */
    final class Share implements AutoCloseable {

        private final AtomicLong taken = new AtomicLong();

        /** @return false if there is no room for so many more */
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
