package io.davit.test;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@code Ready} condition.
 *
 * @param reason one word, or empty
 */
record ReadyCondition(boolean isTrue, String reason, String message) {

    /** Returns the condition for the object's current generation, ignoring a stale one. */
    static Optional<ReadyCondition> findCurrent(GenericKubernetesResource object) {
        long generation = Objects.requireNonNullElse(object.getMetadata().getGeneration(), 0L);
        return conditionsOf(object).stream()
                .filter(each -> "Ready".equals(each.get("type")))
                .filter(each -> observedGeneration(object, each) >= generation)
                .findFirst()
                .map(each -> new ReadyCondition(
                        "True".equals(each.get("status")),
                        toStringOrEmpty(each.get("reason")),
                        toStringOrEmpty(each.get("message"))));
    }

    Condition toCondition() {
        return new ConditionBuilder()
                .withType("Ready")
                .withStatus(isTrue ? "True" : "False")
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    static List<Map<String, Object>> conditionsOf(GenericKubernetesResource object) {
        List<Map<String, Object>> conditions = object.get("status", "conditions");
        return conditions == null ? List.of() : conditions;
    }

    /** Returns the condition's observed generation. A condition without one counts as current. */
    private static long observedGeneration(GenericKubernetesResource object, Map<String, Object> condition) {
        @Nullable Object conditionGeneration = condition.get("observedGeneration");
        @Nullable Object statusGeneration = object.get("status", "observedGeneration");
        return (conditionGeneration == null ? statusGeneration : conditionGeneration) instanceof Number observed
                ? observed.longValue()
                : Long.MAX_VALUE;
    }

    /** Returns a description such as {@code Ready is False: Missing: no Secret ca}. */
    @Override
    public String toString() {
        return "Ready is " + (isTrue ? "True" : "False") + (reason.isEmpty() ? "" : ": " + reason)
                + (message.isEmpty() ? "" : ": " + message);
    }

    private static String toStringOrEmpty(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }
}
