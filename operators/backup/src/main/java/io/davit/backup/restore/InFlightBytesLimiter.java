package io.davit.backup.restore;

import io.davit.locations.BackupException;
import io.davit.repository.index.Entry;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the total size of the objects that all restores and verifications in this process handle concurrently.
 * Parsing, sending and comparing an object takes many times its size in heap.
 */
final class InFlightBytesLimiter {

    private static final int MAX_IN_FLIGHT_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 128, 1 << 20, 64 << 20);
    private static final Semaphore PERMITS = new Semaphore(MAX_IN_FLIGHT_BYTES, true);

    private InFlightBytesLimiter() {}

    /** Runs the work once there is capacity for the object. Calls must not be nested. */
    static <T> T withPermits(Entry object, Supplier<T> work) {
        int size = Math.clamp(object.size(), 1, MAX_IN_FLIGHT_BYTES);
        try {
            PERMITS.acquire(size);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted before " + object.path() + " was restored", e);
        }
        try {
            return work.get();
        } finally {
            PERMITS.release(size);
        }
    }
}
