package io.davit.kinds.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and formats fields for table cells. A field that is absent or has the wrong type reads as empty, zero or false.
 */
public final class Cells {

    public static final String NONE = "<none>";
    public static final String UNSET = "<unset>";

    private Cells() {}

    public static JsonNode nodeAt(JsonNode node, String... path) {
        JsonNode at = node;
        for (String name : path) {
            at = at.path(name);
        }
        return at;
    }

    public static boolean hasField(JsonNode node, String... path) {
        JsonNode at = nodeAt(node, path);
        return !at.isMissingNode() && !at.isNull();
    }

    public static String stringAt(JsonNode node, String... path) {
        JsonNode at = nodeAt(node, path);
        return at.isValueNode() ? at.asString("") : "";
    }

    /** Returns the string, or the placeholder if it is empty. */
    public static String stringOr(String placeholder, JsonNode node, String... path) {
        String text = stringAt(node, path);
        return text.isEmpty() ? placeholder : text;
    }

    public static long longAt(JsonNode node, String... path) {
        JsonNode at = nodeAt(node, path);
        return at.isNumber() ? at.longValue() : 0;
    }

    public static boolean booleanAt(JsonNode node, String... path) {
        return nodeAt(node, path).asBoolean(false);
    }

    public static String name(JsonNode object) {
        return stringAt(object, "metadata", "name");
    }

    public static boolean isTerminating(JsonNode object) {
        return hasField(object, "metadata", "deletionTimestamp");
    }

    /** Joins the elements of a list with commas. */
    public static String join(JsonNode list) {
        return String.join(",", toStrings(list));
    }

    public static List<String> toStrings(JsonNode list) {
        List<String> all = new ArrayList<>();
        list.forEach(each -> all.add(each.asString("")));
        return all;
    }

    /** Joins one field of each element with commas. */
    public static String join(JsonNode list, String field) {
        List<String> all = new ArrayList<>();
        list.forEach(each -> all.add(stringAt(each, field)));
        return String.join(",", all);
    }

    /** Formats a string map as sorted {@code a=b,c=d} pairs, or {@code <none>} if it is empty. */
    public static String formatLabels(JsonNode map) {
        Map<String, String> sorted = new TreeMap<>();
        map.properties().forEach(e -> sorted.put(e.getKey(), e.getValue().asString("")));
        List<String> pairs = new ArrayList<>();
        sorted.forEach((key, value) -> pairs.add(key + "=" + value));
        return pairs.isEmpty() ? NONE : String.join(",", pairs);
    }

    /** Returns the condition of this type, or null if there is none. */
    public static @Nullable JsonNode findCondition(ObjectNode object, String type) {
        JsonNode found = null;
        for (JsonNode each : nodeAt(object, "status", "conditions")) {
            if (stringAt(each, "type").equals(type)) {
                found = each;
            }
        }
        return found;
    }

    public static boolean isConditionTrue(ObjectNode object, String condition) {
        JsonNode found = findCondition(object, condition);
        return found != null && stringAt(found, "status").equals("True");
    }

    /** Formats an optional boolean as {@code True}, {@code False} or {@code <unset>}. */
    public static String formatBoolean(JsonNode value) {
        if (!value.isBoolean()) {
            return UNSET;
        }
        return value.booleanValue() ? "True" : "False";
    }

    /** Joins the first {@code max} values, followed by the number of remaining ones. */
    public static String joinTruncated(List<String> all, int max, String separator) {
        String joined = String.join(separator, all.subList(0, Math.min(max, all.size())));
        return all.size() > max ? joined + " + " + (all.size() - max) + " more..." : joined;
    }
}
