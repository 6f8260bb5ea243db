package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Accumulates an HPA's conditions during a reconciliation. A transition time changes only when the condition's status
 * does.
 */
public final class HpaConditions {

    private final Map<String, HorizontalPodAutoscalerCondition> conditionsByType = new LinkedHashMap<>();
    private final String transitionTime;

    public HpaConditions(HorizontalPodAutoscaler autoscaler, Instant now) {
        this.transitionTime = now.truncatedTo(ChronoUnit.SECONDS).toString();
        if (autoscaler.getStatus() != null) {
            autoscaler.getStatus().getConditions().forEach(each -> conditionsByType.put(each.getType(), each));
        }
    }

    public void set(Condition condition) {
        String status = condition.status() ? "True" : "False";
        HorizontalPodAutoscalerCondition before = conditionsByType.get(condition.type());
        String since =
                before != null && status.equals(before.getStatus()) ? before.getLastTransitionTime() : transitionTime;
        conditionsByType.put(
                condition.type(),
                new HorizontalPodAutoscalerCondition(
                        since, condition.message(), null, condition.reason(), status, condition.type()));
    }

    /** Returns whether the HPA scaled its workload to zero. */
    public static boolean isScaledToZero(HorizontalPodAutoscaler autoscaler) {
        return autoscaler.getStatus() != null
                && autoscaler.getStatus().getConditions().stream()
                        .anyMatch(each -> "ScaledToZero".equals(each.getType()) && "True".equals(each.getStatus()));
    }

    /** Returns whether the condition is present, regardless of its status. */
    public boolean hasCondition(String type) {
        return conditionsByType.containsKey(type);
    }

    public List<HorizontalPodAutoscalerCondition> conditions() {
        return List.copyOf(conditionsByType.values());
    }
}
