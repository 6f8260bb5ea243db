package io.davit.backup.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Replaces StorageClass names in PVCs, PVs, and the volume claim templates of objects of any kind. */
public final class StorageClassMapping {

    private static final String FIELD = "storageClassName";
    private static final String ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private final Map<String, String> targets;
    private final Set<String> matchedClasses = ConcurrentHashMap.newKeySet();

    StorageClassMapping(Map<String, String> targets) {
        this.targets = targets;
    }

    /** Returns the class of a PVC or PV. As in Kubernetes, the deprecated annotation takes precedence. */
    public static String classOf(JsonNode object) {
        return object.at("/metadata/annotations")
                .path(ANNOTATION)
                .asText(object.path("spec").path(FIELD).asText());
    }

    boolean isEmpty() {
        return targets.isEmpty();
    }

    void apply(String resource, ObjectNode object) {
        if (resource.equals("persistentvolumeclaims") || resource.equals("persistentvolumes")) {
            mapClaim(object);
        }
        Templates.find(object, "volumeClaimTemplate").forEach(this::mapClaim);
        Templates.find(object, "volumeClaimTemplates").forEach(this::mapClaim);
    }

    private void mapClaim(JsonNode claim) {
        mapField(claim.path("spec"), FIELD);
        mapField(claim.at("/metadata/annotations"), ANNOTATION);
    }

    private void mapField(JsonNode parent, String field) {
        String name = parent.path(field).textValue();
        if (name != null && targets.containsKey(name) && parent instanceof ObjectNode object) {
            matchedClasses.add(name);
            object.put(field, targets.get(name));
        }
    }

    List<String> unmatchedClasses() {
        return targets.keySet().stream()
                .filter(name -> !matchedClasses.contains(name))
                .sorted()
                .toList();
    }
}
