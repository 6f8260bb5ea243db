package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.StatusClass;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Completes the status of an operator without standard conditions. It adds no condition, and sets only those fields that
 * the author's classes declare.
 */
record StatusContract(ApiClient api, StatusClass statusClass) {
    private static final String OBSERVED_GENERATION = UndeclaredFields.OBSERVED_GENERATION_FIELD;
    private static final String CONDITIONS = UndeclaredFields.CONDITIONS_FIELD;

    /**
     * @param desired the reported status, or else a copy of the stored one; it is modified
     * @param stored the operator's stored conditions
     */
    void complete(ObjectNode desired, StatusContent content, List<Condition> stored, long generation, Instant now) {
        Map<String, Condition> reported = new LinkedHashMap<>();
        if (content.status() != null) {
            for (JsonNode each : desired.path(CONDITIONS)) {
                reported.put(each.path("type").asText(), api.value(each, Condition.class));
            }
        }
        content.conditions().forEach(each -> reported.put(each.getType(), each));

        // A condition keeps its position, and its generation while a method waits.
        Map<String, Condition> conditions = new LinkedHashMap<>();
        stored.stream()
                .filter(each -> !content.exhaustive() || reported.containsKey(each.getType()))
                .forEach(each -> conditions.put(each.getType(), each));
        reported.forEach((type, each) -> conditions.put(type, stamped(each, stored, generation, now)));
        if (conditions.isEmpty()) {
            desired.remove(CONDITIONS);
        } else {
            desired.set(CONDITIONS, api.valueTree(conditions.values()));
        }
        if (content.exhaustive() && statusClass.hasField(OBSERVED_GENERATION)) {
            desired.put(OBSERVED_GENERATION, generation);
        }
    }

    private Condition stamped(Condition reported, List<Condition> stored, long generation, Instant now) {
        return new ConditionBuilder(reported)
                .withMessage(
                        reported.getMessage() == null
                                ? null
                                : ResourceConditions.sanitizeMessage(reported.getMessage()))
                .withObservedGeneration(statusClass.hasConditionField(OBSERVED_GENERATION) ? generation : null)
                .withLastTransitionTime(
                        statusClass.hasConditionField("lastTransitionTime")
                                ? ResourceConditions.lastTransitionTime(reported, stored, now)
                                : null)
                .build();
    }

    /** Returns whether there is a status, and no part of it says that it is for an earlier generation. */
    static boolean isCurrent(ObjectNode status, long generation) {
        return !status.isEmpty()
                && Stream.concat(Stream.of(status), status.path(CONDITIONS).valueStream())
                        .allMatch(part -> part.path(OBSERVED_GENERATION).asLong(generation) == generation);
    }
}
