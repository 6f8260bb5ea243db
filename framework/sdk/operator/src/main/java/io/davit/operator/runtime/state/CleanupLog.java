package io.davit.operator.runtime.state;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.apply.ConditionalPatch;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/**
 * The idempotency keys of the latest cleanups, in an annotation of the Secret with the {@link StateKeys}. A manifest that
 * was saved before its resource was deleted looks like one that a backup has restored. Only this log tells that its external
 * resources are gone. It has twelve digits of each key, the newest last.
 */
public final class CleanupLog {
    private static final String ANNOTATION = "davit.io/cleaned-up";
    private static final int MAX_ENTRIES = 5000;
    private static final int ENTRY_LENGTH = 12;
    private static final int MAX_CONFLICT_ATTEMPTS = 5;

    private final ApiClient api;
    private final StateAnnotation state;
    private final Lock lock = new ReentrantLock();

    public CleanupLog(ApiClient api, StateAnnotation state) {
        this.api = api;
        this.state = state;
    }

    /** Returns those of the keys whose work has been cleaned up. */
    public List<String> findAmong(List<String> keys) {
        Set<String> entries = entriesOf(state.keys().fetchSecret());
        return keys.stream().filter(key -> entries.contains(entryOf(key))).toList();
    }

    public void add(List<String> keys) {
        lock.lock();
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    append(state.keys().fetchSecret(), keys);
                    return;
                } catch (StaleObjectException e) {
                    if (attempt == MAX_CONFLICT_ATTEMPTS) {
                        throw e;
                    }
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void append(Secret secret, List<String> keys) {
        Set<String> entries = entriesOf(secret);
        if (entries.addAll(keys.stream().map(CleanupLog::entryOf).toList())) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.putObject("metadata")
                    .putObject("annotations")
                    .put(
                            ANNOTATION,
                            entries.stream()
                                    .skip(Math.max(0, entries.size() - MAX_ENTRIES))
                                    .collect(Collectors.joining(",")));
            ConditionalPatch.merge(api, state.operatorName(), secret, patch);
        }
    }

    private static Set<String> entriesOf(Secret secret) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(secret.getMetadata().getAnnotations(), Map.of());
        return StringUtils.commaDelimitedListToSet(annotations.get(ANNOTATION));
    }

    private static String entryOf(String key) {
        return key.substring(Math.max(0, key.length() - ENTRY_LENGTH));
    }
}
