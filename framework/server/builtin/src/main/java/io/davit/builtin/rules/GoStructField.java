package io.davit.builtin.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/**
 * One field of a Go struct, as error messages print it.
 *
 * @param name the Go field name
 * @param jsonName the JSON field name
 * @param type the type of a struct, a pointer or a list's elements; otherwise empty
 * @param optional whether an absent value is printed as null
 */
record GoStructField(String name, String jsonName, Kind kind, String type, boolean optional) {

    enum Kind {
        STRING,
        NUMBER,
        BOOLEAN,
        QUANTITY,
        MAP,
        RAW,
        LIST,
        POINTER,
        STRUCT
    }

    private static final Map<String, Kind> KINDS_BY_CODE = Map.of(
            "s", Kind.STRING, "i", Kind.NUMBER, "b", Kind.BOOLEAN, "q", Kind.QUANTITY, "m", Kind.MAP, "r", Kind.RAW);

    static List<GoStructField> parseAll(String declaration) {
        return Stream.of(declaration.strip().split("\\s+"))
                .map(GoStructField::parse)
                .toList();
    }

    private static GoStructField parse(String declaration) {
        String[] parts = declaration.split("/", -1);
        String kind = parts[parts.length - 1];
        int equals = parts[0].indexOf('=');
        String name = equals < 0 ? parts[0] : parts[0].substring(0, equals);
        String json = equals < 0 ? toJsonName(name) : parts[0].substring(equals + 1);
        boolean optional = kind.endsWith("?");
        String stripped = optional ? kind.substring(0, kind.length() - 1) : kind;
        Kind plain = KINDS_BY_CODE.get(stripped);
        if (plain != null) {
            return new GoStructField(name, json, plain, "", optional || plain == Kind.MAP);
        }
        if (stripped.startsWith("[]")) {
            return new GoStructField(name, json, Kind.LIST, stripped.substring(2), true);
        }
        return new GoStructField(name, json, optional ? Kind.POINTER : Kind.STRUCT, stripped, optional);
    }

    /** Returns whether this is an embedded struct whose fields are printed inline. */
    boolean isInlined() {
        return name.equals("*");
    }

    JsonNode zeroValue() {
        if (optional) {
            return NullNode.instance;
        }
        return switch (kind) {
            case STRING -> StringNode.valueOf("");
            case NUMBER -> IntNode.valueOf(0);
            case BOOLEAN -> BooleanNode.FALSE;
            case QUANTITY -> StringNode.valueOf("0");
            case MAP, RAW, LIST, POINTER, STRUCT -> NullNode.instance;
        };
    }

    /**
     * Derives the JSON name by lowercasing the leading word or acronym, so that {@code DNSPolicy} becomes {@code
     * dnsPolicy}.
     */
    static String toJsonName(String name) {
        int run = 0;
        while (run < name.length() && Character.isUpperCase(name.charAt(run))) {
            run++;
        }
        int down = run == name.length() ? run : Math.max(1, run - 1);
        return name.substring(0, down).toLowerCase(java.util.Locale.ROOT) + name.substring(down);
    }
}
