package io.davit.registry.admission;

import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import tools.jackson.databind.node.ObjectNode;

/**
 * Assigns the default StorageClass, if there is one, to a PVC without a class.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass">Default
 *     StorageClass</a>
 */
public final class DefaultStorageClass implements AdmissionPlugin {

    static final GroupVersionResource STORAGE_CLASSES_RESOURCE =
            new GroupVersionResource("storage.k8s.io", "v1", "storageclasses");
    private static final String IS_DEFAULT_ANNOTATION = "storageclass.kubernetes.io/is-default-class";
    private static final String LEGACY_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private final AdmissionLister admissionLister;

    public DefaultStorageClass(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "DefaultStorageClass";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pvc = attributes.object();
        if (attributes.operation() != Operation.CREATE
                || pvc == null
                || !attributes.matchesResource("", "persistentvolumeclaims")
                || Meta.of(pvc).annotations().containsKey(LEGACY_CLASS_ANNOTATION)
                || !(pvc.get("spec") instanceof ObjectNode spec)
                || spec.has("storageClassName")) {
            return;
        }
        ObjectNode found = admissionLister.findNewestDefault(
                STORAGE_CLASSES_RESOURCE, AdmissionLister.hasTrueAnnotation(IS_DEFAULT_ANNOTATION));
        if (found != null) {
            spec.put("storageClassName", Meta.of(found).name());
        }
    }
}
