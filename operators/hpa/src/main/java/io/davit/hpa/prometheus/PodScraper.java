package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.http.BoundedHttpClient;
import io.davit.hpa.http.Endpoint;
import io.davit.model.name.Simulation;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Scrapes the metrics endpoints of pods. Counters become per-second rates, which takes two scrapes. */
final class PodScraper {

    private static final Pattern ENDPOINT_PATTERN = Pattern.compile("([1-9][0-9]{0,4})(/\\S*)?");
    private static final String DEFAULT_PATH = "/actuator/prometheus";
    private static final Duration SAMPLE_TTL = Duration.ofMinutes(10);

    /** The minimum interval between two scrapes for a meaningful rate. */
    private static final Duration MIN_WINDOW = Duration.ofSeconds(5);

    private final Duration timeout;
    private final Supplier<Instant> clock;
    private final Map<String, CounterSample> counterSamples = new ConcurrentHashMap<>();

    /**
     * @param rate the rate since the previous scrape; null for the first
     */
    private record CounterSample(
            double value, Instant timestamp, @Nullable Sample rate) {}

    PodScraper(Duration timeout, Supplier<Instant> clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    /**
     * Returns the metric by pod name, for the pods that expose it.
     *
     * @param callerId identifies the caller, whose counter state is tracked separately
     * @param endpoint a port and a path, such as {@code 8080/actuator/prometheus}
     */
    Map<String, Sample> scrape(String callerId, String endpoint, Collection<Pod> pods, MetricIdentifier metric)
            throws MissingException {
        counterSamples
                .values()
                .removeIf(each -> each.timestamp().plus(SAMPLE_TTL).isBefore(clock.get()));
        Map<Pod, Future<BoundedHttpClient.Response>> responses = new LinkedHashMap<>();
        String problem = "no running pod has its own IP address";
        for (Pod pod : pods) {
            if (isSimulated(pod)) {
                problem = "pod %s is simulated and has no metrics endpoint: scale on CPU or memory, or %s"
                        .formatted(pod.getMetadata().getName(), Simulation.USE_REAL_NODES);
            } else if (isScrapable(pod)) {
                responses.put(
                        pod,
                        BoundedHttpClient.UNRESTRICTED.sendAsync(
                                new Endpoint(
                                        metricsUrl(endpoint, pod),
                                        Map.of("Accept", "text/plain"),
                                        Endpoint.Tls.DEFAULT),
                                null));
            }
        }
        Instant deadline = Instant.now().plus(timeout);
        Map<String, Sample> samples = new HashMap<>();
        String gap = null;
        for (Map.Entry<Pod, Future<BoundedHttpClient.Response>> podResponse : responses.entrySet()) {
            String name = podResponse.getKey().getMetadata().getName();
            try {
                Duration left = Duration.between(Instant.now(), deadline);
                String text = requireOkBody(BoundedHttpClient.await(podResponse.getValue(), left, timeout));
                String key = callerId + " " + podResponse.getKey().getMetadata().getUid() + " " + metric;
                Optional<Sample> sample = parseSample(key, text, metric);
                sample.ifPresent(found -> samples.put(name, found));
                problem = "a counter needs two scrapes before its rate is known";
            } catch (MissingException e) {
                problem = "pod " + name + " at " + endpoint + ": " + e.getMessage();
                gap = Readiness.isPodReady(podResponse.getKey()) ? problem : gap;
            }
        }
        if (samples.isEmpty()) {
            throw new MissingException(problem);
        }
        String missing = gap;
        if (missing != null) {
            samples.replaceAll((unused, sample) -> sample.withIncompleteReason(missing));
        }
        return samples;
    }

    private static boolean isSimulated(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getContainerStatuses().stream()
                        .anyMatch(container -> Simulation.isSimulated(container.getContainerID()));
    }

    /** Excludes host-network pods, whose IP address also reaches other processes on the node. */
    private static boolean isScrapable(Pod pod) {
        return pod.getStatus() != null
                && "Running".equals(pod.getStatus().getPhase())
                && pod.getStatus().getPodIP() != null
                && !Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
    }

    private static URI metricsUrl(String endpoint, Pod pod) throws MissingException {
        Matcher parts = ENDPOINT_PATTERN.matcher(endpoint);
        if (!parts.matches()) {
            throw new MissingException("the annotation " + DirectMetricsSource.SCRAPE_ANNOTATION
                    + " must be a port and a path, such as 8080/actuator/prometheus, not " + endpoint);
        }
        String address = pod.getStatus().getPodIP();
        String path = parts.group(2) == null ? DEFAULT_PATH : parts.group(2);
        try {
            return URI.create("http://%s:%s%s"
                    .formatted(address.contains(":") ? "[" + address + "]" : address, parts.group(1), path));
        } catch (IllegalArgumentException e) {
            throw new MissingException("the annotation " + DirectMetricsSource.SCRAPE_ANNOTATION
                    + " has an invalid path: " + e.getMessage());
        }
    }

    private static String requireOkBody(BoundedHttpClient.Response response) throws MissingException {
        if (response.status() != 200) {
            throw new MissingException("HTTP status " + response.status());
        }
        return response.body();
    }

    private Optional<Sample> parseSample(String key, String metricsText, MetricIdentifier metric)
            throws MissingException {
        PrometheusText text = PrometheusText.parse(metricsText, metric.getName());
        List<PrometheusText.Value> selected = text.values().stream()
                .filter(each ->
                        metric.getSelector() == null || LabelSelectors.matches(metric.getSelector(), each.labels()))
                .toList();
        List<PrometheusText.Value> chosen =
                selected.stream().filter(each -> Double.isFinite(each.number())).toList();
        if (chosen.isEmpty()) {
            throw new MissingException(
                    text.values().isEmpty()
                            ? "metric " + metric.getName() + " not found"
                            : "no numeric sample of " + metric.getName() + " matches the selector");
        }
        double sum = chosen.stream().mapToDouble(PrometheusText.Value::number).sum();
        Instant now = clock.get();
        boolean isComplete = chosen.size() == selected.size();
        String gap = "a sample of " + metric.getName() + " is not finite";
        if (!text.isCounter()) {
            return Optional.of(new Sample(Sample.toMilli(sum), now, Duration.ZERO, isComplete ? null : gap));
        }
        if (!isComplete) {
            throw new MissingException(gap); // a partial sum would look like a counter reset
        }
        return Optional.ofNullable(counterSamples
                .merge(key, new CounterSample(sum, now, null), PodScraper::withRate)
                .rate());
    }

    private static CounterSample withRate(CounterSample before, CounterSample current) {
        Duration window = Duration.between(before.timestamp(), current.timestamp());
        if (window.compareTo(MIN_WINDOW) < 0) {
            return before;
        }
        // A decrease means that the counter was reset.
        double increase = current.value() < before.value() ? current.value() : current.value() - before.value();
        double ratePerSecond = increase * 1000 / window.toMillis();
        return new CounterSample(
                current.value(),
                current.timestamp(),
                new Sample(Sample.toMilli(ratePerSecond), current.timestamp(), window));
    }
}
