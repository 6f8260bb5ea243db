package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.metrics.MetricsSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches metrics from Prometheus or directly from pods, instead of from the metrics APIs, if an HPA's annotations
 * request it.
 */
public final class DirectMetricsSource implements MetricsSource {

    /** The prefix of the annotation that holds a metric's PromQL query. The metric name follows it. */
    public static final String QUERY_ANNOTATION_PREFIX = "query.hpa.davit.io/";

    /** The annotation with the port and path of the pods' metrics endpoint. */
    public static final String SCRAPE_ANNOTATION = "hpa.davit.io/scrape";

    private final @Nullable Prometheus prometheus;
    private final PodScraper scraper;

    /**
     * @param prometheus null if none is configured
     * @param timeout the timeout for scraping all pods
     */
    public DirectMetricsSource(@Nullable Prometheus prometheus, Duration timeout, Supplier<Instant> clock) {
        this.prometheus = prometheus;
        this.scraper = new PodScraper(timeout, clock);
    }

    @Override
    public Metrics metricsFor(HorizontalPodAutoscaler autoscaler, Collection<Pod> pods, Metrics apis) {
        Map<String, String> annotations = autoscaler.getMetadata().getAnnotations();
        return annotations == null
                        || annotations.keySet().stream()
                                .noneMatch(
                                        key -> key.startsWith(QUERY_ANNOTATION_PREFIX) || key.equals(SCRAPE_ANNOTATION))
                ? apis
                : new AnnotationRoutedMetrics(
                        autoscaler.getMetadata().getUid(), annotations, pods, prometheus, scraper, apis);
    }
}
