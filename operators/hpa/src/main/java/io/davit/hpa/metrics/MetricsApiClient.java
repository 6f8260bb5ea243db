package io.davit.hpa.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.operator.cache.SelectorKeys;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A client for {@code metrics.k8s.io}, {@code custom.metrics.k8s.io} and {@code external.metrics.k8s.io}. Resource
 * metrics are listed for all pods at once and cached for one sync period.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#support-for-metrics-apis">Support
 *     for metrics APIs</a>
 */
public final class MetricsApiClient implements Metrics {

    private static final String CUSTOM_METRICS_PATH = "/apis/custom.metrics.k8s.io/v1beta2/namespaces/";
    private static final String EXTERNAL_METRICS_PATH = "/apis/external.metrics.k8s.io/v1beta1/namespaces/";

    /** Just under one sync period, so that all HPAs share a single list of pod metrics. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(14);

    private static final int DEFAULT_WINDOW_SECONDS = 60;
    private static final Pattern DURATION_PATTERN = Pattern.compile("([0-9.]+)(ms|h|m|s)");

    private final ClusterClient api;
    private final Supplier<Instant> clock;
    private final RestMapper restMapper;
    private Map<String, List<JsonNode>> cachedPodMetrics = Map.of();
    private Instant fetchedAt = Instant.MIN;

    /** The last error, cached for one period so that not every HPA waits for an unresponsive server. */
    private @Nullable String cachedError;

    /** Held during I/O, where a monitor would pin a virtual thread on Java 21. */
    private final Lock lock = new ReentrantLock();

    public MetricsApiClient(ClusterClient api, RestMapper restMapper, Supplier<Instant> clock) {
        this.api = api;
        this.restMapper = restMapper;
        this.clock = clock;
    }

    @Override
    public Map<String, Sample> resourceMetric(
            String namespace, LabelSelector pods, String resource, @Nullable String container) throws MissingException {
        Map<String, Sample> samples = new HashMap<>();
        boolean any = false;
        String key = SelectorKeys.ofSelector(namespace, pods.getMatchLabels());
        for (JsonNode pod : cachedPodMetrics().getOrDefault(key, List.of())) {
            if (LabelSelectors.matches(pods, labels(pod))) {
                any = true;
                Long sum = sumUsage(pod.path("containers"), resource, container);
                if (sum != null) {
                    samples.put(
                            pod.path("metadata").path("name").asText(),
                            new Sample(
                                    sum,
                                    Instant.parse(pod.path("timestamp").asText()),
                                    parseDuration(pod.path("window").asText())));
                }
            }
        }
        if (!any) {
            throw new MissingException("no metrics returned from resource metrics API");
        }
        return samples;
    }

    private static Map<String, String> labels(JsonNode pod) {
        Map<String, String> all = new HashMap<>();
        pod.path("metadata")
                .path("labels")
                .properties()
                .forEach(label -> all.put(label.getKey(), label.getValue().asText()));
        return all;
    }

    /** Sums the containers' usage; null if any container lacks a value. */
    private static @Nullable Long sumUsage(JsonNode containers, String resource, @Nullable String containerName) {
        long sum = 0;
        boolean any = false;
        for (JsonNode container : containers) {
            if (containerName == null
                    || containerName.equals(container.path("name").asText())) {
                JsonNode usage = container.path("usage").path(resource);
                if (usage.isMissingNode()) {
                    return null;
                }
                sum += Sample.toMilli(new Quantity(usage.asText()));
                any = true;
            }
        }
        return any ? sum : null;
    }

