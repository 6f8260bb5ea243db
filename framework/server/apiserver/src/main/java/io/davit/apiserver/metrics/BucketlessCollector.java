package io.davit.apiserver.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;

/** Reports only the count and the sum of each histogram, as Micrometer does for a timer by default. */
record BucketlessCollector(MultiCollector source) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        return new MetricSnapshots(source.collect().stream()
                .<MetricSnapshot>map(each -> each instanceof HistogramSnapshot histogram ? summarize(histogram) : each)
                .toList());
    }

    private static SummarySnapshot summarize(HistogramSnapshot histogram) {
        return new SummarySnapshot(
                histogram.getMetadata(),
                histogram.getDataPoints().stream()
                        .map(point -> SummaryDataPointSnapshot.builder()
                                .labels(point.getLabels())
                                .count(point.getCount())
                                .sum(point.getSum())
                                .build())
                        .toList());
    }
}
