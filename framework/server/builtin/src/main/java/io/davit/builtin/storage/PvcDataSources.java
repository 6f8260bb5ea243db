package io.davit.builtin.storage;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the {@code dataSource} and {@code dataSourceRef} of a PersistentVolumeClaim in sync. */
final class PvcDataSources {

    private PvcDataSources() {}

    /** Silently drops a {@code dataSource} of an unsupported kind, then makes both fields equal. */
    static void normalize(ObjectNode spec, @Nullable ObjectNode before) {
        if (spec.get("dataSourceRef") instanceof ObjectNode reference) {
            // Cross-namespace data sources are disabled.
            reference.remove("namespace");
        }
        boolean used = before != null && before.hasNonNull("dataSource");
        Field source = Field.of(spec).get("dataSource");
        if (!used && source.isPresent() && !isPvcOrSnapshot(source)) {
            spec.remove("dataSource");
        }
        if (spec.get("dataSource") instanceof ObjectNode older && !spec.hasNonNull("dataSourceRef")) {
            spec.set("dataSourceRef", older.deepCopy());
        } else if (spec.get("dataSourceRef") instanceof ObjectNode newer && !spec.hasNonNull("dataSource")) {
            spec.set("dataSource", newer.deepCopy());
        }
    }

    private static boolean isPvcOrSnapshot(Field source) {
        String group = source.get("apiGroup").text();
        return (group.isEmpty() && source.get("kind").textEquals("PersistentVolumeClaim"))
                || (group.equals("snapshot.storage.k8s.io")
                        && source.get("kind").textEquals("VolumeSnapshot"));
    }

    static void validate(Field spec, FieldValidator fieldValidator) {
        Field source = spec.get("dataSource");
        Field reference = spec.get("dataSourceRef");
        for (Field each : List.of(source, reference)) {
            if (each.isPresent()) {
                fieldValidator.requireNonEmpty(each.get("name"));
                fieldValidator.requireNonEmpty(each.get("kind"));
                validateApiGroup(each, fieldValidator);
            }
        }
        boolean same = List.of("apiGroup", "kind", "name").stream()
                .allMatch(field ->
                        source.get(field).text().equals(reference.get(field).text()));
        if (source.isPresent() && reference.isPresent() && !same) {
            fieldValidator.errors().invalid(spec.path(), Json.object(), "must match dataSourceRef");
        }
    }

    private static void validateApiGroup(Field source, FieldValidator fieldValidator) {
        Field group = source.get("apiGroup");
        if (!group.isZeroValue()) {
            fieldValidator.validateString(group, Names::dns1123Subdomain);
        } else if (!source.get("kind").textEquals("PersistentVolumeClaim")) {
            fieldValidator
                    .errors()
                    .invalid(
                            source.path(),
                            source.get("kind").text(),
                            "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        }
    }
}
