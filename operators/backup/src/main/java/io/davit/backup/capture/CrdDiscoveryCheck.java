package io.davit.backup.capture;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.operator.client.ApiResource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares CRDs with API discovery, which can lag by a few seconds. */
final class CrdDiscoveryCheck {

    private CrdDiscoveryCheck() {}

    /** Returns whether discovery includes every CRD that existed at the list's revision. */
    static boolean areAllCrdsDiscovered(ListResult crds, List<ApiResource> served) {
        Set<String> discovered = served.stream().map(ObjectPath::resource).collect(Collectors.toSet());
        Set<String> missing = new HashSet<>();
        crds.forEachObject((path, json) -> {
            if (!discovered.contains(path.name()) && isServed(ObjectJson.read(path.toString(), json))) {
                missing.add(path.name());
            }
        });
        return missing.isEmpty();
    }

    private static boolean isServed(JsonNode crd) {
        boolean served = false;
        for (JsonNode version : crd.path("spec").path("versions")) {
            served |= version.path("served").asBoolean();
        }
        for (JsonNode condition : crd.path("status").path("conditions")) {
            if (condition.path("type").asText().equals("Established")) {
                return served && condition.path("status").asText().equals("True");
            }
        }
        return false;
    }
}
