package io.davit.storage.encryption;

import io.davit.model.json.Json;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A store that encrypts values on their way to another store, and decrypts them on their way back. */
abstract class TransformingStore extends ForwardingStore {

    TransformingStore(Store store) {
        super(store);
    }

    abstract byte[] encrypt(String key, byte[] value);

    /** Returns an {@linkplain #unreadable unreadable} entry if the value cannot be decrypted. */
    abstract Entry decrypt(Entry entry);

    @Override
    public Optional<Entry> get(String key) {
        return store.get(key).map(this::decrypt);
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        return store.get(key, revision).map(this::decrypt);
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        Page page = store.list(prefix, after, limit, revision);
        return new Page(
                page.entries().stream().map(this::decrypt).toList(), page.revision(), page.more(), page.remaining());
    }

    @Override
    public <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        return store.scan(prefix, entry -> mapper.apply(decrypt(entry)));
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        Outcome outcome = store.compareAndSet(key, expected, value == null ? null : encrypt(key, value));
        return outcome instanceof Outcome.Stale(Entry current) && current != null
                ? new Outcome.Stale(decrypt(current))
                : outcome;
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        return store.watch(prefix, revision, new WatchListener() {
            @Override
            public void changed(Change change) {
                Entry entry = change.entry();
                Entry previous = change.previous();
                listener.changed(new Change(
                        change.key(),
                        change.revision(),
                        entry == null ? null : decrypt(entry),
                        previous == null ? null : decrypt(previous)));
            }

            @Override
            public void progress(long reached) {
                listener.progress(reached);
            }

            @Override
            public void skipped(long after, long next) {
                listener.skipped(after, next);
            }

            @Override
            public void failed(StoreException cause) {
                listener.failed(cause);
            }
        });
    }

    static Entry unreadable(Entry entry, String problem) {
        return new Entry(
                entry.key(),
                new byte[0],
                entry.createRevision(),
                entry.modRevision(),
                new StoreException("unable to transform key " + Json.quote(entry.key()) + ": " + problem));
    }

    static boolean startsWith(byte[] stored, byte[] prefix) {
        return stored.length >= prefix.length && Arrays.equals(stored, 0, prefix.length, prefix, 0, prefix.length);
    }
}
