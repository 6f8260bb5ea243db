package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.runtime.state.StateRecord;
import java.util.LinkedHashSet;

/**
 * The idempotency keys of the work that this process has cleaned up most recently. A record with one of them was
 * restored after its cleanup, which is then known even for a method that does not verify its result.
 */
final class CleanedKeys {

    private static final int MAX_KEYS = 2000;

    private final LinkedHashSet<String> keys = new LinkedHashSet<>();

    synchronized void add(String key) {
        if (!key.isEmpty() && keys.add(key) && keys.size() > MAX_KEYS) {
            keys.removeFirst();
        }
    }

    synchronized void forgetIn(StateRecord record) {
        record.startedMethods()
                .filter(method -> keys.contains(record.idempotencyKey(method)))
                .toList()
                .forEach(record::forget);
    }
}
