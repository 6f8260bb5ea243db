package io.davit.registry.resource;

import io.davit.model.GroupResource;
import io.davit.registry.metrics.Metrics;
import io.davit.storage.Entry;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.Store;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records request counts and latencies of the store for one resource. */
final class TimedStore extends ForwardingStore {

    private final GroupResource resource;

    TimedStore(Store store, GroupResource resource) {
        super(store);
        this.resource = resource;
    }

    private <T> T runTimed(String operation, Supplier<T> request) {
        String[] labels = {operation, resource.group(), resource.resource()};
        long startTime = System.nanoTime();
        boolean done = false;
        try {
            T response = request.get();
            done = true;
            return response;
        } finally {
            Metrics.STORE_DURATION.withLabels(labels).observe(Unit.nanosToSeconds(System.nanoTime() - startTime));
            Metrics.STORE_REQUESTS.withLabels(labels).inc();
            if (!done) {
                Metrics.STORE_ERRORS.withLabels(labels).inc();
            }
        }
    }

    @Override
    public Optional<Entry> get(String key) {
        return runTimed("get", () -> store.get(key));
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        return runTimed("get", () -> store.get(key, revision));
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        return runTimed("list", () -> store.list(prefix, after, limit, revision));
    }

    @Override
    public <T> Scan<T> scan(String prefix, Function<Entry, T> keep) {
        return runTimed("list", () -> store.scan(prefix, keep));
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        String operation = value == null ? "delete" : expected == 0 ? "create" : "update";
        return runTimed(operation, () -> store.compareAndSet(key, expected, value));
    }
}
