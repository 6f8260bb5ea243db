package io.davit.builtin.storage;

import io.davit.builtin.pods.SchedulingRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;

/** Validates the spec of a PersistentVolume, including one that is inline in a VolumeAttachment. */
final class PersistentVolumeRules {

    private static final String INLINE_FORBIDDEN_MESSAGE = "may not be specified in the context of inline volumes";

    private final Field spec;
    private final boolean isInlineVolumeSpec;
    private final FieldValidator fieldValidator;

    PersistentVolumeRules(Field spec, boolean isInlineVolumeSpec, FieldValidator fieldValidator) {
        this.spec = spec;
        this.isInlineVolumeSpec = isInlineVolumeSpec;
        this.fieldValidator = fieldValidator;
    }

    void validate() {
        if (isInlineVolumeSpec) {
            forbidForInlineVolume("claimRef");
            forbidForInlineVolume("capacity");
            if (spec.get("csi").isAbsent()) {
                fieldValidator.required(spec.get("csi"), "has to be specified in the context of inline volumes");
            }
        }
        if (spec.get("accessModes").size() == 0) {
            fieldValidator.required(spec.get("accessModes"));
        }
        StorageRules.validateAccessModes(spec.get("accessModes"), fieldValidator);
        if (!isInlineVolumeSpec) {
            validateCapacity();
        }
        validateReclaimPolicy();
        validateNodeAffinity();
        PersistentVolumeSources.validateSource(spec, fieldValidator);
        boolean isRootPath = spec.get("hostPath", "path").text().matches("(/\\.?)+")
                && spec.get("hostPath").isPresent();
        if (isRootPath && spec.get("persistentVolumeReclaimPolicy").textEquals("Recycle")) {
            fieldValidator.forbidden(
                    spec.get("persistentVolumeReclaimPolicy"), "may not be 'recycle' for a hostPath mount of '/'");
        }
        validateClassNamesAndVolumeMode();
    }

    private void forbidForInlineVolume(String field) {
        if (!spec.get(field).isZeroValue()) {
            fieldValidator.forbidden(spec.get(field), INLINE_FORBIDDEN_MESSAGE);
        }
    }

    private void validateCapacity() {
        Field capacity = spec.get("capacity");
        if (capacity.size() == 0) {
            fieldValidator.required(capacity);
        }
        if (capacity.get("storage").isAbsent() || capacity.size() > 1) {
            fieldValidator.errors().notSupported(capacity.path(), capacity.valueForError(), List.of("storage"));
        }
        for (Field.Entry entry : capacity.entries()) {
            StorageRules.validateNonNegativeQuantity(entry.value(), fieldValidator);
            fieldValidator.validatePositiveQuantity(entry.value());
        }
    }

    private void validateReclaimPolicy() {
        Field policy = spec.get("persistentVolumeReclaimPolicy");
        if (policy.isZeroValue()) {
            return;
        }
        if (!isInlineVolumeSpec) {
            fieldValidator.validateOneOf(policy, "Delete", "Recycle", "Retain");
        } else if (!policy.textEquals("Retain")) {
            fieldValidator.forbidden(policy, "may only be Retain in the context of inline volumes");
        }
    }

    private void validateNodeAffinity() {
        Field affinity = spec.get("nodeAffinity");
        if (affinity.isAbsent()) {
            return;
        }
        if (isInlineVolumeSpec) {
            fieldValidator.forbidden(affinity, INLINE_FORBIDDEN_MESSAGE);
        } else if (affinity.get("required").isPresent()) {
            SchedulingRules.validateNodeSelector(affinity.get("required"), fieldValidator);
        } else {
            fieldValidator.required(affinity.get("required"), "must specify required node constraints");
        }
    }

    private void validateClassNamesAndVolumeMode() {
        Field storageClass = spec.get("storageClassName");
        if (isInlineVolumeSpec) {
            forbidForInlineVolume("storageClassName");
        } else {
            StorageRules.validateClassName(storageClass, fieldValidator);
        }
        Field mode = spec.get("volumeMode");
        if (!isInlineVolumeSpec) {
            StorageRules.validateVolumeMode(mode, fieldValidator);
        } else if (!mode.isZeroValue() && !mode.textEquals("Filesystem")) {
            fieldValidator.forbidden(
                    mode, "may not specify volumeMode other than Filesystem in the context of inline volumes");
        }
        Field attributes = spec.get("volumeAttributesClassName");
        if (attributes.isPresent()) {
            if (attributes.isZeroValue()) {
                fieldValidator.required(attributes, "an empty string is disallowed");
            } else {
                fieldValidator.validateString(attributes, Names::dns1123Subdomain);
            }
        }
    }
}
