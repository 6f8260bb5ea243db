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

    public static JsonNode at(JsonNode from, String... path) {
        JsonNode at = from;
        for (String name : path) {
            at = at.path(name);
        }
        return at;
    }

    public static boolean has(JsonNode from, String... path) {
        JsonNode at = at(from, path);
        return !at.isMissingNode() && !at.isNull();
    }

    public static String text(JsonNode from, String... path) {
        JsonNode at = at(from, path);
        return at.isValueNode() ? at.asString("") : "";
    }

    /** Returns the string, or the placeholder if it is empty. */
    public static String textOr(String empty, JsonNode from, String... path) {
        String text = text(from, path);
        return text.isEmpty() ? empty : text;
    }

    public static long integer(JsonNode from, String... path) {
        JsonNode at = at(from, path);
        return at.isNumber() ? at.longValue() : 0;
    }

    public static boolean flag(JsonNode from, String... path) {
        return at(from, path).asBoolean(false);
    }

    public static String name(JsonNode object) {
        return text(object, "metadata", "name");
    }

    public static boolean isTerminating(JsonNode object) {
        return has(object, "metadata", "deletionTimestamp");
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
        list.forEach(each -> all.add(text(each, field)));
        return String.join(",", all);
    }

    /** Formats a string map as sorted {@code a=b,c=d} pairs, or {@code <none>} if it is empty. */
    public static String labels(JsonNode map) {
        Map<String, String> sorted = new TreeMap<>();
        map.properties().forEach(e -> sorted.put(e.getKey(), e.getValue().asString("")));
        List<String> pairs = new ArrayList<>();
        sorted.forEach((key, value) -> pairs.add(key + "=" + value));
        return pairs.isEmpty() ? NONE : String.join(",", pairs);
    }

    /** Returns the condition of this type, or null if there is none. */
    public static @Nullable JsonNode condition(ObjectNode object, String type) {
        JsonNode found = null;
        for (JsonNode each : at(object, "status", "conditions")) {
            if (text(each, "type").equals(type)) {
                found = each;
            }
        }
        return found;
    }

    public static boolean isTrue(ObjectNode object, String condition) {
        JsonNode found = condition(object, condition);
        return found != null && text(found, "status").equals("True");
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
