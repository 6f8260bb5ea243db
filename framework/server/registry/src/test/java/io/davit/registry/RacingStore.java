package io.davit.registry;

import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An in-memory store that injects concurrent writes. */
public final class RacingStore extends ForwardingStore {

    private Runnable beforeWrite = () -> {};
    private boolean racing;
    private int remainingCollisions;
    private String lostResponsePrefix = "";

    public RacingStore() {
        super(MemoryStore.create());
    }

    /** Runs the action before each write, except the action's own. */
    public void beforeEachWrite(Runnable action) {
        beforeWrite = action;
    }

    public void beforeNextWrite(Runnable action) {
        beforeWrite = () -> {
            beforeWrite = () -> {};
            action.run();
        };
    }

    /** Makes the next creates fail, because another writer has created the key with the same value. */
    public void collideOnNextCreates(int times) {
        remainingCollisions = times;
    }

    /** Applies the next write under this prefix, but loses its response. */
    public void loseNextResponse(String prefix) {
        lostResponsePrefix = prefix;
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        if (!racing) {
            racing = true;
            try {
                beforeWrite.run();
            } finally {
                racing = false;
            }
        }
        if (expected == 0 && remainingCollisions > 0) {
            remainingCollisions--;
            store.compareAndSet(key, 0, value);
        }
        Outcome outcome = store.compareAndSet(key, expected, value);
        if (!lostResponsePrefix.isEmpty() && key.startsWith(lostResponsePrefix)) {
            lostResponsePrefix = "";
            throw new UnknownOutcomeException("no answer in time", new IOException("cut off"));
        }
        return outcome;
    }
}
