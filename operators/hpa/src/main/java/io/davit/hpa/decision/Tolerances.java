package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import org.jspecify.annotations.Nullable;

/** The maximum deviations of the metric-to-target ratio from 1 that do not trigger scaling. */
public record Tolerances(double scaleUp, double scaleDown) {

    public static Tolerances of(@Nullable HorizontalPodAutoscalerBehavior behavior, HpaSettings settings) {
        return behavior == null
                ? new Tolerances(settings.tolerance(), settings.tolerance())
                : new Tolerances(
                        toleranceOrDefault(behavior.getScaleUp(), settings),
                        toleranceOrDefault(behavior.getScaleDown(), settings));
    }

    private static double toleranceOrDefault(@Nullable HPAScalingRules rules, HpaSettings settings) {
        return rules == null || rules.getTolerance() == null
                ? settings.tolerance()
                : toApproximateDouble(rules.getTolerance());
    }

    /** Converts with the same floating-point error as Kubernetes: 9m is 0.009000000000000001. */
    private static double toApproximateDouble(Quantity quantity) {
        long milli = Sample.toMilli(quantity);
        return milli % 1000 == 0 ? Math.floorDiv(milli, 1000) : milli * 1e-3;
    }

    boolean isWithin(double ratio) {
        return 1.0 - scaleDown <= ratio && ratio <= 1.0 + scaleUp;
    }
}
