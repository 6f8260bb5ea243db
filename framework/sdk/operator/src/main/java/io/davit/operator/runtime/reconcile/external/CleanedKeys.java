package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.runtime.state.CleanupLog;
import io.davit.operator.runtime.state.StateRecord;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of the work that the operator has cleaned up most recently. A record with one of them was restored
 * after its cleanup, which is then known even for a method that does not verify its result.
 */
final class CleanedKeys {
    private static final int MAX_KEYS = 2000;

    private final LinkedHashSet<String> keys = new LinkedHashSet<>();
    private final @Nullable CleanupLog log;

    /** @param log null if only this process remembers the keys */
    CleanedKeys(@Nullable CleanupLog log) {
        this.log = log;
    }

    void add(List<String> cleaned) {
        if (log != null && !cleaned.isEmpty()) {
            log.add(cleaned);
        }
        remember(cleaned);
    }

    /** Learns which of a restored record's keys another process has cleaned up. */
    void load(StateRecord record, String uid) {
        List<String> restored = record.startedMethods()
                .filter(method -> record.isRestored(method, uid))
                .map(record::idempotencyKey)
                .toList();
        if (log != null && !restored.isEmpty()) {
            remember(log.findAmong(restored));
        }
    }

    private synchronized void remember(List<String> cleaned) {
        cleaned.forEach(keys::addLast);
        while (keys.size() > MAX_KEYS) {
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
