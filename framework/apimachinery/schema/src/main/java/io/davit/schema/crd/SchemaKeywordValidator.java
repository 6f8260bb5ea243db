package io.davit.schema.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates the keywords of a schema and its declarations of lists, maps and rules. */
final class SchemaKeywordValidator {

    private static final String EXTENSION_PREFIX = "x-kubernetes-";
    private static final List<String> SUPPORTED_TYPES =
            List.of("array", "boolean", "integer", "number", "object", "string");
    private static final List<String> SUPPORTED_RULE_REASONS =
            List.of("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired");
    private static final Set<String> KEYWORDS_SET_WHEN_EMPTY =
            Set.of("$ref", "x-kubernetes-list-type", "x-kubernetes-map-type");
    private static final Set<String> META_FIELDS = Set.of("metadata", "kind", "apiVersion");

    /** The keywords allowed at the root if the status subresource is enabled, as named in messages. */
    private static final List<String> ROOT_KEYWORDS_ALLOWED_WITH_STATUS = List.of(
            "Description",
            "Type",
            "Format",
            "Title",
            "Maximum",
            "ExclusiveMaximum",
            "Minimum",
            "ExclusiveMinimum",
            "MaxLength",
            "MinLength",
            "Pattern",
            "MaxItems",
            "MinItems",
            "UniqueItems",
            "MultipleOf",
            "Required",
            "Items",
            "Properties",
            "ExternalDocs",
            "Example",
            "XPreserveUnknownFields",
            "XValidations");

    /** The reason why defaults are forbidden here, if they are, and whether this is the schema of metadata. */
    private record Context(@Nullable String defaultsForbiddenReason, boolean insideResourceMeta) {}

    private final FieldErrors errors;

    private SchemaKeywordValidator(FieldErrors errors) {
        this.errors = errors;
    }

    static void validate(FieldPath path, JsonNode schema, FieldErrors errors) {
        new SchemaKeywordValidator(errors).validateSchema(path, schema, new Context(null, false), true);
    }

    static void validateRootForStatusSubresource(
            FieldPath path, ObjectNode schema, boolean unchanged, FieldErrors errors) {
        for (Map.Entry<String, JsonNode> keyword : schema.properties()) {
            String name = keyword.getKey();
            // An empty list or map, like any value of a pointer field, counts as set. Earlier releases stored some.
            boolean set = keyword.getValue().isContainer()
                    || (KEYWORDS_SET_WHEN_EMPTY.contains(name)
                            && !keyword.getValue().isNull());
            if (isEmpty(keyword.getValue()) && (unchanged || !set)) {
                continue;
            }
            if (name.equals("type") && !keyword.getValue().asString("").equals("object")) {
                errors.invalid(
                        path.child("type"),
                        keyword.getValue(),
                        "only \"object\" is allowed as the type at the root of the schema if the status subresource is enabled");
                return;
            }
            if (!ROOT_KEYWORDS_ALLOWED_WITH_STATUS.contains(toGoFieldName(name))) {
                errors.invalid(
                        path,
                        InternalCrdFormatter.convertSchema(schema),
                        "only [" + String.join(" ", ROOT_KEYWORDS_ALLOWED_WITH_STATUS)
                                + "] fields are allowed at the root of the schema if the status subresource is enabled");
                return;
            }
        }
    }

    private static String toGoFieldName(String keyword) {
        StringBuilder name = new StringBuilder();
        for (String word : keyword.replace("x-kubernetes-", "x-").split("-", -1)) {
            name.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
        }
        return name.toString();
    }

