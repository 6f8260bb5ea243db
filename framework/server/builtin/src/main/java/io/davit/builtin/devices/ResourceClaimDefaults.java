package io.davit.builtin.devices;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a ResourceClaim's spec. */
final class ResourceClaimDefaults {

    private ResourceClaimDefaults() {}

    static void apply(ObjectNode spec) {
        if (!(spec.get("devices") instanceof ObjectNode devices)) {
            return;
        }
        for (ObjectNode request : Defaulting.objects(devices, "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                defaultRequest(exactly);
            }
            Defaulting.objects(request, "firstAvailable").forEach(ResourceClaimDefaults::defaultRequest);
        }
    }

    private static void defaultRequest(ObjectNode request) {
        Defaulting.defaultString(request, "allocationMode", "ExactCount");
        if (Field.of(request).get("allocationMode").hasValue("ExactCount")) {
            Defaulting.defaultIfZero(request, "count", 1);
        }
        defaultTolerations(request);
    }

    static void applyToStatus(ObjectNode claim) {
        Defaulting.objects(claim.at("/status/allocation/devices"), "results")
                .forEach(ResourceClaimDefaults::defaultTolerations);
    }

    private static void defaultTolerations(ObjectNode owner) {
        Defaulting.objects(owner, "tolerations")
                .forEach(toleration -> Defaulting.defaultString(toleration, "operator", "Equal"));
    }
}
