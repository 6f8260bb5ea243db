package io.davit.apiserver.metrics;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupVersionResource;
import io.davit.registry.metrics.Distribution;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.resource.ServedVersion;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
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
    private static final Set<String> LONG_RUNNING = Set.of("WATCH", "CONNECT");
    private static final GroupVersionResource NONE = new GroupVersionResource("", "", "");
    private static final Map<Kind, RequestMeters> CACHE = new ConcurrentHashMap<>();

    private final Kind kind;
    private final Distribution duration;
    private final @Nullable Distribution sliDuration;
    private final @Nullable Distribution sizes;
    private final LongAdder open;
    private final Map<HttpStatusCode, LongAdder> codes = new ConcurrentHashMap<>();

    /**
     * The labels of a request.
     *
     * @param scope {@code resource}, {@code namespace} or {@code cluster}; empty for non-resource requests
     */
    private record Kind(
            String verb,
            GroupVersionResource resource,
            String subresource,
            String scope,
            String component,
            String dryRun) {

        static Kind of(String verb, RequestInfo request, GroupVersionResource resource, String dryRun) {
            return new Kind(verb, resource, request.subresource(), scopeOf(request), "apiserver", dryRun);
        }

        /** Returns the label values, followed by the given ones. */
        String[] labels(String... more) {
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

    private RequestMeters(Kind kind) {
        boolean longRunning = LONG_RUNNING.contains(kind.verb);
        boolean read = kind.verb.equals("GET") || kind.verb.equals("LIST");
        this.kind = kind;
        this.duration = Metrics.REQUEST_DURATION.with(kind.labels(kind.dryRun));
        this.sliDuration = longRunning ? null : Metrics.REQUEST_SLI_DURATION.with(kind.labels());
        this.sizes = read ? Metrics.RESPONSE_SIZES.with(kind.labels()) : null;
        this.open = longRunning
                ? Metrics.LONG_RUNNING_REQUESTS.with(kind.labels())
                : Metrics.INFLIGHT_REQUESTS.with(read ? "readOnly" : "mutating");
    }

    /**
     * Returns the meters for a served resource and one of its subresources.
     *
     * @param verb as returned by {@link #verb}
     */
    public static RequestMeters of(String verb, RequestInfo request, ServedVersion servedVersion, boolean dryRun) {
        return of(Kind.of(verb, request, servedVersion.definition().resource(), dryRun ? "All" : ""));
    }

    /** Returns the meters for a non-resource path, regardless of the method. The set of paths must be small. */
    public static RequestMeters ofPath(String path) {
        return of(new Kind("GET", NONE, path, "", "", ""));
    }

    /** Returns the meters for resources that are not served. */
    public static RequestMeters ofUnserved(String verb) {
        return of(new Kind(verb, NONE, "", "", "apiserver", ""));
    }

    private static RequestMeters of(Kind kind) {
        RequestMeters cached = CACHE.get(kind);
        if (cached != null) {
            return cached;
        }
        return CACHE.size() < MAX_SERIES ? CACHE.computeIfAbsent(kind, RequestMeters::new) : new RequestMeters(kind);
    }

    /** Returns the verb used in kube-apiserver's metrics, which is usually the HTTP method. */
    public static String verb(String verb, boolean apply) {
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
        open.increment();
    }

    void recordFinish(@Nullable HttpStatusCode code, long nanos, long size) {
        open.decrement();
        if (code == null) {
            return;
        }
        LongAdder count = codes.get(code);
        (count == null ? count(code) : count).increment();
        duration.add(nanos);
        if (sliDuration != null) {
            sliDuration.add(nanos);
        }
        if (sizes != null) {
            sizes.add(size);
        }
    }

    private LongAdder count(HttpStatusCode code) {
        return codes.computeIfAbsent(
                code, any -> Metrics.REQUESTS.with(kind.labels(kind.dryRun, Integer.toString(code.value()))));
    }

    /** Counts a request that was rejected or terminated by a server limit. */
    public static void recordTermination(String verb, RequestInfo request, String code) {
        Metrics.TERMINATED_REQUESTS
                .with(Kind.of(verb, request, request.groupVersionResource(), "").labels(code))
                .increment();
    }
}
