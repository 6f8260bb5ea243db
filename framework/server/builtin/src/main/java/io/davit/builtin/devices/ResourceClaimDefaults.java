package io.davit.builtin.devices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a ResourceClaim's spec. */
final class ResourceClaimDefaults {

    private ResourceClaimDefaults() {}

    static void apply(ObjectNode spec) {
        if (!(spec.get("devices") instanceof ObjectNode devices)) {
            return;
        }
        for (ObjectNode request : Fill.objects(devices, "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                request(exactly);
            }
            Fill.objects(request, "firstAvailable").forEach(ResourceClaimDefaults::request);
        }
    }

    private static void request(ObjectNode request) {
        Fill.text(request, "allocationMode", "ExactCount");
        if (Field.of(request).get("allocationMode").is("ExactCount")) {
            Fill.positive(request, "count", 1);
        }
        tolerations(request);
    }

    static void applyToStatus(ObjectNode claim) {
        Fill.objects(claim.at("/status/allocation/devices"), "results").forEach(ResourceClaimDefaults::tolerations);
    }

    private static void tolerations(ObjectNode owner) {
        Fill.objects(owner, "tolerations").forEach(toleration -> Fill.text(toleration, "operator", "Equal"));
    }
}
