package io.davit.apiserver.metrics;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupVersionResource;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.resource.ServedVersion;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;

/**
 * The time series for requests with the same labels.
 *
 * <p>Recording a request takes one lookup and a few additions. Micrometer's meters would be several times slower and
 * add half a second to the first start in a test, so the values are kept here and exported on each scrape.
 */
public final class RequestMeters {

    private static final int MAX_SERIES = 10_000;
    private static final Set<String> LONG_RUNNING_VERBS = Set.of("WATCH", "CONNECT");
    private static final GroupVersionResource NO_RESOURCE = new GroupVersionResource("", "", "");
    private static final Map<RequestLabels, RequestMeters> METERS_BY_LABELS = new ConcurrentHashMap<>();

    private final RequestLabels requestLabels;
    private final DistributionDataPoint duration;
    private final @Nullable DistributionDataPoint sliDuration;
    private final @Nullable DistributionDataPoint responseSizes;
    private final GaugeDataPoint inFlightRequests;
    private final Map<HttpStatusCode, CounterDataPoint> countersByCode = new ConcurrentHashMap<>();

    /**
     * The labels of a request.
     *
     * @param scope {@code resource}, {@code namespace} or {@code cluster}; empty for non-resource requests
     */
    private record RequestLabels(
            String verb,
            GroupVersionResource resource,
            String subresource,
            String scope,
            String component,
            String dryRun) {

        static RequestLabels of(String verb, RequestInfo request, GroupVersionResource resource, String dryRun) {
            return new RequestLabels(verb, resource, request.subresource(), scopeOf(request), "apiserver", dryRun);
        }

        /** Returns the label values, followed by the given ones. */
        String[] labelValues(String... more) {
            return Stream.concat(
                            Stream.of(
                                    verb,
                                    resource.group(),
                                    resource.version(),
                                    resource.resource(),
                                    subresource,
                                    scope,
                                    component),
                            Stream.of(more))
                    .toArray(String[]::new);
        }
    }

    private RequestMeters(RequestLabels requestLabels) {
        boolean longRunning = LONG_RUNNING_VERBS.contains(requestLabels.verb);
        boolean read = requestLabels.verb.equals("GET") || requestLabels.verb.equals("LIST");
        this.requestLabels = requestLabels;
        this.duration = Metrics.REQUEST_DURATION.withLabels(requestLabels.labelValues(requestLabels.dryRun));
        this.sliDuration = longRunning ? null : Metrics.REQUEST_SLI_DURATION.withLabels(requestLabels.labelValues());
        this.responseSizes = read ? Metrics.RESPONSE_SIZES.withLabels(requestLabels.labelValues()) : null;
        this.inFlightRequests = longRunning
                ? Metrics.LONG_RUNNING_REQUESTS.withLabels(requestLabels.labelValues())
                : Metrics.INFLIGHT_REQUESTS.withLabels(read ? "readOnly" : "mutating");
    }

    /**
     * Returns the meters for a served resource and one of its subresources.
     *
     * @param verb as returned by {@link #toVerbLabel}
     */
    public static RequestMeters of(String verb, RequestInfo request, ServedVersion servedVersion, boolean dryRun) {
        return of(RequestLabels.of(verb, request, servedVersion.definition().resource(), dryRun ? "All" : ""));
    }

    /** Returns the meters for a non-resource path, regardless of the method. The set of paths must be small. */
    public static RequestMeters ofPath(String path) {
        return of(new RequestLabels("GET", NO_RESOURCE, path, "", "", ""));
    }

    /** Returns the meters for resources that are not served. */
    public static RequestMeters ofUnknownResource(String verb) {
        return of(new RequestLabels(verb, NO_RESOURCE, "", "", "apiserver", ""));
    }

    private static RequestMeters of(RequestLabels labels) {
        RequestMeters cached = METERS_BY_LABELS.get(labels);
        if (cached != null) {
            return cached;
        }
        return METERS_BY_LABELS.size() < MAX_SERIES
                ? METERS_BY_LABELS.computeIfAbsent(labels, RequestMeters::new)
                : new RequestMeters(labels);
    }

    /** Returns the verb used in kube-apiserver's metrics, which is usually the HTTP method. */
    public static String toVerbLabel(String verb, boolean apply) {
        return switch (verb) {
            case "get" -> "GET";
            case "list" -> "LIST";
            case "watch" -> "WATCH";
            case "create" -> "POST";
            case "update" -> "PUT";
            case "patch" -> apply ? "APPLY" : "PATCH";
            case "delete" -> "DELETE";
            case "deletecollection" -> "DELETECOLLECTION";
            default -> "other";
        };
    }

    private static String scopeOf(RequestInfo request) {
        if (!request.name().isEmpty() || request.verb().equals("create")) {
            return "resource";
        }
        return request.namespace().isEmpty() ? "cluster" : "namespace";
    }

    void recordStart() {
        inFlightRequests.inc();
    }

    void recordFinish(@Nullable HttpStatusCode code, long nanos, long size) {
        inFlightRequests.dec();
        if (code == null) {
            return;
        }
        CounterDataPoint count = countersByCode.get(code);
        (count == null ? counterFor(code) : count).inc();
        duration.observe(Unit.nanosToSeconds(nanos));
        if (sliDuration != null) {
            sliDuration.observe(Unit.nanosToSeconds(nanos));
        }
        if (responseSizes != null) {
            responseSizes.observe((double) size);
        }
    }

    private CounterDataPoint counterFor(HttpStatusCode code) {
        return countersByCode.computeIfAbsent(
                code,
                any -> Metrics.REQUESTS.withLabels(
                        requestLabels.labelValues(requestLabels.dryRun, Integer.toString(code.value()))));
    }

    /** Counts a request that was rejected or terminated by a server limit. */
    public static void recordTermination(String verb, RequestInfo request, String code) {
        Metrics.TERMINATED_REQUESTS
                .withLabels(RequestLabels.of(verb, request, request.groupVersionResource(), "")
                        .labelValues(code))
                .inc();
    }
}
