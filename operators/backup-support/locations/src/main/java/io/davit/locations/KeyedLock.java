package io.davit.locations;

import io.davit.operator.Waiting;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Serializes work that has the same key, so that a slow location delays no other. Not reentrant. */
public final class KeyedLock {

    private final Set<String> lockedKeys = new HashSet<>();

    /** @throws Waiting if the thread is interrupted while it waits */
    public <T> T callWithLock(String key, Supplier<T> work) {
        acquire(key);
        try {
            return work.get();
        } finally {
            release(key);
        }
    }

    private synchronized void acquire(String key) {
        try {
            while (!lockedKeys.add(key)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Waiting("Interrupted", "interrupted while waiting for other work on " + key);
        }
    }

    private synchronized void release(String key) {
        lockedKeys.remove(key);
        notifyAll();
    }

    public void runWithLock(String key, Runnable action) {
        callWithLock(key, () -> {
            action.run();
            return key;
        });
    }
}
