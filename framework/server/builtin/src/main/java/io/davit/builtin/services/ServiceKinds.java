package io.davit.builtin.services;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Service. */
public final class ServiceKinds {

    private ServiceKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(BuiltInKind.of("v1", "Service", "services")
                .namespaced()
                .shortNames("svc")
                .categories("all")
                .subresource("proxy", "v1", "ServiceProxyOptions", "create", "delete", "get", "patch", "update")
                .subresource("status")
                .selectableFields("spec.clusterIP", "spec.type")
                .columns(ServiceColumns::forServices)
                .allowCreateOnUpdate()
                .returnsDeletedObject()
                .withStrategy(new ServiceStrategy()));
    }
}
