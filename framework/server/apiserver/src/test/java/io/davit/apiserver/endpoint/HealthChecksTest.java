package io.davit.apiserver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.discovery.Health;
import io.davit.registry.Registry;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HealthChecksTest {

    @Test
    void aServerThatCannotWriteIsLiveButNotReady() {
        AtomicBoolean writable = new AtomicBoolean(true);
        try (Store store = new ForwardingStore(MemoryStore.create()) {
                    @Override
                    public boolean isWritable() {
                        return writable.get();
                    }
                };
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            Health health = new Health(HealthChecks.forRegistry(registry));
            assertThat(health.isReady()).isTrue();

            writable.set(false);

            assertThat(health.results())
                    .filteredOn(result -> !result.healthy())
                    .containsExactly(new Health.Result("etcd-readiness", "readyz", false));
        }
    }
}
