package io.davit.standalone;

import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.SharedStore;
import io.davit.storage.StoreException;
import io.davit.storage.memory.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store in memory that several replicas share. */
final class TestStore extends ForwardingStore implements SharedStore {

    final CompletableFuture<StoreException> loss = new CompletableFuture<>();
    volatile boolean disconnected;

    /** Receives the key of each write, before its writer gets the result. */
    volatile Consumer<String> afterWrite = key -> {};

    TestStore() {
        super(MemoryStore.create());
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        Outcome outcome = super.compareAndSet(key, expected, value);
        afterWrite.accept(key);
        return outcome;
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public boolean isDisconnected() {
        return disconnected;
    }

    @Override
    public AutoCloseable compactKeeping(Duration retention) {
        return () -> {};
    }

    @Override
    public void whenLost(Consumer<StoreException> callback) {
        var unused = loss.thenAccept(callback);
    }
}
