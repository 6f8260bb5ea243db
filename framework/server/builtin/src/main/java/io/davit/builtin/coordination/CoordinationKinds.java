package io.davit.builtin.coordination;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Lease. */
public final class CoordinationKinds {

    private CoordinationKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(BuiltInKind.of("coordination.k8s.io/v1", "Lease", "leases")
                .namespaced()
                .columns(LeaseColumns::forLeases)
                .allowCreateOnUpdate()
                .requiresResourceVersion()
                .finalizerChecks(0)
                .withStrategy(new LeaseStrategy()));
    }
}