    private void validateSchema(FieldPath path, JsonNode schema, Context context, boolean root) {
        if (!schema.isObject()) {
            return;
        }
        validateKeywords(path, schema, context);
        if (booleanKeyword(schema, "uniqueItems")) {
            errors.forbidden(
                    path.child("uniqueItems"),
                    "uniqueItems cannot be set to true since the runtime complexity becomes quadratic");
        }
        validateAdditionalProperties(path.child("additionalProperties"), schema, context);
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            Context childContext = context;
            if ((root || booleanKeyword(schema, EXTENSION_PREFIX + "embedded-resource"))
                    && META_FIELDS.contains(property.getKey())) {
                childContext = new Context(
                        root ? "in top-level " + property.getKey() : context.defaultsForbiddenReason(), true);
            }
            validateSchema(path.child("properties").key(property.getKey()), property.getValue(), childContext, false);
        }
        validateSchema(path.child("not"), schema.path("not"), context, false);
        for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
            JsonNode list = schema.path(keyword);
            for (int i = 0; i < list.size(); i++) {
                validateSchema(path.child(keyword).index(i), list.path(i), context, false);
            }
        }
        schema.path("definitions")
                .properties()
                .forEach(each ->
                        validateSchema(path.child("definitions").key(each.getKey()), each.getValue(), context, false));
        validateItems(path.child("items"), schema.path("items"), context);
        JsonNode preserve = schema.path(EXTENSION_PREFIX + "preserve-unknown-fields");
        if (preserve.isBoolean() && !preserve.booleanValue()) {
            errors.invalid(
                    path.child(EXTENSION_PREFIX + "preserve-unknown-fields"), false, "must be true or undefined");
        }
        validateMapType(path, schema);
        validateListType(path, schema);
        validateListMap(path, schema);
        validateRules(
                path.child(EXTENSION_PREFIX + "validations"), schema.path(EXTENSION_PREFIX + "validations"), schema);
    }

    private void validateKeywords(FieldPath path, JsonNode schema, Context context) {
        String type = stringKeyword(schema, "type");
        if (!type.isEmpty() && !SUPPORTED_TYPES.contains(type)) {
            errors.notSupported(path.child("type"), type, SUPPORTED_TYPES);
        }
        if (!isMissingOrNull(schema.path("default")) && context.defaultsForbiddenReason() != null) {
            errors.forbidden(path.child("default"), "must not be set " + context.defaultsForbiddenReason());
        }
        if (!stringKeyword(schema, "id").isEmpty()) {
            errors.forbidden(path.child("id"), "id is not supported");
        }
        for (String keyword : List.of("additionalItems", "patternProperties", "definitions", "dependencies", "$ref")) {
            JsonNode value = schema.path(keyword);
            boolean lists = keyword.equals("patternProperties") || keyword.equals("definitions");
            if (lists ? !value.isEmpty() : !value.isMissingNode() && !value.isNull()) {
                errors.forbidden(path.child(keyword), keyword + " is not supported");
            }
        }
        if (type.equals("null")) {
            errors.forbidden(path.child("type"), "type cannot be set to null, use nullable as an alternative");
        }
        if (schema.path("items").isArray() && !schema.path("items").isEmpty()) {
            errors.forbidden(path.child("items"), "items must be a schema object and not an array");
        }
    }

    private void validateAdditionalProperties(FieldPath path, JsonNode schema, Context context) {
        JsonNode additional = schema.path("additionalProperties");
        boolean restricts = additional.isObject() || (additional.isBoolean() && !additional.booleanValue());
        if (restricts && !schema.path("properties").isEmpty()) {
            errors.forbidden(path, "additionalProperties and properties are mutual exclusive");
        }
        Context childContext = context.insideResourceMeta()
                ? new Context("inside additionalProperties applying to object metadata", true)
                : context;
        validateSchema(path, additional, childContext, false);
    }

    private void validateItems(FieldPath path, JsonNode items, Context context) {
        validateSchema(path, items, context, false);
        if (items.isArray()) {
            for (int i = 0; i < items.size(); i++) {
                validateSchema(path.index(i), items.path(i), context, false);
            }
        }
    }

    private void validateMapType(FieldPath path, JsonNode schema) {
        String mapType = stringKeyword(schema, EXTENSION_PREFIX + "map-type");
        if (!schema.has(EXTENSION_PREFIX + "map-type")
                || schema.path(EXTENSION_PREFIX + "map-type").isNull()) {
            return;
        }
        requireType(path, schema, "object", "must be object if x-kubernetes-map-type is specified");
        if (!mapType.equals("atomic") && !mapType.equals("granular")) {
            errors.notSupported(path.child(EXTENSION_PREFIX + "map-type"), mapType, List.of("atomic", "granular"));
        }
    }

    private void validateListType(FieldPath path, JsonNode schema) {
        String listType = stringKeyword(schema, EXTENSION_PREFIX + "list-type");
        boolean exists = schema.has(EXTENSION_PREFIX + "list-type")
                && !schema.path(EXTENSION_PREFIX + "list-type").isNull();
        JsonNode items = schema.path("items");
        if (exists && !requireType(path, schema, "array", "must be array if x-kubernetes-list-type is specified")) {
            // already reported
        } else if (listType.equals("set") && items.isObject()) {
            String detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
            JsonNode itemListType = items.path(EXTENSION_PREFIX + "list-type");
            JsonNode badValue = itemListType.isMissingNode() ? Json.object().nullNode() : itemListType;
            if (stringKeyword(items, "type").equals("array")
                    && itemListType.isString()
                    && !itemListType.stringValue().equals("atomic")) {
                errors.invalid(path.child("items", EXTENSION_PREFIX + "list-type"), badValue, detail);
            }
            if (stringKeyword(items, "type").equals("object")
                    && !stringKeyword(items, EXTENSION_PREFIX + "map-type").equals("atomic")) {
                errors.invalid(path.child("items", EXTENSION_PREFIX + "map-type"), badValue, detail);
            }
        }
        if (exists && !List.of("atomic", "set", "map").contains(listType)) {
            errors.notSupported(path.child(EXTENSION_PREFIX + "list-type"), listType, List.of("atomic", "set", "map"));
        }
        if (!schema.path(EXTENSION_PREFIX + "list-map-keys").isEmpty()) {
            String detail = "must be map if x-kubernetes-list-map-keys is non-empty";
            if (!exists) {
                errors.required(path.child(EXTENSION_PREFIX + "list-type"), detail);
            } else if (!listType.equals("map")) {
                errors.invalid(path.child(EXTENSION_PREFIX + "list-type"), listType, detail);
            }
        }
    }

    private boolean requireType(FieldPath path, JsonNode schema, String type, String detail) {
        String actual = stringKeyword(schema, "type");
        if (actual.isEmpty()) {
            errors.required(path.child("type"), detail);
        } else if (!actual.equals(type)) {
            errors.invalid(path.child("type"), actual, detail);
        }
        return actual.equals(type);
    }

    private void validateListMap(FieldPath path, JsonNode schema) {
        String listType = stringKeyword(schema, EXTENSION_PREFIX + "list-type");
        JsonNode items = schema.path("items");
        JsonNode keys = schema.path(EXTENSION_PREFIX + "list-map-keys");
        if (listType.equals("map")) {
            if (keys.isEmpty()) {
                errors.required(
                        path.child(EXTENSION_PREFIX + "list-map-keys"),
                        "must not be empty if x-kubernetes-list-type is map");
            }
            if (items.isMissingNode() || items.isNull()) {
                errors.required(path.child("items"), "must have a schema if x-kubernetes-list-type is map");
            } else if (items.isArray()) {
                errors.invalid(
                        path.child("items"), items, "must only have a single schema if x-kubernetes-list-type is map");
            } else if (!stringKeyword(items, "type").equals("object")) {
                errors.invalid(
                        path.child("items", "type"),
                        stringKeyword(items, "type"),
                        "must be object if parent array's x-kubernetes-list-type is map");
            } else {
                validateListMapKeys(path, keys, items);
            }
        }
        if (!items.isObject() || !(listType.equals("map") || listType.equals("set"))) {
            return;
        }
        if (booleanKeyword(items, "nullable")) {
            errors.forbidden(
                    path.child("items", "nullable"), "cannot be nullable when x-kubernetes-list-type is " + listType);
        }
        if (listType.equals("map")) {
            validateListMapKeysRequired(path.child("items", "properties"), keys, items);
        }
    }

    private void validateListMapKeys(FieldPath path, JsonNode keys, JsonNode items) {
        Set<String> seen = new HashSet<>();
        for (JsonNode key : keys) {
            String name = key.asString("");
            JsonNode property = items.path("properties").path(name);
            String type = stringKeyword(property, "type");
            if (!property.isObject()) {
                errors.invalid(
                        path.child(EXTENSION_PREFIX + "list-map-keys"),
                        keys,
                        "entries must all be names of item properties");
            } else if (type.equals("array") || type.equals("object")) {
                errors.invalid(
                        path.child("items", "properties").key(name).child("type"),
                        stringKeyword(items, "type"),
                        "must be a scalar type if parent array's x-kubernetes-list-type is map");
            }
            if (!seen.add(name)) {
                errors.invalid(
                        path.child(EXTENSION_PREFIX + "list-map-keys"), keys, "must not contain duplicate entries");
            }
        }
    }

    private void validateListMapKeysRequired(FieldPath path, JsonNode keys, JsonNode items) {
        Set<String> required = new HashSet<>();
        items.path("required").forEach(each -> required.add(each.asString("")));
        for (JsonNode key : keys) {
            String name = key.asString("");
            JsonNode property = items.path("properties").path(name);
            if (!property.isObject()) {
                continue;
            }
            if (!required.contains(name) && isMissingOrNull(property.path("default"))) {
                errors.required(
                        path.key(name).child("default"),
                        "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property");
            }
            if (booleanKeyword(property, "nullable")) {
                errors.forbidden(
                        path.key(name).child("nullable"),
                        "this property is in x-kubernetes-list-map-keys, so it cannot be nullable");
            }
        }
    }

    private void validateRules(FieldPath path, JsonNode rules, JsonNode schema) {
        for (int i = 0; i < rules.size(); i++) {
            validateRule(path.index(i), rules.path(i), schema);
        }
    }

    private void validateRule(FieldPath path, JsonNode rule, JsonNode schema) {
        String text = stringKeyword(rule, "rule").strip();
        String message = stringKeyword(rule, "message");
        if (text.isEmpty()) {
            errors.required(path.child("rule"), "rule is not specified");
        } else if (!message.isEmpty() && message.isBlank()) {
            errors.invalid(path.child("message"), message, "must be non-empty if specified");
        } else if (hasLineBreak(message.strip())) {
            errors.invalid(path.child("message"), message, "must not contain line breaks");
        } else if (hasLineBreak(text) && message.isBlank()) {
            errors.required(path.child("message"), "message must be specified if rule contains line breaks");
        }
        String expression = stringKeyword(rule, "messageExpression");
        if (!expression.isEmpty() && expression.isBlank()) {
            errors.required(path.child("messageExpression"), "messageExpression must be non-empty if specified");
        }
        JsonNode reason = rule.path("reason");
        if (reason.isString() && !SUPPORTED_RULE_REASONS.contains(reason.stringValue())) {
            errors.notSupported(path.child("reason"), reason, SUPPORTED_RULE_REASONS);
        }
        String fieldPath = stringKeyword(rule, "fieldPath");
        if (!fieldPath.isEmpty() && fieldPath.isBlank()) {
            errors.invalid(path.child("fieldPath"), fieldPath, "must be non-empty if specified");
        }
        if (hasLineBreak(fieldPath)) {
            errors.invalid(path.child("fieldPath"), fieldPath, "must not contain line breaks");
        }
        if (!fieldPath.isEmpty() && !(SchemaPath.find(fieldPath, schema, true) instanceof SchemaPath.Found)) {
            errors.invalid(path.child("fieldPath"), fieldPath, "must be a valid path");
        }
    }

    private static boolean hasLineBreak(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isNull()
                || (value.isBoolean() && !value.booleanValue())
                || (value.isString() && value.stringValue().isEmpty())
                || (value.isContainer() && value.isEmpty());
    }

    private static boolean isMissingOrNull(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    private static String stringKeyword(JsonNode schema, String keyword) {
        return schema.path(keyword).asString("");
    }

    private static boolean booleanKeyword(JsonNode schema, String keyword) {
        return schema.path(keyword).asBoolean(false);
    }
}
