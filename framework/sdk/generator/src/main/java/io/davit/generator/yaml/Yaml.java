package io.davit.generator.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes objects as YAML. Strings are quoted if any common YAML parser could read them as another type. */
public final class Yaml {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();
    private static final Pattern PLAIN_SCALAR_PATTERN =
            Pattern.compile("[./]?[A-Za-z][-A-Za-z0-9_./]*( [A-Za-z0-9(][-A-Za-z0-9_./(),;]*)*");
    private static final Pattern PRINTABLE_PATTERN = Pattern.compile("[^\\p{C}\\u2028\\u2029]*");
    private static final Set<String> RESERVED_WORDS =
            Set.of("true", "false", "null", "yes", "no", "on", "off", "y", "n", ".inf", ".nan");

    private final StringBuilder output = new StringBuilder();

    private Yaml() {}

    /** Returns any Jackson-serializable value as a document that ends with a line feed. */
    public static String serialize(Object value) {
        Yaml yaml = new Yaml();
        yaml.writeBlock(OBJECT_MAPPER.valueToTree(value), 0);
        return yaml.output.toString();
    }

    /** Returns a string as a YAML scalar, quoted if necessary. */
    public static String formatString(String value) {
        if (PLAIN_SCALAR_PATTERN.matcher(value).matches() && !RESERVED_WORDS.contains(value.toLowerCase(Locale.ROOT))) {
            return value;
        }
        return PRINTABLE_PATTERN.matcher(value).matches()
                ? "'" + value.replace("'", "''") + "'"
                : OBJECT_MAPPER.getNodeFactory().textNode(value).toString();
    }

    private void writeBlock(JsonNode node, int indent) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                output.append(" ".repeat(indent))
                        .append(formatString(field.getKey()))
                        .append(':');
                writeValue(field.getValue(), field.getValue().isArray() ? indent : indent + 2);
            }
        } else {
            for (JsonNode element : node) {
                output.append(" ".repeat(indent)).append('-');
                writeElement(element, indent + 2);
            }
        }
    }

    private void writeValue(JsonNode value, int indent) {
        if (value.isContainerNode() && !value.isEmpty()) {
            output.append('\n');
            writeBlock(value, indent);
        } else {
            output.append(' ').append(formatScalar(value)).append('\n');
        }
    }

    /** Writes a sequence element, starting on the line of its dash. */
    private void writeElement(JsonNode value, int indent) {
        if (value.isContainerNode() && !value.isEmpty()) {
            int start = output.length();
            writeBlock(value, indent);
            output.replace(start, start + indent, " ");
        } else {
            output.append(' ').append(formatScalar(value)).append('\n');
        }
    }

    private static String formatScalar(JsonNode value) {
        if (value.isTextual()) {
            return formatString(value.textValue());
        }
        boolean isIntegral = value.isFloatingPointNumber() && value.canConvertToExactIntegral();
        return isIntegral ? value.decimalValue().toBigInteger().toString() : value.toString();
    }
}
