package io.davit.registry.subresource;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import io.davit.registry.resource.ScalePaths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between an object and its {@code autoscaling/v1} Scale. */
final class ScaleConverter {

    private ScaleConverter() {}

    /**
     * @param strict whether a missing replica count is an error, as when reading a custom resource's scale
     */
    static ObjectNode toScale(ObjectNode object, ScalePaths paths, boolean strict) {
        ObjectNode scale = Json.object().put("kind", "Scale").put("apiVersion", "autoscaling/v1");
        ObjectNode metadata = scale.putObject("metadata");
        for (String field : List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp")) {
            JsonNode value = object.path("metadata").get(field);
            if (value != null) {
                metadata.set(field, value);
            }
        }
        JsonNode desired = valueAt(object, paths.specReplicas());
        if (strict && !desired.isNumber()) {
            throw ApiException.internal(
                    "the spec replicas field \"." + String.join(".", paths.specReplicas()) + "\" does not exist");
        }
        ObjectNode spec = scale.putObject("spec");
        if (desired.asInt(0) != 0) {
            spec.put("replicas", desired.asInt(0));
        }
        ObjectNode status = scale.putObject("status");
        status.put("replicas", valueAt(object, paths.statusReplicas()).asInt(0));
        String selector = paths.selector().isEmpty() ? "" : formatSelector(valueAt(object, paths.selector()));
        if (!selector.isEmpty()) {
            status.put("selector", selector);
        }
        return scale;
    }

    /** Sets the object's desired replica count. */
    static void setReplicas(ObjectNode object, ScalePaths paths, int replicas) {
        ObjectNode node = object;
        List<String> path = paths.specReplicas();
        for (String name : path.subList(0, path.size() - 1)) {
            node = node.get(name) instanceof ObjectNode existing ? existing : node.putObject(name);
        }
        node.put(path.getLast(), replicas);
    }

    static int specReplicas(ObjectNode scale) {
        return scale.path("spec").path("replicas").asInt(0);
    }

    /**
     * Formats a selector, which is a string in custom resources, a LabelSelector in workloads and a map in
     * ReplicationControllers.
     */
    private static String formatSelector(JsonNode selector) {
        if (selector.isString()) {
            return selector.stringValue();
        }
        if (selector.has("matchLabels") || selector.has("matchExpressions")) {
            return LabelSelector.of(selector).toString();
        }
        Map<String, String> labels = new HashMap<>();
        selector.properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asString("")));
        return LabelSelector.ofLabels(labels).toString();
    }

    static JsonNode valueAt(JsonNode object, List<String> path) {
        JsonNode node = object;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }

    static boolean hasUidMismatch(ObjectNode scale, ObjectNode object) {
        String uid = Meta.of(scale).uid();
        return !uid.isEmpty() && !uid.equals(Meta.of(object).uid());
    }
}
