package io.davit.operator.runtime.explain;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Stores the last reconciliation of each of an operator's resources, evicting the oldest if there are too many. */
public final class Explanations {

    private static final int MAX_ENTRIES = 10_000;

    private final Map<String, Explanation> latestByResource =
            Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Explanation> eldest) {
                    return size() > MAX_ENTRIES;
                }
            });

    private final ReconcileHistory history = new ReconcileHistory();

    /** Returns the earlier reconciliations that wrote or failed. */
    public ReconcileHistory history() {
        return history;
    }

    /** @param key of the resource, such as {@code default/hello} */
    public void put(String key, Explanation explanation) {
        latestByResource.put(key, explanation);
    }

    public Optional<Explanation> find(String key) {
        return Optional.ofNullable(latestByResource.get(key));
    }

    public void remove(String key) {
        latestByResource.remove(key);
        history.remove(key);
    }
}
