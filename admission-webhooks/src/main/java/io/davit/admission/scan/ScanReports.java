package io.davit.admission.scan;

import io.davit.admission.verdict.Result;
import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of one scan. All are counted, and a limited number of non-passing results are listed.
 *
 * <p>Each replica scans by itself and keeps the results in memory. A stored report for each object can fill etcd, and
 * an APIService would block discovery and the deletion of namespaces while the service is down.
 *
 * @see <a href="https://github.com/kubernetes-sigs/wg-policy-prototypes/tree/master/policy-report">PolicyReport</a>
 */
public final class ScanReports {

    static final String OMITTED_RESULTS_ANNOTATION = "davit.io/results-omitted";

    private static final int MAX_MESSAGE_LENGTH = 1_000;

    private final Limits limits;
    private final Instant scanTime;
    private final SortedMap<String, Report> reportsByNamespace = new TreeMap<>();
    private final Map<PolicyStatusKey, Long> resultCounts = new HashMap<>();
    private final SortedMap<String, String> skippedResources = new TreeMap<>();
    private long objectCount;
    private int listedCount;

    /** The maximum numbers of listed results. */
    public record Limits(int perNamespace, int total) {

        public static final Limits NONE = new Limits(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** The result values of the PolicyReport API. */
    public enum Status {
        pass,
        fail,
        warn,
        skip;

        static Status of(Result.Outcome outcome) {
            return switch (outcome) {
                case ALLOW -> pass;
                case DENY -> fail;
                case WARN, AUDIT -> warn;
                case EXCEPTED -> skip;
            };
        }
    }

    /** The key by which results are counted across namespaces. */
    public record PolicyStatusKey(String policy, Status status) {}

    /**
     * A non-passing result.
     *
     * @param object only the object's kind, namespace, name and UID
     */
    public record ListedResult(ObjectNode object, String policy, Status status, String message) {}

    private record Report(Map<Status, Long> summary, List<ListedResult> results) {}

    public ScanReports(Limits limits, Instant scanTime) {
        this.limits = limits;
        this.scanTime = scanTime;
    }

    /** Returns empty reports of the same scan. */
    ScanReports withoutResults() {
        ScanReports empty = new ScanReports(limits, scanTime);
        empty.skippedResources.putAll(skippedResources);
        return empty;
    }

    void addResults(ObjectNode object, List<Result> results) {
        objectCount++;
        for (Result result : results) {
            Status status = Status.of(result.outcome());
            Report report = addToSummary(Meta.of(object).namespace(), new PolicyStatusKey(result.policy(), status), 1);
            if (status != Status.pass
                    && report.results().size() < limits.perNamespace()
                    && listedCount < limits.total()) {
                listedCount++;
                report.results()
                        .add(new ListedResult(
                                toObjectReference(object), result.policy(), status, formatMessage(result)));
            }
        }
    }

    /** Counts results without listing them. */
    void countOmittedResults(String namespace, PolicyStatusKey countKey, long results) {
        var _ = addToSummary(namespace, countKey, results);
    }

    private Report addToSummary(String namespace, PolicyStatusKey countKey, long results) {
        Report report = reportsByNamespace.computeIfAbsent(
                namespace, any -> new Report(new EnumMap<>(Status.class), new ArrayList<>()));
        report.summary().merge(countKey.status(), results, Long::sum);
        resultCounts.merge(countKey, results, Long::sum);
        return report;
    }

    private static ObjectNode toObjectReference(ObjectNode object) {
        ObjectNode identity = Json.object().setAll(object);
        identity.retain("apiVersion", "kind");
        ObjectNode metadata =
                identity.putObject("metadata").setAll(Meta.of(object).node());
        metadata.retain("namespace", "name", "uid");
        return identity;
    }

    private static String formatMessage(Result result) {
        String all = String.join("; ", result.messages());
        return (result.exceptionName().isEmpty() ? "" : "exempted by " + result.exceptionName() + ": ")
                + (all.length() > MAX_MESSAGE_LENGTH
                        ? all.substring(0, all.offsetByCodePoints(MAX_MESSAGE_LENGTH, -1)) + "…"
                        : all);
    }

    void recordSkipped(GroupResource resource, String reason) {
        skippedResources.put(resource.toString(), reason);
    }

    /** Returns the resources that could not be listed completely, with the reasons. */
    public SortedMap<String, String> skippedResources() {
        return Collections.unmodifiableSortedMap(skippedResources);
    }

    public Instant time() {
        return scanTime;
    }

    public long objectCount() {
        return objectCount;
    }

    public Map<PolicyStatusKey, Long> resultCounts() {
        return Collections.unmodifiableMap(resultCounts);
    }

    /** Returns the listed results, sorted by namespace. */
    public List<ListedResult> listedResults() {
        return reportsByNamespace.values().stream()
                .flatMap(report -> report.results().stream())
                .toList();
    }

    /**
     * Returns a {@code List} with a PolicyReport per namespace and a ClusterPolicyReport for cluster-scoped objects.
     */
    public ObjectNode toJson() {
        ObjectNode list = Json.object().put("apiVersion", "v1").put("kind", "List");
        ArrayNode items = list.putArray("items");
        reportsByNamespace.forEach((namespace, report) -> writeReport(namespace, report, items.addObject()));
        return list;
    }

    private void writeReport(String namespace, Report report, ObjectNode into) {
        into.put("apiVersion", "wgpolicyk8s.io/v1alpha2")
                .put("kind", namespace.isEmpty() ? "ClusterPolicyReport" : "PolicyReport");
        ObjectNode metadata = into.putObject("metadata").put("name", "davit");
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        ObjectNode summary = into.putObject("summary");
        long omitted = -report.results().size();
        for (Status status : Status.values()) {
            long count = report.summary().getOrDefault(status, 0L);
            summary.put(status.name(), count);
            omitted += status == Status.pass ? 0 : count;
        }
        if (omitted > 0) {
            metadata.putObject("annotations").put(OMITTED_RESULTS_ANNOTATION, Long.toString(omitted));
        }
        ArrayNode results = into.putArray("results");
        report.results().forEach(each -> writeResult(each, results.addObject()));
    }

    private void writeResult(ListedResult result, ObjectNode into) {
        into.put("source", "davit")
                .put("policy", result.policy())
                .put("result", result.status().name())
                .put("message", result.message());
        into.putObject("timestamp").put("seconds", scanTime.getEpochSecond()).put("nanos", 0);
        ObjectNode reference = into.putArray("resources").addObject().setAll(result.object());
        reference.setAll((ObjectNode) reference.remove("metadata"));
    }
}
