package io.davit.operator.runtime.preview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.PackagedCrd;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;

/** Applies the defaults of the CRD that the build packaged, as the API server will once that CRD is installed. */
public final class PackagedCrdDefaulter<T extends HasMetadata> {

    private final ApiClient api;
    private final Kind<T> kind;
    private final JsonNode schema;

    public PackagedCrdDefaulter(ApiClient api, Kind<T> kind) {
        this.api = api;
        this.kind = kind;
        this.schema = loadSchema(kind.type());
    }

    /** Reads the resource again, because its class cannot tell an absent primitive field from a zero. */
    public T applyTo(T resource) {
        if (schema.isMissingNode()) {
            return resource;
        }
        ObjectMeta metadata = resource.getMetadata();
        JsonNode live =
                api.read(kind.path(metadata.getNamespace(), metadata.getName()), "application/json", JsonNode.class);
        JsonNode defaulted = live.deepCopy();
        applySchemaDefaults(schema, defaulted);
        return defaulted.equals(live) ? resource : api.value(defaulted, kind.type());
    }

    private static void applySchemaDefaults(JsonNode schema, JsonNode value) {
        if (value instanceof ObjectNode object) {
            JsonNode fields = schema.path("properties");
            fields.forEachEntry((name, field) -> {
                if (field.has("default")) {
                    object.putIfAbsent(name, field.get("default").deepCopy());
                }
            });
            object.forEachEntry((name, nested) -> applySchemaDefaults(
                    fields.has(name) ? fields.get(name) : schema.path("additionalProperties"), nested));
        } else {
            value.forEach(item -> applySchemaDefaults(schema.path("items"), item));
        }
    }

    private static JsonNode loadSchema(Class<?> type) {
        return PackagedCrd.find(type, JsonNode.class).stream()
                .flatMap(crd -> crd.at("/spec/versions").valueStream())
                .filter(version -> version.path("name").asText().equals(HasMetadata.getVersion(type)))
                .map(version -> version.at("/schema/openAPIV3Schema"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
