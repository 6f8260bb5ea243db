package io.davit.builtin.discovery;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Endpoints and EndpointSlice. */
public final class DiscoveryKinds {

    private DiscoveryKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "Endpoints", "endpoints")
                        .namespaced()
                        .shortNames("ep")
                        .columns(EndpointColumns::forEndpoints)
                        .allowCreateOnUpdate()
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .deprecated("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
                        .withStrategy(new EndpointsStrategy()),
                BuiltInKind.of("discovery.k8s.io/v1", "EndpointSlice", "endpointslices")
                        .namespaced()
                        .columns(EndpointColumns::forEndpointSlices)
                        .immutabilityChecks(1)
                        .fullMetadataChecks(1)
                        .withStrategy(new EndpointSliceStrategy()));
    }
}
