package io.davit.standalone.release;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the fields of a newer release in the CRD of an older one, because the API server would prune their values. */
final class RetainedFields {

    private RetainedFields() {}

    /** Adds the fields that only the stored CRD has, as optional ones. */
    static void copy(JsonNode storedCrd, JsonNode crd) {
        for (JsonNode version : crd.at("/spec/versions")) {
            storedCrd
                    .at("/spec/versions")
                    .valueStream()
                    .filter(stored -> stored.path("name").equals(version.path("name")))
                    .forEach(stored ->
                            copyFields(stored.at("/schema/openAPIV3Schema"), version.at("/schema/openAPIV3Schema")));
        }
    }

    private static void copyFields(JsonNode stored, JsonNode schema) {
        if (!(schema instanceof ObjectNode target) || !stored.path("type").equals(schema.path("type"))) {
            return;
        }
        copyFields(stored.path("items"), schema.path("items"));
        if (schema.has("additionalProperties")) {
            copyFields(stored.path("additionalProperties"), schema.path("additionalProperties"));
            return;
        }
        stored.path("properties").properties().forEach(field -> {
            ObjectNode fields = target.withObjectProperty("properties");
            if (fields.has(field.getKey())) {
                copyFields(field.getValue(), fields.path(field.getKey()));
            } else {
                // Without its default and its rules, which may be the reason for the rollback.
                fields.putObject(field.getKey())
                        .put("description", "Retained from another release, and ignored by this one.")
                        .put("nullable", true)
                        .put("x-kubernetes-preserve-unknown-fields", true);
            }
        });
    }
}
