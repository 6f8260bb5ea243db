package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;

/** Validates PVC templates, as in ephemeral volumes and StatefulSets. */
public final class VolumeClaimTemplateRules {

    private static final List<String> ALLOWED_METADATA_FIELDS = List.of("labels", "annotations", "creationTimestamp");

    private VolumeClaimTemplateRules() {}

    /** Validates the template's metadata, which may have only labels and annotations. */
    static void validateMetadata(Field metadata, FieldValidator fieldValidator) {
        fieldValidator.validateLabels(metadata.get("labels"));
        TemplateMetadata.validateAnnotations(metadata.get("annotations"), fieldValidator);
        for (String field : List.of(
                "name",
                "generateName",
                "namespace",
                "selfLink",
                "uid",
                "resourceVersion",
                "generation",
                "deletionTimestamp",
                "deletionGracePeriodSeconds",
                "ownerReferences",
                "finalizers",
                "managedFields")) {
            if (!ALLOWED_METADATA_FIELDS.contains(field) && !metadata.get(field).isZeroValue()) {
                fieldValidator.forbidden(metadata.get(field), "cannot be set");
            }
        }
    }

    public static void validateSpec(Field spec, FieldValidator fieldValidator) {
        Field modes = spec.get("accessModes");
        if (modes.size() == 0) {
            fieldValidator.required(modes, "at least 1 access mode is required");
        }
        fieldValidator.validateLabelSelector(spec.get("selector"));
        for (Field mode : modes.items()) {
            fieldValidator.validateOneOf(
                    mode.withPath(modes.path()), "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
        }
        if (modes.size() > 1 && modes.strings().contains("ReadWriteOncePod")) {
            fieldValidator.forbidden(modes, "may not use ReadWriteOncePod with other access modes");
        }
        Field storage = spec.get("resources").get("requests").get("storage");
        Field field =
                storage.withPath(spec.get("resources").getMapValue("storage").path());
        if (storage.isAbsent()) {
            fieldValidator.required(field);
        } else {
            fieldValidator.validatePositiveQuantity(field);
        }
        Field storageClass = spec.get("storageClassName");
        if (!storageClass.text().isEmpty()) {
            fieldValidator.validateString(storageClass, Names::dns1123Subdomain);
        }
        PodFieldChecks.validateOneOfIfSet(spec.get("volumeMode"), fieldValidator, "Block", "Filesystem");
        validateDataSource(spec.get("dataSource"), fieldValidator);
        validateDataSource(spec.get("dataSourceRef"), fieldValidator);
        Field attributes = spec.get("volumeAttributesClassName");
        if (!attributes.text().isEmpty()) {
            fieldValidator.validateString(attributes, Names::dns1123Subdomain);
        }
    }

    private static void validateDataSource(Field source, FieldValidator fieldValidator) {
        if (source.isAbsent()) {
            return;
        }
        fieldValidator.requireNonEmpty(source.get("name"));
        fieldValidator.requireNonEmpty(source.get("kind"));
        if (source.get("apiGroup").text().isEmpty() && !source.get("kind").textEquals("PersistentVolumeClaim")) {
            fieldValidator.invalid(source, "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        }
    }
}
