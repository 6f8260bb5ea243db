package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.component.Component;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The {@link ResourceState} of each of an operator's resources. */
public final class ResourceStates implements Component {

    private final Map<Key, ResourceState> statesByKey = new ConcurrentHashMap<>();

    /** Returns the resource's state, which is created if necessary. */
    ResourceState getOrCreate(Key key) {
        return statesByKey.computeIfAbsent(key, any -> new ResourceState());
    }

    Optional<ResourceState> find(Key key) {
        return Optional.ofNullable(statesByKey.get(key));
    }

    /** Records why a resource is enqueued, atomically with respect to {@link #forget}. */
    void record(Key key, Consumer<ResourceState> recorder) {
        statesByKey.compute(key, (any, existing) -> {
            ResourceState state = existing == null ? new ResourceState() : existing;
            recorder.accept(state);
            return state;
        });
    }

    /** Discards the state of a resource, except for the reason of a reconciliation that is still queued. */
    @Override
    public void forget(Key key) {
        statesByKey.computeIfPresent(
                key,
                (any, old) -> old.consumeEnqueueReason()
                        .map(reason -> {
                            ResourceState state = new ResourceState();
                            state.recordEnqueue(reason, old.consumeTrigger());
                            return state;
                        })
                        .orElse(null));
    }

    /** Marks all states as those of an earlier term, and returns the resources that had one. */
    List<Key> expireAll() {
        return entries().stream()
                .filter(each -> each.getValue().expire())
                .map(Map.Entry::getKey)
                .toList();
    }

    void remove(Key key) {
        statesByKey.remove(key);
    }

    List<Map.Entry<Key, ResourceState>> entries() {
        return List.copyOf(statesByKey.entrySet());
    }
}
