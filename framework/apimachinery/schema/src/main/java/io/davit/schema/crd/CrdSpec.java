package io.davit.schema.crd;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The spec of a CustomResourceDefinition. Fields that are equal in all versions count as fields of the spec, so that their errors are reported once.
 */
final class CrdSpec {

    private static final List<String> SUBSCHEMA_KEYWORDS = List.of("items", "additionalProperties", "not");
    private static final List<String> SUBSCHEMA_LIST_KEYWORDS = List.of("allOf", "anyOf", "oneOf");

    private final JsonNode spec;
    private final List<JsonNode> versions = new ArrayList<>();

    private CrdSpec(JsonNode spec) {
        this.spec = spec;
        spec.path("versions").forEach(versions::add);
    }

    static CrdSpec of(ObjectNode crd) {
        return new CrdSpec(crd.path("spec"));
    }

    List<JsonNode> versions() {
        return versions;
    }

    String stringField(String field) {
        return spec.path(field).asString("");
    }

    JsonNode names() {
        return spec.path("names");
    }

    JsonNode conversion() {
        return spec.path("conversion");
    }

    JsonNode field(String field) {
        return spec.path(field);
    }

    /** Returns a field's value if all versions have the same one; otherwise null. */
    @Nullable
    JsonNode fieldSharedByAllVersions(String field) {
        JsonNode first = null;
        for (JsonNode version : versions) {
            JsonNode value = version.path(field);
            if (isAbsent(value) || (first != null && !Json.same(first, value))) {
                return null;
            }
            first = value;
        }
        return first;
    }

    /** Returns a field's value in one version; null if it is absent or shared by all versions. */
    @Nullable
    JsonNode versionSpecificField(JsonNode version, String field) {
        JsonNode value = version.path(field);
        return isAbsent(value) || fieldSharedByAllVersions(field) != null ? null : value;
    }

    boolean hasStatusSubresource() {
        return versions.stream().anyMatch(CrdSpec::hasStatusSubresource);
    }

    boolean hasDefaults() {
        return versions.stream()
                .anyMatch(version -> hasDefaults(version.path("schema").path("openAPIV3Schema")));
    }

    private static boolean hasDefaults(JsonNode schema) {
        return schema.isObject()
                && (schema.hasNonNull("default")
                        || schema.path("properties").valueStream().anyMatch(CrdSpec::hasDefaults)
                        || SUBSCHEMA_KEYWORDS.stream().anyMatch(name -> hasDefaults(schema.path(name)))
                        || SUBSCHEMA_LIST_KEYWORDS.stream()
                                .anyMatch(
                                        name -> schema.path(name).valueStream().anyMatch(CrdSpec::hasDefaults)));
    }

    static boolean hasStatusSubresource(JsonNode version) {
        return version.path("subresources").path("status").isObject();
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull() || (value.isArray() && value.isEmpty());
    }
}
