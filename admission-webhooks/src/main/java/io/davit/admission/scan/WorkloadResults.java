package io.davit.admission.scan;

import io.davit.admission.verdict.Result;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges the results of pods, ReplicaSets and Jobs into those of the workload that controls them, and keeps the most
 * severe one for each workload and policy. Results beyond a memory budget are only counted.
 */
public final class WorkloadResults {

    private static final List<Result.Outcome> OUTCOMES_BY_SEVERITY = List.of(
            Result.Outcome.ALLOW,
            Result.Outcome.EXCEPTED,
            Result.Outcome.AUDIT,
            Result.Outcome.WARN,
            Result.Outcome.DENY);

    private static final int OVERHEAD_BYTES_PER_WORKLOAD = 600;
    private static final int OVERHEAD_BYTES_PER_RESULT = 128;

    private final Map<Reference, Map<String, Result>> resultsByWorkload = new HashMap<>();
    private final Map<Reference, Reference> cronJobsByJob = new HashMap<>();
    private final Map<Reference, String> uidsByWorkload = new HashMap<>();
    private final Map<String, Map<ScanReports.PolicyStatusKey, Long>> omittedCountsByNamespace = new HashMap<>();
    private long remainingBytes;

    /** Uses at most an eighth of the heap. */
    public WorkloadResults() {
        this(Runtime.getRuntime().maxMemory() / 8);
    }

    WorkloadResults(long maxBytes) {
        this.remainingBytes = maxBytes;
    }

    private record Reference(String namespace, String kind, String name, String apiVersion) {

        static final Comparator<Reference> ORDER = Comparator.comparing(Reference::namespace)
                .thenComparing(Reference::kind)
                .thenComparing(Reference::name)
                .thenComparing(Reference::apiVersion);

        boolean isKind(String otherVersion, String otherKind) {
            return apiVersion.equals(otherVersion) && kind.equals(otherKind);
        }
    }

    public void addResults(ObjectNode object, List<Result> objectResults) {
        Reference self = toReference(Meta.of(object).namespace(), object, object.path("metadata"));
        Optional<Reference> controller = findController(object, self);

        if (remainingBytes <= 0) {
            objectResults.forEach(result -> omittedCountsByNamespace
                    .computeIfAbsent(self.namespace(), any -> new HashMap<>())
                    .merge(
                            new ScanReports.PolicyStatusKey(result.policy(), ScanReports.Status.of(result.outcome())),
                            1L,
                            Long::sum));
            return;
        }
        Reference workload = controller.orElse(self);
        remainingBytes += estimateBytes(workload);
        if (controller.isEmpty()) {
            uidsByWorkload.put(self, Meta.of(object).uid());
        } else if (self.isKind("batch/v1", "Job")) {
            cronJobsByJob.put(self, workload);
            remainingBytes -= OVERHEAD_BYTES_PER_WORKLOAD;
        }
        objectResults.forEach(result -> merge(
                resultsByWorkload,
                workload,
                new Result(result.policy(), result.violations(), result.exceptionName(), Map.of(), 0)));
        remainingBytes -= estimateBytes(workload);
    }

    /** Estimates the heap that a workload's results take. */
    private long estimateBytes(Reference workload) {
        long bytes = uidsByWorkload.containsKey(workload) || resultsByWorkload.containsKey(workload)
                ? OVERHEAD_BYTES_PER_WORKLOAD + workload.toString().length()
                : 0;
        for (Result result : resultsByWorkload.getOrDefault(workload, Map.of()).values()) {
            bytes += OVERHEAD_BYTES_PER_RESULT;
            for (Result.Violation violation : result.violations()) {
                bytes += OVERHEAD_BYTES_PER_RESULT + violation.message().length();
            }
        }
        return bytes;
    }

    private Optional<Reference> findController(ObjectNode object, Reference self) {
        if (!self.isKind("v1", "Pod") && !self.isKind("apps/v1", "ReplicaSet") && !self.isKind("batch/v1", "Job")) {
            return Optional.empty();
        }
        return object.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean(false))
                .findFirst()
                .map(owner -> resolveDeployment(toReference(self.namespace(), owner, owner), object));
    }

    /** Derives a pod's Deployment from the name of its ReplicaSet, which a policy for pods does not scan. */
    private static Reference resolveDeployment(Reference owner, ObjectNode pod) {
        String hash = Meta.of(pod).labels().get("pod-template-hash");
        if (hash == null
                || !owner.isKind("apps/v1", "ReplicaSet")
                || !owner.name().endsWith("-" + hash)) {
            return owner;
        }
        String name = owner.name().substring(0, owner.name().length() - hash.length() - 1);
        return new Reference(owner.namespace(), "Deployment", name, "apps/v1");
    }

    private static Reference toReference(String namespace, JsonNode type, JsonNode object) {
        return new Reference(
                namespace,
                type.path("kind").asString(""),
                object.path("name").asString(""),
                type.path("apiVersion").asString(""));
    }

    private static void merge(Map<Reference, Map<String, Result>> into, Reference workload, Result result) {
        into.computeIfAbsent(workload, any -> new TreeMap<>())
                .merge(
                        result.policy(),
                        result,
                        (first, next) -> OUTCOMES_BY_SEVERITY.indexOf(next.outcome())
                                        > OUTCOMES_BY_SEVERITY.indexOf(first.outcome())
                                ? next
                                : first);
    }

    /** Returns one result for each workload and policy, with the time and the missed resources of a scan. */
    public ScanReports toReports(ScanReports scan) {
        SortedMap<Reference, Map<String, Result>> merged = new TreeMap<>(Reference.ORDER);
        resultsByWorkload.keySet().stream()
                .sorted(Reference.ORDER)
                .forEach(each -> resultsByWorkload
                        .getOrDefault(each, Map.of())
                        .values()
                        .forEach(result -> merge(merged, cronJobsByJob.getOrDefault(each, each), result)));
        ScanReports reports = scan.withoutResults();
        merged.forEach(
                (workload, byPolicy) -> reports.addResults(toPartialObject(workload), List.copyOf(byPolicy.values())));
        omittedCountsByNamespace.forEach((namespace, tallies) ->
                tallies.forEach((tally, count) -> reports.countOmittedResults(namespace, tally, count)));
        return reports;
    }

    private ObjectNode toPartialObject(Reference workload) {
        ObjectNode object =
                Json.object().put("apiVersion", workload.apiVersion()).put("kind", workload.kind());
        ObjectNode metadata = object.putObject("metadata").put("name", workload.name());
        if (!workload.namespace().isEmpty()) {
            metadata.put("namespace", workload.namespace());
        }
        Optional.ofNullable(uidsByWorkload.get(workload)).ifPresent(uid -> metadata.put("uid", uid));
        return object;
    }
}
