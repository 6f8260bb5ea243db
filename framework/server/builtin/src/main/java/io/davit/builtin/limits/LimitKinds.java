package io.davit.builtin.limits;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares LimitRange and ResourceQuota. */
public final class LimitKinds {

    private LimitKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "LimitRange", "limitranges")
                        .namespaced()
                        .shortNames("limits")
                        .allowCreateOnUpdate()
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .withStrategy(new LimitRangeStrategy()),
                BuiltInKind.of("v1", "ResourceQuota", "resourcequotas")
                        .namespaced()
                        .shortNames("quota")
                        .subresource("status")
                        .columns(QuotaColumns::forResourceQuotas)
                        .returnsDeletedObject()
                        .withStrategy(new ResourceQuotaStrategy()));
    }
}
