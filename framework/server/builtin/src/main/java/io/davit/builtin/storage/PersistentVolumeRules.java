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
    private final boolean inline;
    private final FieldValidator fieldValidator;

    PersistentVolumeRules(Field spec, boolean inline, FieldValidator fieldValidator) {
        this.spec = spec;
        this.inline = inline;
        this.fieldValidator = fieldValidator;
    }

    void validate() {
        if (inline) {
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
        if (!inline) {
            validateCapacity();
        }
        validateReclaimPolicy();
        validateNodeAffinity();
        PersistentVolumeSources.validateSource(spec, fieldValidator);
        boolean isRootPath = spec.get("hostPath", "path").text().matches("(/\\.?)+")
                && spec.get("hostPath").isPresent();
        if (isRootPath && spec.get("persistentVolumeReclaimPolicy").hasValue("Recycle")) {
            fieldValidator.forbidden(
                    spec.get("persistentVolumeReclaimPolicy"), "may not be 'recycle' for a hostPath mount of '/'");
        }
        validateClassNamesAndVolumeMode();
    }

    private void forbidForInlineVolume(String field) {
        if (!spec.get(field).isZero()) {
            fieldValidator.forbidden(spec.get(field), INLINE_FORBIDDEN_MESSAGE);
        }
    }

    private void validateCapacity() {
        Field capacity = spec.get("capacity");
        if (capacity.size() == 0) {
            fieldValidator.required(capacity);
        }
        if (capacity.get("storage").isAbsent() || capacity.size() > 1) {
            fieldValidator.errors().notSupported(capacity.path(), capacity.errorValue(), List.of("storage"));
        }
        for (Field.Entry entry : capacity.entries()) {
            StorageRules.validateBasicResource(entry.value(), fieldValidator);
            fieldValidator.validatePositiveQuantity(entry.value());
        }
    }

    private void validateReclaimPolicy() {
        Field policy = spec.get("persistentVolumeReclaimPolicy");
        if (policy.isZero()) {
            return;
        }
        if (!inline) {
            fieldValidator.validateOneOf(policy, "Delete", "Recycle", "Retain");
        } else if (!policy.hasValue("Retain")) {
            fieldValidator.forbidden(policy, "may only be Retain in the context of inline volumes");
        }
    }

    private void validateNodeAffinity() {
        Field affinity = spec.get("nodeAffinity");
        if (affinity.isAbsent()) {
            return;
        }
        if (inline) {
            fieldValidator.forbidden(affinity, INLINE_FORBIDDEN_MESSAGE);
        } else if (affinity.get("required").isPresent()) {
            SchedulingRules.validateNodeSelector(affinity.get("required"), fieldValidator);
        } else {
            fieldValidator.required(affinity.get("required"), "must specify required node constraints");
        }
    }

    private void validateClassNamesAndVolumeMode() {
        Field storageClass = spec.get("storageClassName");
        if (inline) {
            forbidForInlineVolume("storageClassName");
        } else {
            StorageRules.validateClassName(storageClass, fieldValidator);
        }
        Field mode = spec.get("volumeMode");
        if (!inline) {
            StorageRules.validateVolumeMode(mode, fieldValidator);
        } else if (!mode.isZero() && !mode.hasValue("Filesystem")) {
            fieldValidator.forbidden(
                    mode, "may not specify volumeMode other than Filesystem in the context of inline volumes");
        }
        Field attributes = spec.get("volumeAttributesClassName");
        if (attributes.isPresent()) {
            if (attributes.isZero()) {
                fieldValidator.required(attributes, "an empty string is disallowed");
            } else {
                fieldValidator.validateString(attributes, Names::dns1123Subdomain);
            }
        }
    }
}
