package io.davit.builtin.devices;

import io.davit.builtin.kind.BuiltInKind;
import io.davit.kinds.table.TablePrinters;
import java.time.Clock;
import java.util.List;

/** Declares the Dynamic Resource Allocation kinds. */
public final class DeviceKinds {

    private DeviceKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("resource.k8s.io/v1", "DeviceClass", "deviceclasses")
                        .columns(TablePrinters::agePrinter)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new DeviceClassStrategy()),
                BuiltInKind.of("resource.k8s.io/v1", "ResourceClaim", "resourceclaims")
                        .namespaced()
                        .subresource("status")
                        .columns(DeviceColumns::forResourceClaims)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new ResourceClaimStrategy()),
                BuiltInKind.of("resource.k8s.io/v1", "ResourceClaimTemplate", "resourceclaimtemplates")
                        .namespaced()
                        .columns(TablePrinters::agePrinter)
                        .returnsDeletedObject()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new ResourceClaimTemplateStrategy()),
                BuiltInKind.of("resource.k8s.io/v1", "ResourceSlice", "resourceslices")
                        .selectableFields("spec.nodeName", "spec.driver")
                        .columns(DeviceColumns::forResourceSlices)
                        .returnsDeletedObject()
                        .withStrategy(new ResourceSliceStrategy(Clock.systemUTC())));
    }
}
