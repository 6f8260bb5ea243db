package io.davit.hpa.replay;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A change to one field of a spec.
 *
 * @param path field names and indexes, relative to the spec
 */
public record SpecChange(List<String> path, JsonNode value) {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();
    private static final Pattern ASSIGNMENT_PATTERN =
            Pattern.compile("(?<path>[A-Za-z]+(?:\\.[A-Za-z]+|\\[\\d+])*)=(?<value>.*)");

    public SpecChange {
        path = List.copyOf(path);
    }

    /** @param text such as {@code behavior.scaleDown.stabilizationWindowSeconds=60} or {@code metrics[0].resource.target.averageUtilization=60} */
    public static SpecChange parse(String text) {
        Matcher parts = ASSIGNMENT_PATTERN.matcher(text);
        if (!parts.matches()) {
            throw new ReplayException(
                    "\"" + text
                            + "\" is not a valid spec change: use a form such as behavior.scaleDown.stabilizationWindowSeconds=60");
        }
        List<String> path = List.of(parts.group("path").replace("]", "").split("[.\\[]"));
        return new SpecChange(path, parseValue(parts.group("value")));
    }

    private static JsonNode parseValue(String text) {
        try {
            JsonNode value = OBJECT_MAPPER.readTree(text);
            return value.isMissingNode() ? TextNode.valueOf(text) : value;
        } catch (JsonProcessingException e) {
            return TextNode.valueOf(text);
        }
    }

    /** Applies the change, creating missing parent objects. */
    public void apply(ObjectNode spec) {
        JsonNode at = spec;
        List<String> parentPath = new ArrayList<>(path);
        String last = parentPath.removeLast();
        for (String step : parentPath) {
            at = at instanceof ArrayNode list
                    ? list.path(parseIndex(step))
                    : at instanceof ObjectNode object && object.path(step).isMissingNode()
                            ? object.putObject(step)
                            : at.path(step);
        }
        if (at instanceof ObjectNode object) {
            object.set(last, value);
        } else if (at instanceof ArrayNode list && list.has(parseIndex(last))) {
            list.set(parseIndex(last), value);
        } else {
            throw new ReplayException("the spec has no field " + String.join(".", path));
        }
    }

    /** Parses a path segment as an array index. For a field name, the result is out of range. */
    private static int parseIndex(String step) {
        return Character.isDigit(step.charAt(0)) ? Integer.parseInt(step) : -1;
    }
}
