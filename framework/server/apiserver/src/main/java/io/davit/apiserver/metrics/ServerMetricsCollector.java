package io.davit.apiserver.metrics;

import io.davit.registry.metrics.Counter;
import io.davit.registry.metrics.Gauge;
import io.davit.registry.metrics.Histogram;
import io.davit.registry.metrics.Metric;
import io.davit.registry.metrics.Metrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/** Exports {@link Metrics} to the Prometheus client library. */
final class ServerMetricsCollector implements MultiCollector {

    private final List<Metric<?>> metrics;

    ServerMetricsCollector(List<Metric<?>> metrics) {
        this.metrics = metrics;
    }

    @Override
    public MetricSnapshots collect() {
        return new MetricSnapshots(metrics.stream()
                .filter(metric -> !metric.series().isEmpty())
                .map(ServerMetricsCollector::toSnapshot)
                .toList());
    }

    private static MetricSnapshot toSnapshot(Metric<?> metric) {
        return switch (metric) {
            case Counter counter -> toSnapshot(counter);
            case Gauge gauge -> toSnapshot(gauge);
            case Histogram histogram -> toSnapshot(histogram);
        };
    }

    private static MetricSnapshot toSnapshot(Counter counter) {
        // the library appends the suffix again
        CounterSnapshot.Builder all = CounterSnapshot.builder()
                .name(counter.name().replaceFirst("_total$", ""))
                .help(counter.help());
        counter.series()
                .forEach((values, count) -> all.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(toLabels(counter, values))
                        .value((double) count.sum())
                        .build()));
        return all.build();
    }

    private static MetricSnapshot toSnapshot(Gauge gauge) {
        GaugeSnapshot.Builder all = GaugeSnapshot.builder().name(gauge.name()).help(gauge.help());
        gauge.series()
                .forEach((values, count) -> all.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(toLabels(gauge, values))
                        .value((double) count.sum())
                        .build()));
        return all.build();
    }

    private static MetricSnapshot toSnapshot(Histogram histogram) {
        double[] bounds = DoubleStream.concat(
                        Arrays.stream(histogram.bounds()), DoubleStream.of(Double.POSITIVE_INFINITY))
                .toArray();
        HistogramSnapshot.Builder all =
                HistogramSnapshot.builder().name(histogram.name()).help(histogram.help());
        histogram
                .series()
                .forEach((values, cell) -> all.dataPoint(HistogramDataPointSnapshot.builder()
                        .labels(toLabels(histogram, values))
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, cell.counts()))
                        .sum(histogram.sum(cell))
                        .build()));
        return all.build();
    }

    private static Labels toLabels(Metric<?> metric, List<String> values) {
        return Labels.of(metric.labelNames(), values);
    }
}
