package io.davit.registry.metrics;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A metric family with one cell (time series) per combination of label values, kept for the life of the process.
 *
 * <p>Hot paths should keep a reference to their cell. Cardinality is capped at {@link #MAX_SERIES} cells; further
 * combinations share one cell whose labels are all {@code other}.
 */
public abstract sealed class Metric<C> permits Counter, Gauge, Histogram {

    private static final int MAX_SERIES = 10_000;

    private final String name;
    private final String help;
    private final List<String> labelNames;
    private final Map<List<String>, C> series = new ConcurrentHashMap<>();

    /**
     * @param help a one-line description
     */
    Metric(String name, String help, String... labelNames) {
        this.name = name;
        this.help = help;
        this.labelNames = List.of(labelNames);
    }

    public final String name() {
        return name;
    }

    public final String help() {
        return help;
    }

    public final List<String> labelNames() {
        return labelNames;
    }

    /** Returns the cells by label values. */
    public final Map<List<String>, C> series() {
        return Collections.unmodifiableMap(series);
    }

    /**
     * @param values the label values, in order
     */
    public final C withLabels(String... values) {
        List<String> key = List.of(values);
        C existing = series.get(key);
        if (existing != null) {
            return existing;
        }
        if (key.size() != labelNames.size()) {
            throw new IllegalArgumentException(name + " has the labels " + labelNames + ", not " + key.size());
        }
        return series.computeIfAbsent(
                series.size() < MAX_SERIES ? key : Collections.nCopies(labelNames.size(), "other"), any -> newSeries());
    }

    abstract C newSeries();
}
