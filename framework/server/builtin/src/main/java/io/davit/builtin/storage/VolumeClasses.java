package io.davit.builtin.storage;

import io.davit.builtin.rules.Field;
import io.davit.model.error.FieldErrors;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** The handling of storage classes and attributes classes that PersistentVolumes and PVCs share. */
final class VolumeClasses {

    static final String STORAGE_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final String MOUNT_OPTIONS_ANNOTATION = "volume.beta.kubernetes.io/mount-options";

    private VolumeClasses() {}

    /** The VolumeAttributesClass of a volume can be replaced but not removed. */
    static void validatePvAttributesClassUpdate(Field spec, Field before, FieldErrors errors) {
        Field name = spec.get("volumeAttributesClassName");
        if (name.isAbsent() && !before.get("volumeAttributesClassName").isZeroValue()) {
            errors.forbidden(name.path(), "update from non-nil value to nil is forbidden");
        }
    }

    /** The VolumeAttributesClass of a PVC can be removed until one has been applied. */
    static void validatePvcAttributesClassUpdate(Field spec, Field oldPvc, FieldErrors errors) {
        Field name = spec.get("volumeAttributesClassName");
        boolean applied =
                oldPvc.get("status", "currentVolumeAttributesClassName").isPresent();
        if (applied
                && name.isZeroValue()
                && !name.semanticallyEquals(oldPvc.get("spec", "volumeAttributesClassName"))) {
            errors.forbidden(
                    name.path(),
                    "update to %s is forbidden when status.currentVolumeAttributesClassName is not nil"
                            .formatted(name.isAbsent() ? "nil" : "empty string"));
        }
    }

    static void addDeprecatedAnnotationWarnings(ObjectNode object, Consumer<String> warn) {
        Field annotations = Field.of(object).get("metadata", "annotations");
        if (annotations.getMapValue(STORAGE_CLASS_ANNOTATION).isPresent()) {
            warn.accept(annotations.getMapValue(STORAGE_CLASS_ANNOTATION).path()
                    + ": deprecated since v1.8; use \"storageClassName\" attribute instead");
        }
        if (annotations.getMapValue(MOUNT_OPTIONS_ANNOTATION).isPresent()) {
            warn.accept(annotations.getMapValue(MOUNT_OPTIONS_ANNOTATION).path()
                    + ": deprecated since v1.31; use \"mountOptions\" attribute instead");
        }
    }
}
