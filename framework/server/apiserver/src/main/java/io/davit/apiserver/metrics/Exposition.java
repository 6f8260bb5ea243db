package io.davit.apiserver.metrics;

import io.davit.apiserver.discovery.DocumentResponse;
import io.davit.apiserver.discovery.Health;
import io.davit.registry.metrics.AuditMetrics;
import io.davit.registry.metrics.FlowControlMetrics;
import io.davit.registry.metrics.Metric;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.resource.Catalog;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders {@code /metrics} and {@code /metrics/slis} in the format that the client accepts. The required classes are
 * loaded on the first scrape.
 */
public final class Exposition {

    private static final String METRICS_PATH = "/metrics";
    private static final String SLI_METRICS_PATH = "/metrics/slis";

    /** The paths of the metrics endpoints. */
    public static final List<String> PATHS = List.of(METRICS_PATH, SLI_METRICS_PATH);

    private final Catalog catalog;
    private final Health health;
    private @Nullable PrometheusRegistry registry;

    public Exposition(Catalog catalog, Health health) {
        this.catalog = catalog;
        this.health = health;
    }

    /** Returns the registry in which other components of the process register metrics for {@code /metrics}. */
    public synchronized PrometheusRegistry registry() {
        PrometheusRegistry cached = registry;
        if (cached == null) {
            cached = new PrometheusRegistry();
            serverCollectors().forEach(cached::register);
            cached.register(new StoredObjectsCollector(catalog));
            cached.register(new ObjectMemoryCollector(catalog.memory()));
            ProcessMetrics.builder().register(cached);
            JvmMemoryMetrics.builder().register(cached);
            JvmThreadsMetrics.builder().register(cached);
            JvmGarbageCollectorMetrics.builder().register(cached);
            registry = cached;
        }
        return cached;
    }

    /**
     * Adds the metrics of the server and its store to an application's registry. They name no namespace, because its endpoint
     * may be public, and have no buckets, which would add about ten thousand series.
     */
    public void registerServerMetricsIn(PrometheusRegistry target) {
        serverCollectors().map(BucketlessCollector::new).forEach(target::register);
        target.register(new StoredObjectsCollector(catalog));
    }

    private static Stream<MultiCollector> serverCollectors() {
        return Stream.of(Metrics.ALL, AuditMetrics.ALL, FlowControlMetrics.ALL).map(Metric::collectorOf);
    }

    /** Renders the current values. */
    public DocumentResponse document(String path, String accept) {
        ExpositionFormatWriter writer = ExpositionFormats.init().findWriter(accept);
        EscapingScheme escaping = EscapingScheme.fromAcceptHeader(accept);
        PrometheusRegistry registry = path.equals(SLI_METRICS_PATH) ? newSliRegistry() : registry();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            writer.write(body, registry.scrape(), escaping);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return DocumentResponse.of(200, writer.getContentType() + escaping.toHeaderFormat(), body.toByteArray());
    }

    private PrometheusRegistry newSliRegistry() {
        PrometheusRegistry results = new PrometheusRegistry();
        results.register(new HealthCheckCollector(health));
        results.register(Metric.collectorOf(List.of(Metrics.HEALTH_CHECKS)));
        return results;
    }
}
