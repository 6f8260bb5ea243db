package io.davit.hpa;

import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Suspends scaling for an HPA with the pause annotation, and reports that in the {@code ScalingActive} condition. */
public final class PauseHandler {

    public static final String PAUSED_ANNOTATION = "hpa.davit.io/paused";
    private static final String SCALING_ACTIVE_CONDITION = "ScalingActive";
    private static final String PAUSED_REASON = "ScalingPaused";

    private final Cluster cluster;

    PauseHandler(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns whether the autoscaler is paused. Any annotation value other than {@code false} pauses it. */
    public static boolean isPaused(HasMetadata autoscaler) {
        Map<String, String> annotations = autoscaler.getMetadata().getAnnotations();
        return annotations != null
                && !"false"
                        .equals(annotations
                                .getOrDefault(PAUSED_ANNOTATION, "false")
                                .strip());
    }

    void updateStatus(HorizontalPodAutoscaler autoscaler) {
        List<HorizontalPodAutoscalerCondition> conditions = new ArrayList<>(
                autoscaler.getStatus() == null
                        ? List.of()
                        : autoscaler.getStatus().getConditions());
        if (conditions.stream().anyMatch(each -> PAUSED_REASON.equals(each.getReason()))) {
            return;
        }
        conditions.removeIf(each -> SCALING_ACTIVE_CONDITION.equals(each.getType()));
        conditions.add(new HorizontalPodAutoscalerCondition(
                cluster.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                "scaling is paused by the annotation " + PAUSED_ANNOTATION,
                null,
                PAUSED_REASON,
                "False",
                SCALING_ACTIVE_CONDITION));
        HorizontalPodAutoscaler hpa = new HorizontalPodAutoscalerBuilder(autoscaler)
                .editOrNewStatus()
                .withConditions(conditions)
                .endStatus()
                .build();
        HpaReconciler.writeStatus(cluster.api(), hpa);
    }
}
