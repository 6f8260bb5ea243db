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
        for (ObjectNode request : Defaulting.objectItems(devices, "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                setRequestDefaults(exactly);
            }
            Defaulting.objectItems(request, "firstAvailable").forEach(ResourceClaimDefaults::setRequestDefaults);
        }
    }

    private static void setRequestDefaults(ObjectNode request) {
        Defaulting.defaultString(request, "allocationMode", "ExactCount");
        if (Field.of(request).get("allocationMode").hasValue("ExactCount")) {
            Defaulting.defaultIfZero(request, "count", 1);
        }
        setTolerationDefaults(request);
    }

    static void applyToStatus(ObjectNode claim) {
        Defaulting.objectItems(claim.at("/status/allocation/devices"), "results")
                .forEach(ResourceClaimDefaults::setTolerationDefaults);
    }

    private static void setTolerationDefaults(ObjectNode owner) {
        Defaulting.objectItems(owner, "tolerations")
                .forEach(toleration -> Defaulting.defaultString(toleration, "operator", "Equal"));
    }
}
