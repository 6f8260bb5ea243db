package io.davit.patch;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A strategic merge patch, which uses the kind's schema to decide which lists are merged and by which key.
 *
 * <p>New elements come before existing ones, in the order of the patch. {@code $patch} replaces or deletes a map or an
 * element, {@code $retainKeys} drops the other members, {@code $deleteFromPrimitiveList/x} removes values from a list,
 * and {@code $setElementOrder/x} orders one. The input is never modified, and keeps its apiVersion and kind. A
 * malformed directive is a 400, and an inapplicable patch is a 422.
 *
 * @see <a
 *     href="https://github.com/kubernetes/community/blob/master/contributors/devel/sig-api-machinery/strategic-merge-patch.md">Strategic
 *     merge patch</a>
 */
public final class StrategicMergePatch {

    static final String PATCH_DIRECTIVE = "$patch";

    private static final String RETAIN_KEYS_DIRECTIVE = "$retainKeys";
    private static final String DELETE_FROM_PRIMITIVE_LIST_DIRECTIVE = "$deleteFromPrimitiveList";
    private static final String SET_ELEMENT_ORDER_DIRECTIVE = "$setElementOrder";

    private final ObjectNode patch;
    private final List<String> strictDecodingErrors;

    private StrategicMergePatch(ObjectNode patch, List<String> strictDecodingErrors) {
        this.patch = patch;
        this.strictDecodingErrors = strictDecodingErrors;
    }

    public static StrategicMergePatch parse(byte[] document) {
        JsonDocument read = JsonDocument.read(document);
        List<String> problems = read.duplicates().stream()
                .map(path -> "duplicate field " + Json.quote(path))
                .toList();
        if (read.root().isNull()) {
            return new StrategicMergePatch(Json.object(), problems);
        }
        if (!(read.root() instanceof ObjectNode patch)) {
            throw PatchErrors.wrongRootType(read.root(), "value of type map[string]interface {}");
        }
        return new StrategicMergePatch(patch, problems);
    }

    /** Parses a patch and applies it. */
    public static ObjectNode apply(ObjectNode object, byte[] document, Schema schema) {
        return parse(document).applyTo(object, schema);
    }

    /**
     * Returns the problems that strict field validation rejects and the default mode warns about, such as {@code
     * duplicate field "spec.replicas"}.
     */
    public List<String> problems() {
        return strictDecodingErrors;
    }

    /** Applies the patch. {@code schema} must be that of the object's kind and version. */
    public ObjectNode applyTo(ObjectNode object, Schema schema) {
        ObjectNode changes = patch.deepCopy();
        normalizeIntegers(changes, schema);
        ObjectNode result = mergeMap(object.deepCopy(), changes, schema);
        retainField(object, result, "apiVersion");
        retainField(object, result, "kind");
        return result;
    }

    /** Formats the patch itself for an error message. */
    public String shown() {
        return PatchPrinter.toGoString(patch);
    }

    private static void retainField(ObjectNode object, ObjectNode result, String field) {
        JsonNode value = object.get(field);
        if (value == null) {
            result.remove(field);
        } else {
            result.set(field, value);
        }
    }

    /** Merges {@code patch} into {@code target}, modifying both. */
    static ObjectNode mergeMap(ObjectNode target, ObjectNode patch, @Nullable Schema schema) {
        JsonNode directive = patch.get(PATCH_DIRECTIVE);
        if (directive != null) {
            return replaceOrDelete(directive, patch);
        }
        applyRetainKeys(target, patch);
        applyElementOrder(target, patch, schema);
        for (Map.Entry<String, JsonNode> member : patch.properties()) {
            if (member.getKey().startsWith(DELETE_FROM_PRIMITIVE_LIST_DIRECTIVE)) {
                deleteFromPrimitiveList(
                        target,
                        listNameOfDirective(member.getKey(), "invalid patch format of primitive list"),
                        member.getValue(),
                        schema);
            } else {
                mergeMember(target, member.getKey(), member.getValue(), fieldSchema(schema, member.getKey()));
            }
        }
        return target;
    }

    private static ObjectNode replaceOrDelete(JsonNode directive, ObjectNode patch) {
        return switch (directive.asString("")) {
            case "replace" -> patch.without(PATCH_DIRECTIVE);
            case "delete" -> Json.object();
            default ->
                throw PatchErrors.cannotApplyError(
                        "unknown patch type: " + directive.asString("") + " in map: " + Json.text(patch));
        };
    }

    private static void mergeMember(ObjectNode target, String name, JsonNode value, @Nullable Schema schema) {
        if (value.isNull()) {
            target.remove(name);
            return;
        }
        JsonNode existing = target.get(name);
        if (existing instanceof ObjectNode map && value instanceof ObjectNode patch) {
            target.set(name, hasReplaceStrategy(schema) ? patch : mergeMap(map, patch, schema));
        } else if (existing instanceof ArrayNode list && value instanceof ArrayNode patch) {
            target.set(
                    name,
                    hasMergeStrategy(schema) ? StrategicListMerger.of(schema).merge(list, patch) : patch);
        } else if (isDirective(value)) {
            target.remove(name);
        } else {
            target.set(name, stripNullsAndDirectives(value));
        }
    }

    /** Prepares a value that is added or replaces one of another type, where nulls and directives have no meaning. */
    private static JsonNode stripNullsAndDirectives(JsonNode value) {
        dropNulls(value);
        dropDirectives(value);
        return value;
    }

