package io.davit.apiserver.metrics;

import io.davit.apiserver.discovery.Health;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/** Exports each health check as a gauge that is 1 when healthy. */
final class HealthCheckCollector implements Collector {

    private final Health health;

    HealthCheckCollector(Health health) {
        this.health = health;
    }

    @Override
    public MetricSnapshot collect() {
        GaugeSnapshot.Builder all =
                GaugeSnapshot.builder().name("kubernetes_healthcheck").help("Whether a health check passes.");
        health.results()
                .forEach(result -> all.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("name", result.check(), "type", result.endpoint()))
                        .value(result.healthy() ? 1 : 0)
                        .build()));
        return all.build();
    }
}
