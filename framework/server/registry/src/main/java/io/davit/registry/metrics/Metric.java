package io.davit.registry.metrics;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is counted under one name, apart for each combination of its labels' values, as long as the process runs.
 *
 * <p>Whoever counts often keeps the cell, and then only adds to it. There are never more than {@link #MOST} cells, whatever users do: later ones
 * are counted together, with {@code other} for each label.
 */
public abstract sealed class Metric<C> permits Counter, Gauge, Histogram {

    private static final int MOST = 10_000;

    private final String name;
    private final String help;
    private final List<String> labels;
    private final Map<List<String>, C> cells = new ConcurrentHashMap<>();

    /** @param help what it counts, in one line */
    Metric(String name, String help, String... labels) {
        this.name = name;
        this.help = help;
        this.labels = List.of(labels);
    }

    public final String name() {
        return name;
    }

    public final String help() {
        return help;
    }

    public final List<String> labels() {
        return labels;
    }

    /** The cells by the values of the labels. */
    public final Map<List<String>, C> cells() {
        return Collections.unmodifiableMap(cells);
    }

    /** @param values of the labels, in their order */
    public final C with(String... values) {
        List<String> key = List.of(values);
        C known = cells.get(key);
        if (known != null) {
            return known;
        }
        if (key.size() != labels.size()) {
            throw new IllegalArgumentException(name + " has the labels " + labels + ", not " + key.size());
        }
        return cells.computeIfAbsent(
                cells.size() < MOST ? key : Collections.nCopies(labels.size(), "other"), any -> empty());
    }

    abstract C empty();
}
