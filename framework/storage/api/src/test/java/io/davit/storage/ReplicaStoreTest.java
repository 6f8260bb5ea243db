package io.davit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.memory.MemoryStore;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Replica tests depend on this store, so it must satisfy the store contract. */
class ReplicaStoreTest extends StoreContract {

    @Test
    void seesAnotherReplicasWritesAfterCatchingUp() {
        try (Store shared = MemoryStore.create();
                Store replica = new ReplicaStore(shared, Duration.ofMillis(50))) {
            for (int i = 0; i < 5; i++) {
                shared.compareAndSet("/" + i, 0, new byte[1]);
                replica.catchUp();
                assertThat(replica.revision()).isEqualTo(shared.revision());
            }
        }
    }

    @Override
    protected Store openEmpty() {
        return new ReplicaStore(MemoryStore.create(), Duration.ofNanos(1));
    }

    @Override
    protected Store openCheckpoint(Path directory) {
        return new ReplicaStore(MemoryStore.open(directory), Duration.ofNanos(1));
    }
}
