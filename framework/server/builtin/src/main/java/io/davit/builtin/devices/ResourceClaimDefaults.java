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
        for (ObjectNode request : Defaulting.objectsInList(devices, "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                setRequestDefaults(exactly);
            }
            Defaulting.objectsInList(request, "firstAvailable").forEach(ResourceClaimDefaults::setRequestDefaults);
        }
    }

    private static void setRequestDefaults(ObjectNode request) {
        Defaulting.defaultStringIfEmpty(request, "allocationMode", "ExactCount");
        if (Field.of(request).get("allocationMode").textEquals("ExactCount")) {
            Defaulting.defaultNumberIfZero(request, "count", 1);
        }
        setTolerationDefaults(request);
    }

    static void applyToStatus(ObjectNode claim) {
        Defaulting.objectsInList(claim.at("/status/allocation/devices"), "results")
                .forEach(ResourceClaimDefaults::setTolerationDefaults);
    }

    private static void setTolerationDefaults(ObjectNode owner) {
        Defaulting.objectsInList(owner, "tolerations")
                .forEach(toleration -> Defaulting.defaultStringIfEmpty(toleration, "operator", "Equal"));
    }
}
