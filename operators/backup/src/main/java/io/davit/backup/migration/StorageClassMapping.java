package io.davit.backup.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.NearestName;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Replaces StorageClass names in PVCs, PVs, and the volume claim templates of objects of any kind. */
public final class StorageClassMapping {

    private static final String STORAGE_CLASS_FIELD = "storageClassName";
    private static final String STORAGE_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private final Map<String, String> targetsBySourceClass;
    private final Set<String> seenClasses = ConcurrentHashMap.newKeySet();

    StorageClassMapping(Map<String, String> targetsBySourceClass) {
        this.targetsBySourceClass = targetsBySourceClass;
    }

    /** Returns the class of a PVC or PV. As in Kubernetes, the deprecated annotation takes precedence. */
    public static String storageClassOf(JsonNode object) {
        return object.at("/metadata/annotations")
                .path(STORAGE_CLASS_ANNOTATION)
                .asText(object.path("spec").path(STORAGE_CLASS_FIELD).asText());
    }

    boolean isEmpty() {
        return targetsBySourceClass.isEmpty();
    }

    void apply(String resource, ObjectNode object) {
        if (resource.equals("persistentvolumeclaims") || resource.equals("persistentvolumes")) {
            mapStorageClass(object);
        }
        TemplateFields.findFieldValues(object, "volumeClaimTemplate").forEach(this::mapStorageClass);
        TemplateFields.findFieldValues(object, "volumeClaimTemplates").forEach(this::mapStorageClass);
    }

    private void mapStorageClass(JsonNode pvc) {
        mapField(pvc.path("spec"), STORAGE_CLASS_FIELD);
        mapField(pvc.at("/metadata/annotations"), STORAGE_CLASS_ANNOTATION);
    }

    private void mapField(JsonNode parent, String field) {
        String name = parent.path(field).textValue();
        if (name != null) {
            seenClasses.add(name);
        }
        if (name != null && targetsBySourceClass.containsKey(name) && parent instanceof ObjectNode object) {

            object.put(field, targetsBySourceClass.get(name));
        }
    }

    /** Returns a message for each class that no object has had so far. */
    Map<String, String> mismatches() {
        return targetsBySourceClass.keySet().stream()
                .filter(name -> !seenClasses.contains(name))
                .collect(Collectors.toMap(name -> name, name -> NearestName.describeMismatch(name, seenClasses)));
    }
}
