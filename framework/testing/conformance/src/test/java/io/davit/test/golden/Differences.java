package io.davit.test.golden;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares a recorded answer with the present one and tells where they differ, in lines for people. */
final class Differences {

    private final List<String> differences = new ArrayList<>();
    private final Set<String> loose;

    private Differences(Set<String> loose) {
        this.loose = loose;
    }

    /** What differs; empty when nothing does. Texts at a path ending in {@code .message} are not compared when that is loose. */
    static List<String> between(JsonNode want, @Nullable JsonNode actual, Set<String> loose) {
        Differences differences = new Differences(loose);
        differences.compare(want, actual == null ? Json.object() : actual, "");
        return differences.differences;
    }

    private void compare(JsonNode want, JsonNode actual, String at) {
        if (isWildcard(want)) {
            return;
        }
        if (want.isObject() && want.path("code").asString("").equals("4xx")) {
            int code = actual.path("code").asInt(0);
            if (code < 400 || code >= 500) {
                differences.add(at + ".code: want a 4xx, got " + code);
            }
            return;
        }
        if (at.endsWith(".message") && loose.contains("message") && want.isString() && actual.isString()) {
            return;
        }
        if (want.isObject() && actual.isObject()) {
            compareFields(want, actual, at);
        } else if (want.isArray() && actual.isArray()) {
            compareElements(want, actual, at);
        } else if (!isEqual(want, actual)) {
            differences.add(at + ": want " + truncate(want) + ", got " + truncate(actual));
        }
    }

    private void compareFields(JsonNode want, JsonNode actual, String at) {
        want.properties().forEach(e -> {
            JsonNode other = actual.get(e.getKey());
            if (other != null) {
                compare(e.getValue(), other, at + "." + e.getKey());
            } else if (!isWildcard(e.getValue())) {
                differences.add(at + "." + e.getKey() + ": missing, want " + truncate(e.getValue()));
            }
        });
        actual.properties().forEach(e -> {
            if (!((ObjectNode) want).has(e.getKey())) {
                differences.add(at + "." + e.getKey() + ": not expected, got " + truncate(e.getValue()));
            }
        });
    }

    private void compareElements(JsonNode want, JsonNode actual, String at) {
        if (want.size() != actual.size()) {
            differences.add(at + ": want " + want.size() + " elements, got " + actual.size() + ": " + truncate(actual));
        }
        for (int i = 0; i < Math.min(want.size(), actual.size()); i++) {
            compare(want.get(i), actual.get(i), at + "[" + i + "]");
        }
    }

    private static boolean isEqual(JsonNode want, JsonNode actual) {
        if (want.isNumber() && actual.isNumber()) {
            return want.isIntegralNumber() && actual.isIntegralNumber()
                    ? want.bigIntegerValue().equals(actual.bigIntegerValue())
                    : want.doubleValue() == actual.doubleValue();
        }
        return want.equals(actual);
    }

    private static boolean isWildcard(JsonNode want) {
        return want.isString() && want.stringValue().equals("<any>");
    }

    private static String truncate(JsonNode value) {
        String text = Json.text(value);
        return text.length() < 240 ? text : text.substring(0, 240) + "…";
    }
}
