package io.davit.quota;

import io.davit.model.meta.Meta;
import io.davit.model.quantity.Quantity;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Counts PersistentVolumeClaims and their requested storage, in total and by storage class. */
final class PvcEvaluator implements QuotaEvaluator {

    private static final String PVC_RESOURCE = "persistentvolumeclaims";
    private static final String STORAGE_REQUESTS_RESOURCE = "requests.storage";
    private static final String STORAGE_CLASS_SUFFIX = ".storageclass.storage.k8s.io/";
    private static final String STORAGE_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    @Override
    public boolean matchesResource(String resource) {
        return resource.equals("count/" + PVC_RESOURCE)
                || resource.equals(PVC_RESOURCE)
                || resource.equals(STORAGE_REQUESTS_RESOURCE)
                || resource.endsWith(STORAGE_CLASS_SUFFIX + PVC_RESOURCE)
                || resource.endsWith(STORAGE_CLASS_SUFFIX + STORAGE_REQUESTS_RESOURCE);
    }

    @Override
    public boolean matchesScope(JsonNode scope, ObjectNode pvc) {
        if (!scope.path("scopeName").asString("").equals("VolumeAttributesClass")) {
            return false;
        }
        Set<String> classes = new TreeSet<>();
        JsonNode status = pvc.path("status");
        for (JsonNode name : List.of(
                pvc.path("spec").path("volumeAttributesClassName"),
                status.path("currentVolumeAttributesClassName"),
                status.path("modifyVolumeStatus").path("targetVolumeAttributesClassName"))) {
            if (!name.asString("").isEmpty()) {
                classes.add(name.asString());
            }
        }
        return ScopeRequirement.of(scope).matches(classes);
    }

    @Override
    public ResourceList usage(ObjectNode pvc) {
        String storageClass = storageClass(pvc);
        List<String> each = new ArrayList<>(List.of(PVC_RESOURCE, "count/" + PVC_RESOURCE));
        if (!storageClass.isEmpty()) {
            each.add(storageClass + STORAGE_CLASS_SUFFIX + PVC_RESOURCE);
        }
        ResourceList usage = ResourceList.withSameAmount(each, 1);
        ResourceList resources =
                ResourceList.of(pvc.path("spec").path("resources").path("requests"));
        if (!resources.has("storage")) {
            return usage;
        }
        Quantity allocated =
                ResourceList.of(pvc.path("status").path("allocatedResources")).get("storage");
        Quantity storage = roundUpToBytes(resources.get("storage").max(allocated));
        usage = usage.plus(ResourceList.of(STORAGE_REQUESTS_RESOURCE, storage));
        return storageClass.isEmpty()
                ? usage
                : usage.plus(ResourceList.of(storageClass + STORAGE_CLASS_SUFFIX + STORAGE_REQUESTS_RESOURCE, storage));
    }

    private static String storageClass(ObjectNode pvc) {
        String annotated = Meta.of(pvc).annotations().get(STORAGE_CLASS_ANNOTATION);
        return annotated != null
                ? annotated
                : pvc.path("spec").path("storageClassName").asString("");
    }

    private static Quantity roundUpToBytes(Quantity storage) {
        return storage.isWhole()
                ? storage
                : Quantity.parse(storage.amount().setScale(0, RoundingMode.UP).toPlainString());
    }
}
