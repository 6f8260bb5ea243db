package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Sample;
import io.davit.operator.runtime.match.Selectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Fetches each metric of an HPA from the source that its annotations specify. */
record AnnotatedMetrics(
        String autoscaler,
        Map<String, String> annotations,
        Collection<Pod> pods,
        @Nullable Prometheus prometheus,
        PodScraper pages,
        Metrics apis)
        implements Metrics {

    @Override
    public Map<String, Sample> resource(
            String namespace, LabelSelector selector, String resource, @Nullable String container)
            throws MissingException {
        return apis.resource(namespace, selector, resource, container);
    }

    @Override
    public Map<String, Sample> ofPods(String namespace, LabelSelector selector, MetricIdentifier metric)
            throws MissingException {
        String query = annotations.get(DirectMetrics.QUERY + metric.getName());
        if (query != null) {
            return byPod(namespace, ask(namespace, query, metric));
        }
        String place = annotations.get(DirectMetrics.SCRAPE);
        if (place == null) {
            return apis.ofPods(namespace, selector, metric);
        }
        try {
            return pages.read(autoscaler, place, pods, metric);
        } catch (MissingException e) {
            throw new MissingException("unable to fetch metrics from pods: " + e.getMessage());
        }
    }

    private Map<String, Sample> byPod(String namespace, List<PrometheusSeries> series) throws MissingException {
        Set<String> names =
                pods.stream().map(pod -> pod.getMetadata().getName()).collect(Collectors.toSet());
        Map<String, Sample> samples = new HashMap<>();
        for (PrometheusSeries each : series) {
            String pod = each.labels().get("pod");
            if (pod == null) {
                throw new MissingException(
                        "the query returned a series without a pod label: " + each.labels() + "; end it with by (pod)");
            }
            boolean here = namespace.equals(each.labels().getOrDefault("namespace", namespace));
            if (here && names.contains(pod) && samples.put(pod, each.sample()) != null) {
                throw new MissingException(
                        "the query returned multiple series for pod " + pod + "; aggregate them with sum(…) by (pod)");
            }
        }
        if (samples.isEmpty()) {
            throw new MissingException("the query returned no value for any of " + names.size() + " pods");
        }
        return samples;
    }

    @Override
    public Sample ofObject(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MissingException {
        String query = annotations.get(DirectMetrics.QUERY + metric.getName());
        if (query == null) {
            return apis.ofObject(namespace, object, metric);
        }
        List<PrometheusSeries> series = ask(namespace, query, metric);
        if (series.size() > 1) {
            throw new MissingException(
                    "the query returned " + series.size() + " series instead of one; aggregate them with sum(…)");
        }
        return series.getFirst().sample();
    }

    @Override
    public List<Sample> external(String namespace, MetricIdentifier metric) throws MissingException {
        String query = annotations.get(DirectMetrics.QUERY + metric.getName());
        return query == null
                ? apis.external(namespace, metric)
                : ask(namespace, query, metric).stream()
                        .map(PrometheusSeries::sample)
                        .toList();
    }

    /** Runs the query and returns its finite values, of which there is at least one. */
    private List<PrometheusSeries> ask(String namespace, String query, MetricIdentifier metric)
            throws MissingException {
        if (prometheus == null) {
            throw new MissingException("no Prometheus is configured: set davit.hpa.prometheus.url");
        }
        List<PrometheusSeries> all;
        try {
            all = prometheus.query(namespace, query);
        } catch (MissingException e) {
            throw new MissingException("unable to fetch metrics from Prometheus: " + e.getMessage());
        }
        List<PrometheusSeries> numbers = all.stream()
                .filter(PrometheusSeries::isNumber)
                .filter(each -> metric.getSelector() == null || Selectors.match(metric.getSelector(), each.labels()))
                .toList();
        if (numbers.isEmpty()) {
            throw new MissingException(missing(all));
        }
        return numbers;
    }

    private static String missing(List<PrometheusSeries> all) {
        if (all.isEmpty()) {
            return "no metrics returned from Prometheus";
        }
        return all.stream().anyMatch(PrometheusSeries::isNumber)
                ? "the query returned no series that matches the metric's selector"
                : "Prometheus returned a non-finite value: " + all.getFirst().value();
    }
}
