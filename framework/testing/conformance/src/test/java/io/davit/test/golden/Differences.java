package io.davit.test.golden;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes the differences between a recorded response and the actual one. */
final class Differences {

    private final List<String> differences = new ArrayList<>();
    private final Set<String> looseFields;

    private Differences(Set<String> looseFields) {
        this.looseFields = looseFields;
    }

    /** Returns the differences. A loose comparison ignores strings whose path ends in {@code .message}. */
    static List<String> between(JsonNode expected, @Nullable JsonNode actual, Set<String> loose) {
        Differences differences = new Differences(loose);
        differences.compare(expected, actual == null ? Json.object() : actual, "");
        return differences.differences;
    }

    private void compare(JsonNode expected, JsonNode actual, String path) {
        if (isWildcard(expected)) {
            return;
        }
        if (expected.isObject() && expected.path("code").asString("").equals("4xx")) {
            int code = actual.path("code").asInt(0);
            if (code < 400 || code >= 500) {
                differences.add(path + ".code: want a 4xx, got " + code);
            }
            return;
        }
        if (path.endsWith(".message") && looseFields.contains("message") && expected.isString() && actual.isString()) {
            return;
        }
        if (expected.isObject() && actual.isObject()) {
            compareFields(expected, actual, path);
        } else if (expected.isArray() && actual.isArray()) {
            compareElements(expected, actual, path);
        } else if (!isEqual(expected, actual)) {
            differences.add(path + ": want " + truncate(expected) + ", got " + truncate(actual));
        }
    }

    private void compareFields(JsonNode expected, JsonNode actual, String path) {
        expected.properties().forEach(e -> {
            JsonNode other = actual.get(e.getKey());
            if (other != null) {
                compare(e.getValue(), other, path + "." + e.getKey());
            } else if (!isWildcard(e.getValue())) {
                differences.add(path + "." + e.getKey() + ": missing, want " + truncate(e.getValue()));
            }
        });
        actual.properties().forEach(e -> {
            if (!((ObjectNode) expected).has(e.getKey())) {
                differences.add(path + "." + e.getKey() + ": not expected, got " + truncate(e.getValue()));
            }
        });
    }

    private void compareElements(JsonNode expected, JsonNode actual, String path) {
        if (expected.size() != actual.size()) {
            differences.add(
                    path + ": want " + expected.size() + " elements, got " + actual.size() + ": " + truncate(actual));
        }
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            compare(expected.get(i), actual.get(i), path + "[" + i + "]");
        }
    }

    private static boolean isEqual(JsonNode expected, JsonNode actual) {
        if (expected.isNumber() && actual.isNumber()) {
            return expected.isIntegralNumber() && actual.isIntegralNumber()
                    ? expected.bigIntegerValue().equals(actual.bigIntegerValue())
                    : expected.doubleValue() == actual.doubleValue();
        }
        return expected.equals(actual);
    }

    private static boolean isWildcard(JsonNode expected) {
        return expected.isString() && expected.stringValue().equals("<any>");
    }

    private static String truncate(JsonNode value) {
        String text = Json.text(value);
        return text.length() < 240 ? text : text.substring(0, 240) + "…";
    }
}
