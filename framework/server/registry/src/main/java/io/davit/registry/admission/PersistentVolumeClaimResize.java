package io.davit.registry.admission;

import io.davit.model.error.ApiException;
import io.davit.model.quantity.Quantity;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allows expanding a PVC only if it is bound and its StorageClass allows volume expansion.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#persistentvolumeclaimresize">PersistentVolumeClaimResize</a>
 */
public final class PersistentVolumeClaimResize implements AdmissionPlugin {

    private final AdmissionLister admissionLister;

    public PersistentVolumeClaimResize(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "PersistentVolumeClaimResize";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pvc = attributes.object();
        ObjectNode old = attributes.old();
        if (attributes.operation() != Operation.UPDATE
                || pvc == null
                || old == null
                || !attributes.matchesResource("", "persistentvolumeclaims")
                || !isExpansion(old, pvc)) {
            return;
        }
        if (!old.path("status").path("phase").asString("").equals("Bound")) {
            throw forbiddenError(attributes, "Only bound persistent volume claims can be expanded");
        }
        String className = pvc.path("spec").path("storageClassName").asString("");
        ObjectNode storageClass = className.isEmpty()
                ? null
                : admissionLister.find(DefaultStorageClass.STORAGE_CLASSES_RESOURCE, className);
        if (storageClass == null || !storageClass.path("allowVolumeExpansion").asBoolean(false)) {
            throw forbiddenError(
                    attributes,
                    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must"
                            + " support resize");
        }
    }

    private static boolean isExpansion(ObjectNode old, ObjectNode pvc) {
        String before = requestedStorage(old).asString("");
        String now = requestedStorage(pvc).asString("");
        return !before.isEmpty() && !now.isEmpty() && Quantity.parse(now).compareTo(Quantity.parse(before)) > 0;
    }

    private static JsonNode requestedStorage(ObjectNode pvc) {
        return pvc.path("spec").path("resources").path("requests").path("storage");
    }

    private static ApiException forbiddenError(Attributes attributes, String reason) {
        return attributes.forbidden(reason);
    }
}
