package io.davit.registry.admission;

import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds a finalizer to new PersistentVolumes and PVCs, so that they are not deleted while in use.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection">Storage
 *     object in use protection</a>
 */
public final class StorageObjectInUseProtection implements AdmissionPlugin {

    @Override
    public String name() {
        return "StorageObjectInUseProtection";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (attributes.operation() != Operation.CREATE || object == null) {
            return;
        }
        if (attributes.matchesResource("", "persistentvolumeclaims")) {
            addFinalizer(object, "kubernetes.io/pvc-protection");
        } else if (attributes.matchesResource("", "persistentvolumes")) {
            addFinalizer(object, "kubernetes.io/pv-protection");
        } else if (attributes.matchesResource("storage.k8s.io", "volumeattributesclasses")) {
            addFinalizer(object, "kubernetes.io/vac-protection");
        }
    }

    private static void addFinalizer(ObjectNode object, String finalizer) {
        Meta meta = Meta.of(object);
        if (!meta.finalizers().contains(finalizer)) {
            List<String> finalizers = new ArrayList<>(meta.finalizers());
            finalizers.add(finalizer);
            meta.finalizers(finalizers);
        }
    }
}
