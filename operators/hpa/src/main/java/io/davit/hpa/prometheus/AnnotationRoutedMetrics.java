package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Sample;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Fetches each metric of an HPA from the source that its annotations specify. */
record AnnotationRoutedMetrics(
        String autoscalerUid,
        Map<String, String> annotations,
        Collection<Pod> pods,
        @Nullable Prometheus prometheus,
        PodScraper scraper,
        Metrics delegate)
        implements Metrics {

    @Override
    public Map<String, Sample> resourceMetric(
            String namespace, LabelSelector selector, String resource, @Nullable String container)
            throws MissingException {
        return delegate.resourceMetric(namespace, selector, resource, container);
    }

    @Override
    public Map<String, Sample> podsMetric(String namespace, LabelSelector selector, MetricIdentifier metric)
            throws MissingException {
        String query = annotations.get(DirectMetricsSource.QUERY_ANNOTATION_PREFIX + metric.getName());
        if (query != null) {
            return samplesByPod(namespace, runQuery(namespace, query, metric));
        }
        String endpoint = annotations.get(DirectMetricsSource.SCRAPE_ANNOTATION);
        if (endpoint == null) {
            return delegate.podsMetric(namespace, selector, metric);
        }
        try {
            return scraper.scrape(autoscalerUid, endpoint, pods, metric);
        } catch (MissingException e) {
            throw new MissingException("unable to fetch metrics from pods: " + e.getMessage());
        }
    }

    private Map<String, Sample> samplesByPod(String namespace, QueryResult result) throws MissingException {
        Set<String> names =
                pods.stream().map(pod -> pod.getMetadata().getName()).collect(Collectors.toSet());
        Map<String, Sample> samples = new HashMap<>();
        Set<String> seen = new HashSet<>();
        String gap = result.incompleteReason();
        for (PrometheusSeries each : result.series()) {
            String pod = each.labels().get("pod");
            if (pod == null) {
                throw new MissingException(
                        "the query returned a series without a pod label: " + each.labels() + "; end it with by (pod)");
            }
            boolean inNamespace = namespace.equals(each.labels().getOrDefault("namespace", namespace));
            if (!inNamespace || !names.contains(pod)) {
                continue;
            }
            if (!seen.add(pod)) {
                throw new MissingException(
                        "the query returned multiple series for pod " + pod + "; aggregate them with sum(…) by (pod)");
            }
            if (each.isFinite()) {
                samples.put(pod, each.toSample());
            } else {
                gap = each.describeNonFinite();
            }
        }
        if (samples.isEmpty()) {
            throw new MissingException("the query returned no value for any of " + names.size() + " pods");
        }
        String missing = gap;
        samples.replaceAll((unused, sample) -> sample.withIncompleteReason(missing));
        return samples;
    }

    @Override
    public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MissingException {
        String query = annotations.get(DirectMetricsSource.QUERY_ANNOTATION_PREFIX + metric.getName());
        if (query == null) {
            return delegate.objectMetric(namespace, object, metric);
        }
        List<Sample> series = runQuery(namespace, query, metric).samples();
        if (series.size() > 1) {
            throw new MissingException(
                    "the query returned " + series.size() + " series instead of one; aggregate them with sum(…)");
        }
        return series.getFirst();
    }

    @Override
    public List<Sample> externalMetric(String namespace, MetricIdentifier metric) throws MissingException {
        String query = annotations.get(DirectMetricsSource.QUERY_ANNOTATION_PREFIX + metric.getName());
        return query == null
                ? delegate.externalMetric(namespace, metric)
                : runQuery(namespace, query, metric).samples();
    }

    /** Runs the query and returns the series that the metric selects, of which at least one is finite. */
    private QueryResult runQuery(String namespace, String query, MetricIdentifier metric) throws MissingException {
        if (prometheus == null) {
            throw new MissingException("no Prometheus is configured: set davit.hpa.prometheus.url");
        }
        return prometheus.query(namespace, query).select(metric.getSelector());
    }
}
