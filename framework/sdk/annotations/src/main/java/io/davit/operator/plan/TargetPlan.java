package io.davit.operator.plan;

import io.fabric8.kubernetes.api.model.Namespace;
import java.util.List;

/** What an operator records in order to work in targets. The runtime and the generated permissions both follow it. */
public record TargetPlan(OperatorPlan plan) {

    /** The Lease in a mapped namespace that names the namespace of its resources. */
    public static final String NAMESPACE_LEASE = "davit-namespace";

    /** The Lease in a target that has the latest heartbeat of each installation. */
    public static final String INSTALLATIONS_LEASE = "davit-installations";

    /** The Lease in the operator's own namespace that has the heartbeats which it has sent. */
    public static final String HEARTBEATS_LEASE = "davit-targets";

    /** Returns whether a method is confined to the namespace in a target that corresponds to its resource's. */
    public boolean usesMappedNamespace() {
        return plan.namespaced()
                && plan.steps().stream()
                        .anyMatch(step -> step.isInTarget()
                                && !step.usesAnyNamespace()
                                && !step.kinds().equals(List.of(Namespace.class)));
    }

    /** Returns whether the operator must be able to tell later that a deletion has orphaned the dependents. */
    public boolean marksOrphans() {
        return plan.hasTargets() && plan.needsFinalizer();
    }
}