    /** Returns the pod metrics, indexed by label. */
    private Map<String, List<JsonNode>> cachedPodMetrics() throws MissingException {
        lock.lock();
        try {
            if (fetchedAt.plus(CACHE_TTL).isBefore(clock.get())) {
                try {
                    Map<String, List<JsonNode>> found = new HashMap<>();
                    for (JsonNode pod : fetchItems("/apis/metrics.k8s.io/v1beta1/pods", "pods.metrics.k8s.io")) {
                        String namespace =
                                pod.path("metadata").path("namespace").asText();
                        SelectorKeys.ofLabels(namespace, labels(pod))
                                .forEach(key -> found.computeIfAbsent(key, any -> new ArrayList<>())
                                        .add(pod));
                    }
                    cachedPodMetrics = found;
                    cachedError = null;
                } catch (MissingException e) {
                    cachedError = "unable to fetch metrics from resource metrics API: " + e.getMessage();
                }
                fetchedAt = clock.get();
            }
            if (cachedError != null) {
                throw new MissingException(cachedError);
            }
            return cachedPodMetrics;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric)
            throws MissingException {
        Map<String, Sample> samples = new HashMap<>();
        String path = CUSTOM_METRICS_PATH + namespace + "/pods/*/" + encodePathSegment(metric.getName())
                + selectorQuery("labelSelector", pods, "metricLabelSelector", metric.getSelector());
        for (JsonNode item : fetchCustomMetrics(path, "pods")) {
            samples.put(item.path("describedObject").path("name").asText(), toSample(item));
        }
        if (samples.isEmpty()) {
            throw new MissingException("no metrics returned from custom metrics API");
        }
        return samples;
    }

    @Override
    public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MissingException {
        String path = CUSTOM_METRICS_PATH + namespace + "/" + objectPathSegment(object) + "/"
                + encodePathSegment(metric.getName())
                + selectorQuery("metricLabelSelector", metric.getSelector(), "", null);
        List<JsonNode> items = fetchCustomMetrics(path, object.getKind().toLowerCase(Locale.ROOT));
        if (items.isEmpty()) {
            throw new MissingException("no metrics returned from custom metrics API");
        }
        return toSample(items.getFirst());
    }

    private String objectPathSegment(CrossVersionObjectReference object) throws MissingException {
        if ("Namespace".equals(object.getKind())) {
            return "metrics";
        }
        try {
            return restMapper.groupResource(Objects.requireNonNullElse(object.getApiVersion(), "v1"), object.getKind())
                    + "/" + encodePathSegment(object.getName());
        } catch (KubernetesClientException e) {
            throw new MissingException("unable to fetch metrics from custom metrics API: " + e.getMessage());
        }
    }

    private List<JsonNode> fetchCustomMetrics(String path, String description) throws MissingException {
        try {
            return fetchItems(path, description + ".custom.metrics.k8s.io");
        } catch (MissingException e) {
            throw new MissingException("unable to fetch metrics from custom metrics API: " + e.getMessage());
        }
    }

    @Override
    public List<Sample> externalMetric(String namespace, MetricIdentifier metric) throws MissingException {
        List<JsonNode> items;
        try {
            items = fetchItems(
                    EXTERNAL_METRICS_PATH + namespace + "/" + encodePathSegment(metric.getName())
                            + selectorQuery("labelSelector", metric.getSelector(), "", null),
                    metric.getName() + ".external.metrics.k8s.io");
        } catch (MissingException e) {
            throw new MissingException("unable to fetch metrics from external metrics API: " + e.getMessage());
        }
        if (items.isEmpty()) {
            throw new MissingException("no metrics returned from external metrics API");
        }
        return items.stream().map(MetricsApiClient::toSample).toList();
    }

    private static Sample toSample(JsonNode item) {
        return new Sample(
                Sample.toMilli(new Quantity(item.path("value").asText())),
                Instant.parse(item.path("timestamp").asText()),
                Duration.ofSeconds(item.path("windowSeconds").asInt(DEFAULT_WINDOW_SECONDS)));
    }

    /** Encodes a path segment, because metric names may contain any character. */
    private static String encodePathSegment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String selectorQuery(
            String firstName,
            @Nullable LabelSelector firstSelector,
            String secondName,
            @Nullable LabelSelector secondSelector) {
        List<String> parts = new ArrayList<>();
        if (firstSelector != null) {
            parts.add(
                    firstName + "=" + URLEncoder.encode(LabelSelectors.format(firstSelector), StandardCharsets.UTF_8));
        }
        if (secondSelector != null) {
            parts.add(secondName + "="
                    + URLEncoder.encode(LabelSelectors.format(secondSelector), StandardCharsets.UTF_8));
        }
        return parts.isEmpty() ? "" : "?" + String.join("&", parts);
    }

    /**
     * @param description the resource as client-go names it in error messages
     */
    private List<JsonNode> fetchItems(String path, String description) throws MissingException {
        try {
            return api.read(path, JsonNode.class).path("items").valueStream().toList();
        } catch (KubernetesClientException e) {
            throw new MissingException(
                    switch (e.getCode()) {
                        case 404 -> "the server could not find the requested resource (get " + description + ")";
                        case 503 -> "the server is currently unable to handle the request (get " + description + ")";
                        default -> String.valueOf(e.getMessage());
                    });
        }
    }

    /** Parses a Go duration such as {@code 1m30s}. */
    static Duration parseDuration(String text) {
        Matcher part = DURATION_PATTERN.matcher(text);
        double seconds = 0;
        while (part.find()) {
            seconds += Double.parseDouble(part.group(1))
                    * switch (part.group(2)) {
                        case "h" -> 3600;
                        case "m" -> 60;
                        case "ms" -> 0.001;
                        default -> 1;
                    };
        }
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
