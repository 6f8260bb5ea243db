package io.davit.registry;

import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.UnknownOutcomeException;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A store in memory in which somebody else may write just before one does. */
public final class RacingStore extends ForwardingStore {

    private Runnable beforeWrite = () -> {};
    private boolean racing;
    private int remainingCollisions;
    private String lostResponsePrefix = "";

    public RacingStore() {
        super(MemoryStore.create());
    }

    /** From now on this runs before each write, those that it makes itself aside. */
    public void beforeEachWrite(Runnable action) {
        beforeWrite = action;
    }

    /** This runs before the next write. */
    public void beforeNextWrite(Runnable action) {
        beforeWrite = () -> {
            beforeWrite = () -> {};
            action.run();
        };
    }

    /** The next so many new keys are taken by somebody else with the same value. */
    public void collideOnNextCreates(int times) {
        remainingCollisions = times;
    }

    /** The next write below this prefix is done, but nobody is told so. */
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
