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

    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String STORAGE = "requests.storage";
    private static final String STORAGE_CLASS_SUFFIX = ".storageclass.storage.k8s.io/";
    private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    @Override
    public boolean matchesResource(String resource) {
        return resource.equals("count/" + CLAIMS)
                || resource.equals(CLAIMS)
                || resource.equals(STORAGE)
                || resource.endsWith(STORAGE_CLASS_SUFFIX + CLAIMS)
                || resource.endsWith(STORAGE_CLASS_SUFFIX + STORAGE);
    }

    @Override
    public boolean matchesScope(JsonNode scope, ObjectNode claim) {
        if (!scope.path("scopeName").asString("").equals("VolumeAttributesClass")) {
            return false;
        }
        Set<String> classes = new TreeSet<>();
        JsonNode status = claim.path("status");
        for (JsonNode name : List.of(
                claim.path("spec").path("volumeAttributesClassName"),
                status.path("currentVolumeAttributesClassName"),
                status.path("modifyVolumeStatus").path("targetVolumeAttributesClassName"))) {
            if (!name.asString("").isEmpty()) {
                classes.add(name.asString());
            }
        }
        return ScopeValues.of(scope).matches(classes);
    }

    @Override
    public ResourceList usage(ObjectNode claim) {
        String storageClass = storageClass(claim);
        List<String> each = new ArrayList<>(List.of(CLAIMS, "count/" + CLAIMS));
        if (!storageClass.isEmpty()) {
            each.add(storageClass + STORAGE_CLASS_SUFFIX + CLAIMS);
        }
        ResourceList usage = ResourceList.ofEach(each, 1);
        ResourceList resources =
                ResourceList.of(claim.path("spec").path("resources").path("requests"));
        if (!resources.has("storage")) {
            return usage;
        }
        Quantity allocated =
                ResourceList.of(claim.path("status").path("allocatedResources")).get("storage");
        Quantity storage = roundUpToBytes(resources.get("storage").max(allocated));
        usage = usage.plus(ResourceList.of(STORAGE, storage));
        return storageClass.isEmpty()
                ? usage
                : usage.plus(ResourceList.of(storageClass + STORAGE_CLASS_SUFFIX + STORAGE, storage));
    }

    private static String storageClass(ObjectNode claim) {
        String annotated = Meta.of(claim).annotations().get(CLASS_ANNOTATION);
        return annotated != null
                ? annotated
                : claim.path("spec").path("storageClassName").asString("");
    }

    private static Quantity roundUpToBytes(Quantity storage) {
        return storage.isWhole()
                ? storage
                : Quantity.parse(storage.amount().setScale(0, RoundingMode.UP).toPlainString());
    }
}
