package io.davit.builtin.autoscaling;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares HorizontalPodAutoscaler in v1 and v2. */
public final class AutoscalingKinds {

    private AutoscalingKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("autoscaling/v2", "HorizontalPodAutoscaler", "horizontalpodautoscalers")
                        .namespaced()
                        .shortNames("hpa")
                        .categories("all")
                        .subresource("status")
                        .columns(AutoscalerColumns::forAutoscalers)
                        .withStrategy(new AutoscalerStrategy()),
                BuiltInKind.of("autoscaling/v1", "HorizontalPodAutoscaler", "horizontalpodautoscalers")
                        .namespaced()
                        .shortNames("hpa")
                        .categories("all")
                        .subresource("status")
                        .columns(AutoscalerColumns::forAutoscalers)
                        .storedAs("autoscaling/v2", new AutoscalerConverter())
                        .withStrategy(new AutoscalerStrategy()));
    }
}
