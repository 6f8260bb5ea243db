package io.davit.patch.fields;

import io.davit.model.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares JSON values, treating 1 and 1.0 as equal regardless of their node types. */
public final class Values {

    /** The sort order of types: numbers, strings, booleans, nulls, then containers. */
    private static final List<Class<?>> TYPE_ORDER = List.of(Number.class, String.class, Boolean.class);

    private Values() {}

    public static boolean same(JsonNode a, JsonNode b) {
        if (a == b) {
            return true;
        }
        if (a instanceof ObjectNode left && b instanceof ObjectNode right) {
            return left.size() == right.size() && fieldsEqual(left, right);
        }
        if (a instanceof ArrayNode left && b instanceof ArrayNode right) {
            return left.size() == right.size() && elementsEqual(left, right);
        }
        if (a.isNumber() && b.isNumber()) {
            return a.equals(b) || a.decimalValue().compareTo(b.decimalValue()) == 0;
        }
        return !a.isContainer() && a.equals(b);
    }

    private static boolean fieldsEqual(ObjectNode left, ObjectNode right) {
        for (Map.Entry<String, JsonNode> member : left.properties()) {
            JsonNode other = right.get(member.getKey());
            if (other == null || !same(member.getValue(), other)) {
                return false;
            }
        }
        return true;
    }

    private static boolean elementsEqual(ArrayNode left, ArrayNode right) {
        for (int i = 0; i < left.size(); i++) {
            if (!same(left.get(i), right.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the value with all numbers normalized. */
    static JsonNode normalize(JsonNode value) {
        if (!value.isNumber() || value.isInt() || value.isLong()) {
            return value;
        }
        BigDecimal number = value.decimalValue().stripTrailingZeros();
        return number.scale() <= 0 && number.precision() - number.scale() < 19
                ? LongNode.valueOf(number.longValueExact())
                : DecimalNode.valueOf(number);
    }

    /** Returns HTML-escaped JSON, as Kubernetes writes it. */
    public static String text(JsonNode value) {
        String json = Json.text(value);
        return json.chars().noneMatch(Values::needsHtmlEscape)
                ? json
                : json.replace("<", "\\u003c")
                        .replace(">", "\\u003e")
                        .replace("&", "\\u0026")
                        .replace("\u2028", "\\u2028")
                        .replace("\u2029", "\\u2029");
    }

    private static boolean needsHtmlEscape(int character) {
        return character == '<'
                || character == '>'
                || character == '&'
                || character == '\u2028'
                || character == '\u2029';
    }

    static int compare(JsonNode a, JsonNode b) {
        if (a.isString() && b.isString()) {
            return a.stringValue().compareTo(b.stringValue());
        }
        int kinds = Integer.compare(typeRank(a), typeRank(b));
        if (kinds != 0) {
            return kinds;
        }
        if (a.isNumber()) {
            return a.decimalValue().compareTo(b.decimalValue());
        }
        return a.isContainer()
                ? a.toString().compareTo(b.toString())
                : a.asString("").compareTo(b.asString(""));
    }

    private static int typeRank(JsonNode value) {
        Class<?> kind = value.isNumber()
                ? Number.class
                : value.isString() ? String.class : value.isBoolean() ? Boolean.class : Void.class;
        int rank = TYPE_ORDER.indexOf(kind);
        return rank >= 0 ? rank : value.isNull() ? TYPE_ORDER.size() : TYPE_ORDER.size() + 1;
    }
}
