package io.davit.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A store that delegates every call to another store. Decorators override only the methods that they change. */
public abstract class ForwardingStore implements Store {

    protected final Store store;

    protected ForwardingStore(Store store) {
        this.store = store;
    }

    @Override
    public long revision() {
        return store.revision();
    }

    @Override
    public boolean isShared() {
        return store.isShared();
    }

    @Override
    public boolean isInHeap() {
        return store.isInHeap();
    }

    @Override
    public boolean isDisconnected() {
        return store.isDisconnected();
    }

    @Override
    public boolean isWritable() {
        return store.isWritable();
    }

    @Override
    public boolean isDiskFull() {
        return store.isDiskFull();
    }

    @Override
    public boolean skipsRevisions() {
        return store.skipsRevisions();
    }

    @Override
    public void catchUp() {
        store.catchUp();
    }

    @Override
    public long compactedRevision() {
        return store.compactedRevision();
    }

    @Override
    public Optional<Entry> get(String key) {
        return store.get(key);
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        return store.get(key, revision);
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        return store.list(prefix, after, limit, revision);
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        return store.compareAndSet(key, expected, value);
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        return store.watch(prefix, revision, listener);
    }

    @Override
    public void compact(long revision) {
        store.compact(revision);
    }

    @Override
    public void remember(byte[] value) {
        store.remember(value);
    }

    @Override
    public byte[] remembered() {
        return store.remembered();
    }

    @Override
    public boolean isOutdated(String key) {
        return store.isOutdated(key);
    }

    @Override
    public void checkpoint(Path directory) {
        store.checkpoint(directory);
    }

    @Override
    public void checkpoint(OutputStream out) throws IOException {
        store.checkpoint(out);
    }

    @Override
    public void close() {
        store.close();
    }
}
