package io.davit.builtin.policy;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares PodDisruptionBudget and PriorityClass. */
public final class PolicyKinds {

    private PolicyKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("policy/v1", "PodDisruptionBudget", "poddisruptionbudgets")
                        .namespaced()
                        .shortNames("pdb")
                        .subresource("status")
                        .columns(PolicyColumns::forDisruptionBudgets)
                        .requiresResourceVersion()
                        .immutabilityChecks(1)
                        .finalizerChecks(0)
                        .withStrategy(new DisruptionBudgetStrategy()),
                BuiltInKind.of("scheduling.k8s.io/v1", "PriorityClass", "priorityclasses")
                        .shortNames("pc")
                        .columns(PolicyColumns::forPriorityClasses)
                        .withStrategy(new PriorityClassStrategy()));
    }
}
