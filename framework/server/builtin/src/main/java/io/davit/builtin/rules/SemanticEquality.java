package io.davit.builtin.rules;

import io.davit.kinds.codec.ZeroValues;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Compares JSON trees like Kubernetes' {@code equality.Semantic}: numbers by value, and absent, null, an empty list and
 * an empty map as equal.
 */
public final class SemanticEquality {

    private SemanticEquality() {}

    /**
     * Distinguishes maps from structs: an empty map equals an absent one, but an empty struct does not. If both have
     * the same field name, the sibling fields decide.
     */
    private static final class MapFieldIndex {

        private static final Set<String> MAP_FIELD_NAMES = new HashSet<>();

        /** For each name of a struct that can be empty, the field names of the types that have it. */
        private static final Map<String, List<Set<String>>> SIBLINGS_BY_STRUCT_FIELD = new HashMap<>();

        static {
            TypeTable.get().structs().forEach(MapFieldIndex::indexFields);
            // Only RuntimeClass has a struct of this name, and it is never compared.
            SIBLINGS_BY_STRUCT_FIELD.remove("overhead");
        }

        private static void indexFields(StructType struct) {
            Set<String> names = new HashSet<>();
            struct.fields().forEach(field -> {
                names.add(field.name());
                if (field.type() instanceof GoType.MapOf) {
                    MAP_FIELD_NAMES.add(field.name());
                } else if (canBeEmpty(field.type())) {
                    SIBLINGS_BY_STRUCT_FIELD
                            .computeIfAbsent(field.name(), unused -> new ArrayList<>())
                            .add(names);
                }
            });
        }

        private static boolean isMap(String name, Set<String> siblings) {
            return MAP_FIELD_NAMES.contains(name)
                    && SIBLINGS_BY_STRUCT_FIELD.getOrDefault(name, List.of()).stream()
                            .noneMatch(fields -> fields.containsAll(siblings));
        }

        private static boolean canBeEmpty(GoType type) {
            return switch (type) {
                case GoType.Pointer pointer -> canBeEmpty(pointer.target());
                case StructType struct -> struct.fields().stream().allMatch(field -> ZeroValues.ofField(field) == null);
                case GoType.Custom ignored -> true;
                case GoType.Any ignored -> true;
                default -> false;
            };
        }
    }

    public static boolean equal(@Nullable JsonNode a, @Nullable JsonNode b) {
        if (a == null || b == null || isEmpty(a) || isEmpty(b)) {
            return isEmpty(a) && isEmpty(b);
        }
        if (a.isNumber() && b.isNumber()) {
            return a.decimalValue().compareTo(b.decimalValue()) == 0;
        }
        if (a.isObject() && b.isObject()) {
            return haveEqualFields(a, b);
        }
        if (a.isArray() && b.isArray()) {
            return haveEqualItems(a, b);
        }
        return a.equals(b);
    }

    private static boolean haveEqualFields(JsonNode a, JsonNode b) {
        Set<String> names = new TreeSet<>(a.propertyNames());
        names.addAll(b.propertyNames());
        return names.stream()
                .allMatch(name -> equal(a.get(name), b.get(name))
                        || (isEmptyMapField(a, name) && isEmptyMapField(b, name) && MapFieldIndex.isMap(name, names)));
    }

    private static boolean isEmptyMapField(JsonNode object, String name) {
        JsonNode map = object.get(name);
        return isEmpty(map) || (map != null && map.isObject() && map.isEmpty());
    }

    private static boolean haveEqualItems(JsonNode a, JsonNode b) {
        if (a.size() != b.size()) {
            return false;
        }
        for (int i = 0; i < a.size(); i++) {
            if (!equal(a.get(i), b.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEmpty(@Nullable JsonNode node) {
        return node == null || node.isNull() || node.isMissingNode() || (node.isArray() && node.isEmpty());
    }
}