    /** Converts values such as 2.0 to integers, which only strategic merge patch accepts. */
    private static JsonNode normalizeIntegers(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return value;
        }
        switch (value) {
            case ObjectNode map ->
                map.properties()
                        .forEach(each ->
                                each.setValue(normalizeIntegers(each.getValue(), fieldSchema(schema, each.getKey()))));
            case ArrayNode list -> {
                for (int i = 0; i < list.size(); i++) {
                    list.set(i, normalizeIntegers(list.get(i), schema.items()));
                }
            }
            default -> {
                boolean isIntegral =
                        value.isFloatingPointNumber() && value.canConvertToExactIntegral() && value.canConvertToLong();
                return isIntegral && schema.type().equals("integer")
                        ? LongNode.valueOf(value.decimalValue().longValueExact())
                        : value;
            }
        }
        return value;
    }

    private static void dropNulls(JsonNode value) {
        if (value instanceof ObjectNode object) {
            object.removeIf(JsonNode::isNull);
        }
        value.forEach(StrategicMergePatch::dropNulls);
    }

    static void dropDirectives(JsonNode value) {
        switch (value) {
            case ObjectNode object -> object.removeIf(StrategicMergePatch::isDirective);
            case ArrayNode array -> array.removeIf(StrategicMergePatch::isDirective);
            default -> {}
        }
        value.forEach(StrategicMergePatch::dropDirectives);
    }

    private static boolean isDirective(JsonNode value) {
        return value instanceof ObjectNode object && object.has(PATCH_DIRECTIVE);
    }

    private static void applyRetainKeys(ObjectNode target, ObjectNode patch) {
        JsonNode directive = patch.remove(RETAIN_KEYS_DIRECTIVE);
        if (directive == null) {
            return;
        }
        if (!(directive instanceof ArrayNode list)) {
            throw ApiException.badRequest("invalid patch format of retainKeys");
        }
        Set<String> retained = new HashSet<>();
        list.forEach(key -> retained.add(key.asString("")));
        patch.properties().forEach(member -> {
            String name = member.getKey();
            boolean sets = !member.getValue().isNull()
                    && !name.startsWith(DELETE_FROM_PRIMITIVE_LIST_DIRECTIVE)
                    && !name.startsWith(SET_ELEMENT_ORDER_DIRECTIVE);
            if (sets && !retained.contains(name)) {
                throw ApiException.badRequest("invalid patch format of retainKeys");
            }
        });
        target.retain(retained);
    }

    private static void deleteFromPrimitiveList(
            ObjectNode target, String name, JsonNode values, @Nullable Schema schema) {
        if (values.isNull()) {
            target.remove(name);
        } else if (target.get(name) instanceof ArrayNode list && values instanceof ArrayNode deletions) {
            target.set(name, StrategicListMerger.of(fieldSchema(schema, name)).deleteElements(list, deletions));
        }
    }

    private static void applyElementOrder(ObjectNode target, ObjectNode patch, @Nullable Schema schema) {
        for (String directive : List.copyOf(patch.propertyNames())) {
            if (!directive.startsWith(SET_ELEMENT_ORDER_DIRECTIVE)) {
                continue;
            }
            if (!(patch.remove(directive) instanceof ArrayNode order)) {
                throw ApiException.badRequest("invalid patch format of setElementOrder list");
            }
            String name = listNameOfDirective(directive, "invalid patch format of setElementOrder list");
            ArrayNode live = requireListOrNull(target.get(name));
            ArrayNode changes = requireListOrNull(patch.remove(name));
            if (live != null || changes != null) {
                Schema listSchema = fieldSchema(schema, name);
                target.set(
                        name,
                        StrategicListMerger.of(listSchema)
                                .mergeWithOrder(live, changes, order, hasMergeStrategy(listSchema)));
            }
        }
    }

    private static @Nullable ArrayNode requireListOrNull(@Nullable JsonNode value) {
        return switch (value) {
            case null -> null;
            case ArrayNode list -> list;
            default -> throw PatchErrors.cannotApplyError("$setElementOrder refers to a value that is not a list");
        };
    }

    /** Returns the name of the list that a directive such as {@code $setElementOrder/ports} refers to. */
    private static String listNameOfDirective(String directive, String errorMessage) {
        int slash = directive.indexOf('/');
        if (slash < 0
                || (slash != DELETE_FROM_PRIMITIVE_LIST_DIRECTIVE.length()
                        && slash != SET_ELEMENT_ORDER_DIRECTIVE.length())) {
            throw ApiException.badRequest(errorMessage);
        }
        return directive.substring(slash + 1);
    }

    private static @Nullable Schema fieldSchema(@Nullable Schema schema, String name) {
        if (schema == null) {
            return null;
        }
        Schema property = schema.property(name);
        return property == null ? schema.additionalProperties() : property;
    }

    private static boolean hasMergeStrategy(@Nullable Schema schema) {
        return schema != null && schema.patchStrategies().contains("merge");
    }

    private static boolean hasReplaceStrategy(@Nullable Schema schema) {
        return schema != null && schema.patchStrategies().contains("replace");
    }

    /** Concatenates lists. */
    static List<JsonNode> concat(@Nullable ArrayNode... lists) {
        List<JsonNode> all = new ArrayList<>();
        for (ArrayNode list : lists) {
            if (list != null) {
                list.forEach(all::add);
            }
        }
        return all;
    }
}
