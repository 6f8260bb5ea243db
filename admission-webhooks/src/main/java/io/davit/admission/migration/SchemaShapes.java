package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.admission.migration.JsonShape.Presence;
import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Derives shapes from the built-in types and from the schemas of CRDs. */
final class SchemaShapes {

    /** The names whose validation rules out wildcards. Images, capabilities and most references can be any text. */
    private static final Pattern WILDCARD_FREE_FIELD_PATTERN = Pattern.compile(
            "(ObjectMeta|(Ephemeral)?Container|Volume(Mount)?|(Container|Service)Port)\\.(name|namespace|uid)"
                    + "|\\w+Spec\\.(serviceAccount|node|(priority|runtime|storage|ingress)Class)Name");

    private static final Set<String> LABEL_MAP_FIELDS = Set.of("labels", "matchLabels", "nodeSelector", "selector");
    private static final Set<String> MAPS_WITH_WILDCARD_FREE_KEYS = Set.of("annotations", "data", "limits", "requests");

    /** The names of these kinds need only be path segments. */
    private static final Pattern PATH_SEGMENT_NAME_KINDS =
            Pattern.compile("(Cluster)?Role(Binding)?|CertificateSigningRequest|Event|PodDisruptionBudget");

    private SchemaShapes() {}

    static JsonShape ofBuiltIn(StructType type) {
        JsonShape shape = ofType(type, "");
        for (String name : List.of("metadata", "spec")) {
            Field field = type.field(name);
            if (field != null && field.isSerializedWhenEmpty()) {
                shape = shape.withRequiredField(name);
            }
        }
        return withTypeMeta(
                PATH_SEGMENT_NAME_KINDS.matcher(type.simpleName()).matches() ? withUnrestrictedName(shape) : shape);
    }

    /** Returns the shape of a custom resource, whose OpenAPI schema may be missing. */
    static JsonShape ofCustom(JsonNode schema) {
        return withTypeMeta(JsonShape.of(Kind.MAP, ofSchema(schema).childShapes())
                .withField(
                        "metadata",
                        ofType(TypeTable.get().requireMetaStruct("ObjectMeta"), "")
                                .withPresence(Presence.REQUIRED)));
    }

    static JsonShape ofAnyResource() {
        return withUnrestrictedName(ofCustom(Json.object()));
    }

    private static JsonShape withUnrestrictedName(JsonShape object) {
        return object.withField("metadata", object.field("metadata").withField("name", JsonShape.of(Kind.STRING)));
    }

    private static JsonShape withTypeMeta(JsonShape object) {
        JsonShape name = JsonShape.of(Kind.NAME).withPresence(Presence.REQUIRED);
        return object.withField("kind", name).withField("apiVersion", name);
    }

    private static JsonShape ofSchema(JsonNode schema) {
        JsonShape shape = switch (schema.path("type").asString("")) {
            case "string" -> JsonShape.of(Kind.STRING);
            case "integer", "number" -> JsonShape.of(Kind.NUMBER);
            case "boolean" -> JsonShape.of(Kind.BOOL);
            case "array" -> JsonShape.listOf(ofSchema(schema.path("items")));
            case "object" -> ofObject(schema);
            default ->
                schema.path("x-kubernetes-int-or-string").asBoolean(false)
                        ? JsonShape.of(Kind.INT_OR_STRING)
                        : JsonShape.UNKNOWN;
        };
        return schema.path("nullable").asBoolean(false) ? shape.withPresence(Presence.NULLABLE) : shape;
    }

    private static JsonShape ofObject(JsonNode schema) {
        JsonNode properties = schema.path("properties");
        boolean pruned = !schema.has("additionalProperties")
                && !schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false);
        JsonShape others = pruned ? JsonShape.UNDEFINED : ofSchema(schema.path("additionalProperties"));
        return JsonShape.of(Kind.MAP, name -> properties.has(name) ? ofSchema(properties.path(name)) : others)
                .withKeyKind(pruned ? Kind.NAME : Kind.STRING);
    }

    private static JsonShape ofType(GoType type, String name) {
        return switch (type) {
            case GoType.Pointer pointer -> ofType(pointer.target(), name);
            case GoType.ListOf list -> JsonShape.listOf(ofType(list.element(), name));
            case GoType.MapOf _
            when LABEL_MAP_FIELDS.contains(name) ->
                JsonShape.of(Kind.MAP, _ -> JsonShape.of(Kind.LITERAL)).withKeyKind(Kind.LITERAL);
            case GoType.MapOf map ->
                JsonShape.of(Kind.MAP, _ -> ofType(map.value(), ""))
                        .withKeyKind(MAPS_WITH_WILDCARD_FREE_KEYS.contains(name) ? Kind.LITERAL : Kind.STRING);
            case StructType struct ->
                JsonShape.of(Kind.MAP, field -> ofField(struct, struct.field(field)))
                        .withKeyKind(Kind.NAME);
            case GoType.Bytes _ -> JsonShape.of(Kind.LITERAL);
            case GoType.Any _ -> JsonShape.UNKNOWN;
            case GoType.Basic basic ->
                JsonShape.of(
                        switch (basic.primitive()) {
                            case BOOL -> Kind.BOOL;
                            case STRING -> Kind.STRING;
                            case INT32, INT64, FLOAT64 -> Kind.NUMBER;
                        });
            case GoType.Custom custom ->
                switch (custom.encoding()) {
                    case QUANTITY -> JsonShape.of(Kind.QUANTITY);
                    case INT_OR_STRING -> JsonShape.of(Kind.INT_OR_STRING);
                    case TIME, MICRO_TIME -> JsonShape.of(Kind.NAME).withPresence(Presence.NULLABLE);
                    default -> JsonShape.UNKNOWN;
                };
        };
    }

    private static JsonShape ofField(StructType owner, @Nullable Field field) {
        if (field == null) {
            return JsonShape.UNDEFINED;
        }
        JsonShape shape = owner.simpleName().equals("Capabilities")
                ? JsonShape.listOf(JsonShape.ASCII_STRING)
                : ofType(field.type(), field.name());
        Kind kind = shape.kind();
        Presence presence = shape.presence();
        if (field.isSerializedWhenEmpty() && field.required() && presence == Presence.OPTIONAL) {
            presence = Presence.REQUIRED;
        } else if (field.isSerializedWhenEmpty() && (field.isPointer() || kind == Kind.LIST)) {
            presence = Presence.NULLABLE;
        }
        if (kind.isString()
                && (field.attributes().has("enum") || field.attributes().has("enum3"))) {
            kind = Kind.NAME;
        } else if (WILDCARD_FREE_FIELD_PATTERN
                .matcher(owner.simpleName() + "." + field.name())
                .matches()) {
            kind = Kind.LITERAL;
        }
        return new JsonShape(kind, presence, shape.keyKind(), shape.childShapes(), field.attributes());
    }
}
