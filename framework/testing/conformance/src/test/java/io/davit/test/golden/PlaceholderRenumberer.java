package io.davit.test.golden;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Renumbers placeholders such as {@code <uid:3>}, as if the given responses were the only ones of their case. */
final class PlaceholderRenumberer {

    private static final Pattern NUMBERED_PLACEHOLDER = Pattern.compile("<(uid|ip|port|rand|rv):(\\d+)>");

    private final Map<String, String> placeholders = new HashMap<>();
    private final Map<String, Integer> countsByType = new HashMap<>();
    private final TreeSet<Integer> resourceVersionNumbers = new TreeSet<>();

    private PlaceholderRenumberer() {}

    static List<JsonNode> renumberAll(List<JsonNode> responses) {
        PlaceholderRenumberer renumbering = new PlaceholderRenumberer();
        responses.forEach(renumbering::register);
        List<JsonNode> out = new ArrayList<>();
        responses.forEach(each -> out.add(renumbering.renumber(each)));
        return out;
    }

    private void register(JsonNode value) {
        if (value.isString()) {
            register(value.stringValue());
        } else if (value.isObject()) {
            Map<String, JsonNode> sorted = new TreeMap<>();
            value.properties().forEach(each -> sorted.put(each.getKey(), each.getValue()));
            sorted.forEach((key, each) -> {
                register(key);
                register(each);
            });
        } else {
            value.forEach(this::register);
        }
    }

    private void register(String text) {
        Matcher matcher = NUMBERED_PLACEHOLDER.matcher(text);
        while (matcher.find()) {
            String word = matcher.group(1);
            if (word.equals("rv")) {
                resourceVersionNumbers.add(Integer.parseInt(matcher.group(2)));
            } else {
                placeholders.computeIfAbsent(
                        matcher.group(), old -> "<" + word + ":" + countsByType.merge(word, 1, Integer::sum) + ">");
            }
        }
    }

    private JsonNode renumber(JsonNode value) {
        if (value.isString()) {
            return StringNode.valueOf(renumberText(value.stringValue()));
        }
        if (value instanceof ObjectNode object) {
            ObjectNode out = Json.object();
            object.properties().forEach(each -> out.set(renumberText(each.getKey()), renumber(each.getValue())));
            return out;
        }
        if (value.isArray()) {
            ArrayNode out = Json.array();
            value.forEach(each -> out.add(renumber(each)));
            return out;
        }
        return value;
    }

    private String renumberText(String text) {
        return NUMBERED_PLACEHOLDER
                .matcher(text)
                .replaceAll(m -> m.group(1).equals("rv")
                        ? "<rv:"
                                + resourceVersionNumbers
                                        .headSet(Integer.parseInt(m.group(2)), true)
                                        .size() + ">"
                        : placeholders.getOrDefault(m.group(), m.group()));
    }
}
