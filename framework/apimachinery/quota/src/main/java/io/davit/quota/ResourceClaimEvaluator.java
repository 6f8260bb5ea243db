package io.davit.quota;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Counts ResourceClaims and the maximum number of devices of each class that they can be allocated. */
final class ResourceClaimEvaluator implements QuotaEvaluator {

    private static final String CLAIM_COUNT_RESOURCE = "count/resourceclaims.resource.k8s.io";
    private static final String DEVICE_CLASS_SUFFIX = ".deviceclass.resource.k8s.io/devices";

    /** The maximum number of devices that one ResourceClaim can be allocated. */
    private static final long MAX_DEVICES_PER_CLAIM = 32;

    @Override
    public boolean matchesResource(String resource) {
        return resource.equals(CLAIM_COUNT_RESOURCE) || resource.endsWith(DEVICE_CLASS_SUFFIX);
    }

    /** For alternative subrequests, each device class is charged the maximum that any of them requests. */
    @Override
    public ResourceList usage(ObjectNode claim) {
        ResourceList usage = ResourceList.withSameAmount(List.of(CLAIM_COUNT_RESOURCE), 1);
        for (JsonNode request : claim.path("spec").path("devices").path("requests")) {
            Map<String, Long> max = new TreeMap<>();
            for (JsonNode alternative : request.path("firstAvailable")) {
                max.merge(alternative.path("deviceClassName").asString(""), deviceCount(alternative), Math::max);
            }
            if (max.isEmpty() && request.has("exactly")) {
                JsonNode exactly = request.path("exactly");
                max.put(exactly.path("deviceClassName").asString(""), deviceCount(exactly));
            }
            for (Map.Entry<String, Long> each : max.entrySet()) {
                usage = usage.plus(
                        ResourceList.withSameAmount(List.of(each.getKey() + DEVICE_CLASS_SUFFIX), each.getValue()));
            }
        }
        return usage;
    }

    private static long deviceCount(JsonNode request) {
        return switch (request.path("allocationMode").asString("")) {
            case "ExactCount" -> request.path("count").asLong(0);
            case "All" -> MAX_DEVICES_PER_CLAIM;
            default -> 0;
        };
    }
}
