package io.davit.storage.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.json.Json;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The events that set a store apart from the one that its clients knew. Whoever restores a store, or notices a restore,
 * records the event under a key of the store, with a new random ID.
 */
public enum Lineage {
    /** The store may have gone back in time, so its objects may describe work that has been undone. */
    REWIND("/registry/davit/last-rewind"),

    /** The store was made from another one, which may still be in use. */
    COPY("/registry/davit/last-copy");

    private final String key;

    Lineage(String key) {
        this.key = key;
    }

    /** Records that a store, which no server uses yet, was restored from a snapshot or copied from another store. */
    public static void recordRestore(Store store) {
        REWIND.recordIn(store);
        COPY.recordIn(store);
    }

    /** Records this event in a store that no server uses yet. */
    public void recordIn(Store store) {
        long expected = store.get(key).map(Entry::modRevision).orElse(0L);
        if (!(store.compareAndSet(key, expected, newValue()) instanceof Outcome.Committed)) {
            throw new StoreException("another process is writing to the restored store: stop all servers");
        }
    }

    /** Returns what to write to the {@link #key} to record an event. */
    public static byte[] newValue() {
        return "{\"id\":\"%s\"}".formatted(UUID.randomUUID()).getBytes(UTF_8);
    }

    public String key() {
        return key;
    }

    /** Returns the ID of the last such event, or an empty string if there was none. */
    public String lastIn(Store store) {
        return store.get(key).map(Lineage::idOf).orElse("");
    }

    /** Returns a view of {@link #lastIn} that does not block. It follows the store until that is closed. */
    public Supplier<String> followIn(Store store) {
        long revision = store.revision();
        AtomicReference<String> id = new AtomicReference<>(lastIn(store));
        store.watch(key, Math.max(revision, store.compactedRevision()), change -> {
            if (change.entry() != null) {
                id.set(idOf(change.entry()));
            }
        });
        return id::get;
    }

    private static String idOf(Entry entry) {
        return Json.parse(entry.value()).path("id").asString("");
    }
}
