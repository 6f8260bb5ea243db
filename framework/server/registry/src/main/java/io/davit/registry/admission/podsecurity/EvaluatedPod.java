package io.davit.registry.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The metadata and spec of a pod or a pod template.
 *
 * @param spec a v1 PodSpec
 */
public record EvaluatedPod(JsonNode metadata, JsonNode spec) {

    /** Wraps a pod or a pod template. */
    public static EvaluatedPod of(JsonNode object) {
        return new EvaluatedPod(object.path("metadata"), object.path("spec"));
    }

    /** Returns the containers of all types, in reporting order. */
    List<JsonNode> containers() {
        List<JsonNode> all = new ArrayList<>();
        for (String field : List.of("initContainers", "containers", "ephemeralContainers")) {
            spec.path(field).forEach(all::add);
        }
        return all;
    }

    /** Returns the names of the matching containers. */
    List<String> containerNamesMatching(Predicate<JsonNode> filter) {
        return containers().stream().filter(filter).map(EvaluatedPod::nameOf).toList();
    }

    /** Returns the names of the containers whose security context matches. A missing context is treated as empty. */
    List<String> containerNamesBySecurityContext(Predicate<JsonNode> securityContext) {
        return containerNamesMatching(container -> securityContext.test(securityContext(container)));
    }

    JsonNode securityContext() {
        return spec.path("securityContext");
    }

    /** Returns the values of a field in the pod's and the containers' security contexts, where it is set. */
    List<JsonNode> securityContextValues(String field) {
        return Stream.concat(Stream.of(securityContext()), containers().stream().map(EvaluatedPod::securityContext))
                .map(context -> context.path(field))
                .filter(EvaluatedPod::isSet)
                .toList();
    }

    /** Returns the sorted annotation keys that have a prefix. */
    SortedSet<String> annotationKeysWithPrefix(String prefix) {
        SortedSet<String> names = new TreeSet<>(metadata.path("annotations").propertyNames());
        names.removeIf(name -> !name.startsWith(prefix));
        return names;
    }

    String annotation(String name) {
        return metadata.path("annotations").path(name).asString("");
    }

    boolean isWindowsPod() {
        return spec.path("os").path("name").asString("").equals("windows");
    }

    /** Returns whether the pod runs in a user namespace. */
    boolean usesUserNamespace() {
        JsonNode hostUsers = spec.path("hostUsers");
        return hostUsers.isBoolean() && !hostUsers.booleanValue();
    }

    static JsonNode securityContext(JsonNode container) {
        return container.path("securityContext");
    }

    static String nameOf(JsonNode item) {
        return item.path("name").asString("");
    }

    static boolean isTrue(JsonNode node) {
        return node.isBoolean() && node.booleanValue();
    }

    static boolean isSet(JsonNode node) {
        return !node.isMissingNode() && !node.isNull();
    }
}
