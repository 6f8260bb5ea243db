package io.davit.registry.metrics;

import io.prometheus.metrics.config.PrometheusProperties;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A Prometheus metric family with bounded cardinality: after {@link #MAX_SERIES} combinations of label values, further
 * ones share a series whose labels are all {@code other}. Hot paths should keep a reference to their series.
 *
 * @param <S> the type of a series
 */
public final class Metric<S> {

    private static final int MAX_SERIES = 10_000;

    private final String name;
    private final String help;
    private final List<String> labelNames;
    private final Collector family;
    private final Function<String[], S> seriesFactory;
    private final Map<List<String>, S> series = new ConcurrentHashMap<>();

    private Metric(String name, String help, String[] labels, Collector family, Function<String[], S> seriesFactory) {
        this.name = name;
        this.help = help;
        this.labelNames = List.of(labels);
        this.family = family;
        this.seriesFactory = seriesFactory;
    }

    static Metric<CounterDataPoint> counter(String name, String help, String... labels) {
        Counter family = Counter.builder(defaultProperties())
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .build();
        return new Metric<>(name, help, labels, family, family::labelValues);
    }

    static Metric<GaugeDataPoint> gauge(String name, String help, String... labels) {
        Gauge family = Gauge.builder(defaultProperties())
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .build();
        return new Metric<>(name, help, labels, family, family::labelValues);
    }

    static Metric<DistributionDataPoint> histogram(double[] bounds, String name, String help, String... labels) {
        Histogram family = Histogram.builder(defaultProperties())
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(bounds)
                .withoutExemplars()
                .build();
        return new Metric<>(name, help, labels, family, family::labelValues);
    }

    /** Ignores the {@code prometheus.properties} of an embedding application, which could change the buckets. */
    private static PrometheusProperties defaultProperties() {
        return PrometheusProperties.builder().build();
    }

    /** Exports each of the metrics once it has a series. */
    public static MultiCollector collectorOf(List<Metric<?>> metrics) {
        return () -> new MetricSnapshots(metrics.stream()
                .filter(metric -> !metric.series.isEmpty())
                .map(metric -> metric.family.collect())
                .toList());
    }

    /** Returns {@code counter}, {@code gauge} or {@code histogram}. */
    public String type() {
        return family.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    public String name() {
        return name;
    }

    public String help() {
        return help;
    }

    public List<String> labelNames() {
        return labelNames;
    }

    /** Returns the series by label values. */
    public Map<List<String>, S> series() {
        return Collections.unmodifiableMap(series);
    }

    /**
     * @param values the label values, in order
     */
    public S withLabels(String... values) {
        List<String> key = List.of(values);
        S existing = series.get(key);
        if (existing != null) {
            return existing;
        }
        if (key.size() != labelNames.size()) {
            throw new IllegalArgumentException(name + " has the labels " + labelNames + ", not " + key.size());
        }
        return series.computeIfAbsent(
                series.size() < MAX_SERIES ? key : Collections.nCopies(labelNames.size(), "other"),
                labels -> seriesFactory.apply(labels.toArray(String[]::new)));
    }
}
