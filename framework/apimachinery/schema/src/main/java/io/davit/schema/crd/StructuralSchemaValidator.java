package io.davit.schema.crd;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.schema.TextPattern;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that a schema is structural: every field has a type, and {@code allOf}, {@code anyOf}, {@code oneOf} and {@code not} only validate.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema">Structural schemas</a>
 */
final class StructuralSchemaValidator {

    private static final String EXTENSION_PREFIX = "x-kubernetes-";
    private static final List<String> UNSUPPORTED_KEYWORDS =
            List.of("id", "$schema", "$ref", "additionalItems", "patternProperties", "definitions", "dependencies");
    private static final JsonNode INT_OR_STRING_ANY_OF = Json.parse("[{\"type\":\"integer\"},{\"type\":\"string\"}]");

    /** The position of a schema, which determines the message for a missing type. */
    private enum SchemaLevel {
        ROOT("must not be empty at the root"),
        ITEM("must not be empty for specified array items"),
        FIELD("must not be empty for specified object fields");

        private final String missingTypeMessage;

        SchemaLevel(String missingTypeMessage) {
            this.missingTypeMessage = missingTypeMessage;
        }
    }

    private final FieldErrors errors = new FieldErrors();

    private StructuralSchemaValidator() {}

    /** Returns whether a schema uses only keywords that a structural schema supports. Others are rejected elsewhere. */
    static boolean usesOnlyStructuralKeywords(JsonNode schema) {
        if (!schema.isObject()) {
            return true;
        }
        for (String keyword : UNSUPPORTED_KEYWORDS) {
            JsonNode value = schema.path(keyword);
            boolean empty = value.isString() ? value.stringValue().isEmpty() : value.isContainer() && value.isEmpty();
            if (!value.isMissingNode() && !value.isNull() && !empty) {
                return false;
            }
        }
        if (schema.path("items").isArray()) {
            return false;
        }
        for (String keyword : List.of("items", "not", "additionalProperties")) {
            if (!usesOnlyStructuralKeywords(schema.path(keyword))) {
                return false;
            }
        }
        for (String keyword : List.of("properties", "allOf", "anyOf", "oneOf")) {
            for (JsonNode each : schema.path(keyword)) {
                if (!usesOnlyStructuralKeywords(each)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the errors, sorted by message. */
    static List<Cause> validate(FieldPath path, ObjectNode schema) {
        StructuralSchemaValidator rules = new StructuralSchemaValidator();
        rules.validateStructure(schema, SchemaLevel.ROOT, path);
        rules.validateFieldsDeclared(schema, schema, path, path);
        return rules.errors.causes().stream()
                .sorted(Comparator.comparing((Cause cause) -> cause.field() + ": " + cause.message()))
                .toList();
    }

    private void validateStructure(JsonNode schema, SchemaLevel level, FieldPath path) {
        String type = stringKeyword(schema, "type");
        if (type.equals("array") && !schema.path("items").isObject()) {
            errors.required(path.child("items"), "must be specified");
        }
        if (schema.path("items").isObject()) {
            validateStructure(schema.path("items"), SchemaLevel.ITEM, path.child("items"));
        }
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            validateStructure(
                    property.getValue(),
                    SchemaLevel.FIELD,
                    path.child("properties").key(property.getKey()));
        }
        JsonNode additional = schema.path("additionalProperties");
        boolean hasAdditional = additional.isObject() || additional.isBoolean();
        if (hasAdditional && level == SchemaLevel.ROOT) {
            errors.forbidden(path.child("additionalProperties"), "must not be used at the root");
        }
        if (additional.isObject()) {
            validateStructure(additional, SchemaLevel.FIELD, path.child("additionalProperties"));
        }
        boolean embedded = booleanKeyword(schema, EXTENSION_PREFIX + "embedded-resource");
        boolean preserves = booleanKeyword(schema, EXTENSION_PREFIX + "preserve-unknown-fields");
        boolean intOrString = booleanKeyword(schema, EXTENSION_PREFIX + "int-or-string");
        if (intOrString && preserves) {
            errors.invalid(
                    path.child(EXTENSION_PREFIX + "preserve-unknown-fields"),
                    true,
                    "must be false if x-kubernetes-int-or-string is true");
        }
        if (intOrString && embedded) {
            errors.invalid(
                    path.child(EXTENSION_PREFIX + "embedded-resource"),
                    true,
                    "must be false if x-kubernetes-int-or-string is true");
        }
        validateJunctors(schema, path);
        if (embedded && !type.equals("object")) {
            String detail = "must be object if x-kubernetes-embedded-resource is true";
            if (type.isEmpty()) {
                errors.required(path.child("type"), detail);
            } else {
                errors.invalid(path.child("type"), type, detail);
            }
        } else if (type.isEmpty() && !intOrString && !preserves) {
            errors.required(path.child("type"), level.missingTypeMessage);
        }
        if (embedded && hasAdditional) {
            errors.forbidden(
                    path.child("additionalProperties"), "must not be used if x-kubernetes-embedded-resource is set");
        }
        if (level == SchemaLevel.ROOT && !type.isEmpty() && !type.equals("object")) {
            errors.invalid(path.child("type"), type, "must be object at the root");
        }
        validateMetaFields(schema, level, embedded, path.child("properties"));
        if (embedded && !preserves && schema.path("properties").isEmpty()) {
            errors.required(
                    path.child("properties"),
                    "must not be empty if x-kubernetes-embedded-resource is true without"
                            + " x-kubernetes-preserve-unknown-fields");
        }
    }

    private void validateMetaFields(JsonNode schema, SchemaLevel level, boolean embedded, FieldPath path) {
        JsonNode properties = schema.path("properties");
        boolean object = level == SchemaLevel.ROOT || embedded;
        for (String name : List.of("kind", "apiVersion")) {
            JsonNode property = properties.path(name);
            if (object
                    && property.isObject()
                    && !stringKeyword(property, "type").equals("string")) {
                errors.invalid(path.key(name).child("type"), stringKeyword(property, "type"), "must be string");
            }
        }
        if (!(properties.path("metadata") instanceof ObjectNode metadata)) {
            return;
        }
        FieldPath at = path.key("metadata");
        if (object && !stringKeyword(metadata, "type").equals("object")) {
            errors.invalid(at.child("type"), stringKeyword(metadata, "type"), "must be object");
        }
        if (level == SchemaLevel.ROOT && hasDisallowedMetadataConstraints(metadata)) {
            errors.forbidden(
                    at,
                    "must not specify anything other than name and generateName, but metadata is implicitly specified");
        }
    }

    private static boolean hasDisallowedMetadataConstraints(ObjectNode metadata) {
        for (Map.Entry<String, JsonNode> keyword : metadata.properties()) {
            JsonNode value = keyword.getValue();
            boolean isSet = !value.isNull()
                    && !(value.isBoolean() && !value.booleanValue())
                    && !(value.isContainer() && value.isEmpty())
                    && !(value.isString() && value.stringValue().isEmpty());
            boolean allowed = switch (keyword.getKey()) {
                case "type", "default" -> true;
                case "properties" ->
                    Set.of("name", "generateName")
                            .containsAll(keyword.getValue().propertyNames());
                default -> false;
            };
            if (isSet && !allowed) {
                return true;
            }
        }
        return false;
    }

    /** Checks the logical junctors and the pattern of a schema or of a nested value validation. */
    private void validateJunctors(JsonNode schema, FieldPath path) {
        validateJunctors(schema, path, Json.same(schema.path("anyOf"), INT_OR_STRING_ANY_OF));
    }

    private void validateJunctors(JsonNode schema, FieldPath path, boolean allowTypeInAnyOf) {
        if (!allowTypeInAnyOf) {
            validateNestedValidations(schema, "anyOf", path);
        }
        for (int i = 0; i < schema.path("allOf").size(); i++) {
            JsonNode each = schema.path("allOf").path(i);
            boolean first = i == 0 && Json.same(each.path("anyOf"), INT_OR_STRING_ANY_OF);
            validateNestedValidation(each, path.child("allOf").index(i), first);
        }
        validateNestedValidations(schema, "oneOf", path);
        if (schema.path("not").isObject()) {
            validateNestedValidation(schema.path("not"), path.child("not"), false);
        }
        String pattern = stringKeyword(schema, "pattern");
        String problem = pattern.isEmpty() ? null : TextPattern.problem(pattern);
        if (problem != null) {
            errors.invalid(path.child("pattern"), pattern, "must be a valid regular expression, but isn't: " + problem);
        }
    }

    private void validateNestedValidations(JsonNode schema, String keyword, FieldPath path) {
        JsonNode list = schema.path(keyword);
        for (int i = 0; i < list.size(); i++) {
            validateNestedValidation(list.path(i), path.child(keyword).index(i), false);
        }
    }

    private void validateNestedValidation(JsonNode condition, FieldPath path, boolean allowTypeInAnyOf) {
        validateJunctors(condition, path, allowTypeInAnyOf);
        if (condition.path("items").isObject()) {
            validateNestedValidation(condition.path("items"), path.child("items"), false);
        }
        for (Map.Entry<String, JsonNode> property : condition.path("properties").properties()) {
            validateNestedValidation(
                    property.getValue(), path.child("properties").key(property.getKey()), false);
        }
        for (String empty : List.of("type", "title", "description")) {
            if (!stringKeyword(condition, empty).isEmpty()) {
                errors.forbidden(path.child(empty), "must be empty to be structural");
            }
        }
        for (String undefined : List.of(
                "additionalProperties",
                "default",
                "externalDocs",
                EXTENSION_PREFIX + "list-type",
                EXTENSION_PREFIX + "map-type")) {
            if (!condition.path(undefined).isMissingNode()
                    && !condition.path(undefined).isNull()) {
                errors.forbidden(path.child(undefined), "must be undefined to be structural");
            }
        }
        for (String flag : List.of(
                "nullable",
                EXTENSION_PREFIX + "preserve-unknown-fields",
                EXTENSION_PREFIX + "embedded-resource",
                EXTENSION_PREFIX + "int-or-string")) {
            if (booleanKeyword(condition, flag)) {
                errors.forbidden(path.child(flag), "must be false to be structural");
            }
        }
        for (String list : List.of(EXTENSION_PREFIX + "list-map-keys", EXTENSION_PREFIX + "validations")) {
            if (!condition.path(list).isEmpty()) {
                errors.forbidden(path.child(list), "must be empty to be structural");
            }
        }
        if (condition.path("properties").has("metadata")) {
            errors.forbidden(path.child("properties").key("metadata"), "must not be specified in a nested context");
        }
    }

    /** Every field that a value validation names must also be declared in the schema. */
    private void validateFieldsDeclared(JsonNode condition, JsonNode schema, FieldPath schemaPath, FieldPath path) {
        if (condition.path("not").isObject()) {
            validateCompleteness(condition.path("not"), schema, schemaPath, path.child("not"));
        }
        for (String keyword : List.of("allOf", "anyOf", "oneOf")) {
            JsonNode list = condition.path(keyword);
            for (int i = 0; i < list.size(); i++) {
                validateCompleteness(
                        list.path(i), schema, schemaPath, path.child(keyword).index(i));
            }
        }
    }

    private void validateCompleteness(JsonNode condition, JsonNode schema, FieldPath schemaPath, FieldPath path) {
        if (!schema.isObject()) {
            errors.required(schemaPath, "because it is defined in " + path);
            return;
        }
        validateFieldsDeclared(condition, schema, schemaPath, path);
        if (condition.path("items").isObject()) {
            validateCompleteness(
                    condition.path("items"), schema.path("items"), schemaPath.child("items"), path.child("items"));
        }
        for (Map.Entry<String, JsonNode> property : condition.path("properties").properties()) {
            String name = property.getKey();
            validateCompleteness(
                    property.getValue(),
                    schema.path("properties").path(name),
                    schemaPath.child("properties").key(name),
                    path.child("properties").key(name));
        }
    }

    private static String stringKeyword(JsonNode schema, String keyword) {
        return schema.path(keyword).asString("");
    }

    private static boolean booleanKeyword(JsonNode schema, String keyword) {
        return schema.path(keyword).asBoolean(false);
    }
}
