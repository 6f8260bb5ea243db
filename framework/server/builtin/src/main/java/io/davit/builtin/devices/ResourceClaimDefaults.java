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
                request(exactly);
            }
            Defaulting.objects(request, "firstAvailable").forEach(ResourceClaimDefaults::request);
        }
    }

    private static void request(ObjectNode request) {
        Defaulting.text(request, "allocationMode", "ExactCount");
        if (Field.of(request).get("allocationMode").is("ExactCount")) {
            Defaulting.positive(request, "count", 1);
        }
        tolerations(request);
    }

    static void applyToStatus(ObjectNode claim) {
        Defaulting.objects(claim.at("/status/allocation/devices"), "results")
                .forEach(ResourceClaimDefaults::tolerations);
    }

    private static void tolerations(ObjectNode owner) {
        Defaulting.objects(owner, "tolerations")
                .forEach(toleration -> Defaulting.text(toleration, "operator", "Equal"));
    }
}
