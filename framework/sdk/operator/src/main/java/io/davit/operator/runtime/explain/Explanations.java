package io.davit.operator.runtime.explain;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Stores the last reconciliation of each of an operator's resources, evicting the oldest if there are too many. */
public final class Explanations {

    private static final int MAX_ENTRIES = 10_000;

    private final Map<String, Explanation> latest = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Explanation> eldest) {
            return size() > MAX_ENTRIES;
        }
    });

    /** @param key of the resource, such as {@code default/hello} */
    public void add(String key, Explanation explanation) {
        latest.put(key, explanation);
    }

    public Optional<Explanation> of(String key) {
        return Optional.ofNullable(latest.get(key));
    }

    public void remove(String key) {
        latest.remove(key);
    }
}
