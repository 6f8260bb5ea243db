package io.davit.apiserver.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionResource;
import io.davit.registry.Registry;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.ReplicaStore;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DelayedWatchEventsTest {

    private static final GroupVersionResource FLOW_SCHEMAS_RESOURCE =
            new GroupVersionResource("flowcontrol.apiserver.k8s.io", "v1", "flowschemas");

    @Test
    void bootstrapsDespiteDelayedWatchEvents() {
        try (MemoryStore shared = MemoryStore.create();
                Store replica = new ReplicaStore(shared, Duration.ofMillis(20));
                Store late = new DelayedEventStore(replica, shared);
                Registry registry = Registry.open(late, Clock.systemUTC())) {
            registry.catchUp();
            assertThat(Objects.requireNonNull(registry.catalog().get(FLOW_SCHEMAS_RESOURCE, "", "catch-all"))
                            .tree()
                            .at("/status/conditions"))
                    .isNotEmpty();
        }
    }

    /** Acknowledges a write before it delivers the watch event, as a busy etcd does. */
    private static final class DelayedEventStore extends ForwardingStore {

        private final Store shared;

        DelayedEventStore(Store replica, Store shared) {
            super(replica);
            this.shared = shared;
        }

        @Override
        public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
            return shared.compareAndSet(key, expected, value);
        }
    }
}
