package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;

/** Validates PVC templates, as in ephemeral volumes and StatefulSets. */
public final class VolumeClaimTemplateRules {

    private static final List<String> KEPT_METADATA = List.of("labels", "annotations", "creationTimestamp");

    private VolumeClaimTemplateRules() {}

    /** Validates the template's metadata, which may have only labels and annotations. */
    static void metadata(Field metadata, FieldValidator fieldValidator) {
        fieldValidator.labels(metadata.get("labels"));
        TemplateMetadata.annotations(metadata.get("annotations"), fieldValidator);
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
            if (!KEPT_METADATA.contains(field) && !metadata.get(field).isZero()) {
                fieldValidator.forbidden(metadata.get(field), "cannot be set");
            }
        }
    }

    public static void spec(Field spec, FieldValidator fieldValidator) {
        Field modes = spec.get("accessModes");
        if (modes.size() == 0) {
            fieldValidator.required(modes, "at least 1 access mode is required");
        }
        fieldValidator.labelSelector(spec.get("selector"));
        for (Field mode : modes.items()) {
            fieldValidator.oneOf(
                    mode.as(modes.path()), "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
        }
        if (modes.size() > 1 && modes.texts().contains("ReadWriteOncePod")) {
            fieldValidator.forbidden(modes, "may not use ReadWriteOncePod with other access modes");
        }
        Field storage = spec.get("resources").get("requests").get("storage");
        Field place = storage.as(spec.get("resources").key("storage").path());
        if (storage.isAbsent()) {
            fieldValidator.required(place);
        } else {
            fieldValidator.positiveQuantity(place);
        }
        Field storageClass = spec.get("storageClassName");
        if (!storageClass.text().isEmpty()) {
            fieldValidator.text(storageClass, Names::dns1123Subdomain);
        }
        PodFieldChecks.oneOfIfSet(spec.get("volumeMode"), fieldValidator, "Block", "Filesystem");
        dataSource(spec.get("dataSource"), fieldValidator);
        dataSource(spec.get("dataSourceRef"), fieldValidator);
        Field attributes = spec.get("volumeAttributesClassName");
        if (!attributes.text().isEmpty()) {
            fieldValidator.text(attributes, Names::dns1123Subdomain);
        }
    }

    private static void dataSource(Field source, FieldValidator fieldValidator) {
        if (source.isAbsent()) {
            return;
        }
        fieldValidator.requireNonEmpty(source.get("name"));
        fieldValidator.requireNonEmpty(source.get("kind"));
        if (source.get("apiGroup").text().isEmpty() && !source.get("kind").is("PersistentVolumeClaim")) {
            fieldValidator.invalid(source, "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        }
    }
}
