package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The {@link ResourceState} of each of an operator's resources. */
final class ResourceStates {

    private final Map<Key, ResourceState> states = new ConcurrentHashMap<>();

    /** Returns the resource's state, which is created if necessary. */
    ResourceState of(Key key) {
        return states.computeIfAbsent(key, any -> new ResourceState());
    }

    /** Calls {@link ResourceState#enqueued}, atomically with respect to {@link #reset}. */
    void enqueued(Key key, String reason, boolean trigger) {
        states.compute(key, (any, present) -> {
            ResourceState state = present == null ? new ResourceState() : present;
            state.enqueued(reason, trigger);
            return state;
        });
    }

    /** Discards the state of a deleted resource, except for the reason of a reconciliation that is still queued. */
    void reset(Key key) {
        states.computeIfPresent(
                key,
                (any, old) -> old.takeReason()
                        .map(reason -> {
                            ResourceState state = new ResourceState();
                            state.enqueued(reason, old.takeTrigger());
                            return state;
                        })
                        .orElse(null));
    }

    void remove(Key key) {
        states.remove(key);
    }
}
