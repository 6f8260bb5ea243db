package io.davit.admin.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An object listed from the cluster. */
record ClusterObject(AuditedResource resource, JsonNode json) {

    private static final Pattern SHELL_SAFE_PATTERN = Pattern.compile("[\\w.:@/=+-]+");

    String name() {
        return textAt("/metadata/name");
    }

    /** Returns the namespace, or an empty string for a cluster-scoped object. */
    String namespace() {
        return textAt("/metadata/namespace");
    }

    JsonNode at(String pointer) {
        return json.at(pointer);
    }

    /** Returns the string at a JSON pointer, or an empty string if it is missing. */
    String textAt(String pointer) {
        return json.at(pointer).asString("");
    }

    Stream<JsonNode> elementsAt(String pointer) {
        return json.at(pointer).valueStream();
    }

    Map<String, String> labels() {
        return toStringMap(at("/metadata/labels"));
    }

    Optional<JsonNode> findCondition(String type, String status) {
        return elementsAt("/status/conditions")
                .filter(it -> it.path("type").asString("").equals(type)
                        && it.path("status").asString("").equals(status))
                .findFirst();
    }

    /** Returns a display name such as {@code Deployment shop/web}. */
    String displayName() {
        return resource.kind() + " " + (namespace().isEmpty() ? "" : namespace() + "/") + name();
    }

    /** Returns a kubectl command for this object. The name is quoted, because role names may contain any character. */
    String kubectlCommand(String verb) {
        // Flux reverts what the default field managers of kubectl write.
        String manager = Set.of("annotate", "label", "patch").contains(verb) ? " --field-manager=davit-admin" : "";
        return "kubectl " + verb + " " + resource.qualifiedName() + "/" + shellQuote(name()) + namespaceFlag()
                + manager;
    }

    String namespaceFlag() {
        return namespace().isEmpty() ? "" : " -n " + shellQuote(namespace());
    }

    Finding createFinding(String message, String command) {
        return new Finding(this, message, command);
    }

    static String shellQuote(String word) {
        return SHELL_SAFE_PATTERN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    static Map<String, String> toStringMap(JsonNode map) {
        Map<String, String> strings = new TreeMap<>();
        map.properties()
                .forEach(each -> strings.put(each.getKey(), each.getValue().asString("")));
        return strings;
    }

    /** Returns whether a string array contains any of the values. */
    static boolean containsAny(JsonNode list, String... values) {
        return list.valueStream().anyMatch(each -> List.of(values).contains(each.asString("")));
    }
}
