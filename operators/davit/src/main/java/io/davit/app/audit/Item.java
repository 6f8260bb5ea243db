package io.davit.app.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An object of the cluster. */
record Item(Resource resource, JsonNode json) {

    private static final Pattern SHELL_WORD = Pattern.compile("[\\w.:@/=+-]+");

    String name() {
        return text("/metadata/name");
    }

    /** Empty for objects in no namespace. */
    String namespace() {
        return text("/metadata/namespace");
    }

    JsonNode at(String pointer) {
        return json.at(pointer);
    }

    /** Empty where the field is missing. */
    String text(String pointer) {
        return json.at(pointer).asString("");
    }

    Stream<JsonNode> each(String pointer) {
        return json.at(pointer).valueStream();
    }

    Map<String, String> labels() {
        return strings(at("/metadata/labels"));
    }

    Optional<JsonNode> condition(String type, String status) {
        return each("/status/conditions")
                .filter(it -> it.path("type").asString("").equals(type)
                        && it.path("status").asString("").equals(status))
                .findFirst();
    }

    /** Such as {@code Deployment shop/web}. */
    String title() {
        return resource.kind() + " " + (namespace().isEmpty() ? "" : namespace() + "/") + name();
    }

    /** A kubectl command for this object. Names are quoted: those of roles may hold any character. */
    String kubectl(String verb) {
        return "kubectl " + verb + " " + resource.qualified() + "/" + quoted(name()) + namespaceFlag();
    }

    String namespaceFlag() {
        return namespace().isEmpty() ? "" : " -n " + quoted(namespace());
    }

    Finding finding(String message, String command) {
        return new Finding(this, message, command);
    }

    static String quoted(String word) {
        return SHELL_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    static Map<String, String> strings(JsonNode map) {
        Map<String, String> strings = new TreeMap<>();
        map.properties()
                .forEach(each -> strings.put(each.getKey(), each.getValue().asString("")));
        return strings;
    }

    /** Whether a list of strings has one of the values. */
    static boolean has(JsonNode list, String... values) {
        return list.valueStream().anyMatch(each -> List.of(values).contains(each.asString("")));
    }
}
