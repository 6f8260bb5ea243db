package io.davit.admission.replay;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Result;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Aggregates the writes that policies would have denied, regardless of their bindings' actions. Writes that differ only
 * in time or generated name are grouped.
 */
public final class DenialSummary {

    private static final int MAX_DISTINCT_DENIALS = 10_000;
    private static final int MAX_LISTED_DENIALS = 20;

    private final SortedMap<String, PolicyDenials> denialsByPolicy = new TreeMap<>();
    private long missingObjectCount;
    private long missingOldObjectCount;

    private record Denial(String object, String user, String message) {}

    private static final class PolicyDenials {

        private final Map<Denial, Long> denialCounts = new LinkedHashMap<>();
        private long evaluatedCount;
        private long rejectedCount;

        Stream<Map.Entry<Denial, Long>> mostFrequentFirst() {
            return denialCounts.entrySet().stream()
                    .sorted(Map.Entry.<Denial, Long>comparingByValue().reversed());
        }
    }

    DenialSummary(Set<String> names) {
        names.forEach(name -> denialsByPolicy.put(name, new PolicyDenials()));
    }

    void countWriteWithoutObject() {
        missingObjectCount++;
    }

    /**
     * @param evaluatedAsCreate whether an update was evaluated as a create
     */
    void recordResults(ObjectNode object, String user, List<Result> results, boolean evaluatedAsCreate) {
        missingOldObjectCount += evaluatedAsCreate && !results.isEmpty() ? 1 : 0;
        for (Result result : results) {
            PolicyDenials policy = denialsByPolicy.computeIfAbsent(result.policy(), any -> new PolicyDenials());
            policy.evaluatedCount++;
            if (!result.nonExemptViolations().isEmpty()) {
                policy.rejectedCount++;
                Denial found = new Denial(title(object), user, String.join("; ", result.messages()));
                if (policy.denialCounts.size() < MAX_DISTINCT_DENIALS || policy.denialCounts.containsKey(found)) {
                    policy.denialCounts.merge(found, 1L, Long::sum);
                }
            }
        }
    }

    private static String title(ObjectNode object) {
        Meta meta = Meta.of(object);
        return meta.generateName().isEmpty()
                ? Manifest.titleOf(object)
                : Manifest.kindOf(object).kind() + " " + (meta.namespace().isEmpty() ? "" : meta.namespace() + "/")
                        + meta.generateName() + "*";
    }

    public boolean hasDenials() {
        return denialsByPolicy.values().stream().anyMatch(each -> each.rejectedCount > 0);
    }

    /** Returns whether the log has matching writes, but none of them includes the object. */
    public boolean hasNoObjects() {
        return missingObjectCount > 0 && denialsByPolicy.values().stream().allMatch(each -> each.evaluatedCount == 0);
    }

    public List<String> toLines() {
        List<String> lines = new ArrayList<>();
        denialsByPolicy.forEach((name, policy) -> {
            lines.add("%s would have denied %d of %d writes"
                    .formatted(name, policy.rejectedCount, policy.evaluatedCount));
            policy.mostFrequentFirst()
                    .limit(MAX_LISTED_DENIALS)
                    .forEach(each -> lines.add("  %d x %s by %s: %s"
                            .formatted(
                                    each.getValue(),
                                    each.getKey().object(),
                                    each.getKey().user(),
                                    each.getKey().message())));
            if (policy.denialCounts.size() > MAX_LISTED_DENIALS) {
                lines.add("  %d more cases omitted; -o json shows them"
                        .formatted(policy.denialCounts.size() - MAX_LISTED_DENIALS));
            }
        });
        if (missingOldObjectCount > 0) {
            lines.add("Updates evaluated as creates, because the log has no previous state: " + missingOldObjectCount);
        }
        if (missingObjectCount > 0) {
            lines.add("Writes not evaluated, because they are not logged at level RequestResponse: "
                    + missingObjectCount);
        }
        return lines;
    }

    public ObjectNode toJson() {
        ObjectNode json = Json.object()
                .put("withoutObject", missingObjectCount)
                .put("withoutEarlierState", missingOldObjectCount);
        ArrayNode list = json.putArray("policies");
        denialsByPolicy.forEach((name, policy) -> {
            ArrayNode cases = list.addObject()
                    .put("policy", name)
                    .put("judged", policy.evaluatedCount)
                    .put("refused", policy.rejectedCount)
                    .putArray("cases");
            policy.mostFrequentFirst()
                    .forEach(each -> cases.addObject()
                            .put("object", each.getKey().object())
                            .put("user", each.getKey().user())
                            .put("message", each.getKey().message())
                            .put("writes", each.getValue()));
        });
        return json;
    }
}
