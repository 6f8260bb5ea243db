package io.davit.operator.runtime.preview;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the fields in which two versions of an object differ. It shows only numbers, booleans and container images,
 * because any other string may have been copied from a Secret.
 */
final class ObjectDiff {

    private static final Set<String> SERVER_SET_FIELDS =
            Set.of("status", "metadata.managedFields", "metadata.resourceVersion", "metadata.generation");

    private ObjectDiff() {}

    static List<String> describeChangedFields(JsonNode before, JsonNode after) {
        List<String> fields = new ArrayList<>();
        collectChangedFields("", before, after, fields);
        return fields;
    }

    /** Returns whether a workload controller replaces its pods after this change. */
    static boolean restartsPods(JsonNode before, JsonNode after) {
        return after.path("apiVersion").asText().equals("apps/v1")
                && Set.of("Deployment", "StatefulSet", "DaemonSet")
                        .contains(after.path("kind").asText())
                && !after.at("/spec/updateStrategy/type").asText().equals("OnDelete")
                && !after.at("/spec/paused").asBoolean()
                && !before.at("/spec/template").equals(after.at("/spec/template"));
    }

    private static void collectChangedFields(String path, JsonNode before, JsonNode after, List<String> fields) {
        if (before.equals(after) || SERVER_SET_FIELDS.contains(path)) {
            return;
        }
        if (before.isMissingNode() || after.isMissingNode()) {
            fields.add(path + (after.isMissingNode() ? ": removed" : ": added"));
        } else if (before.isObject() && after.isObject()) {
            Set<String> names = new TreeSet<>();
            before.fieldNames().forEachRemaining(names::add);
            after.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> collectChangedFields(
                    path.isEmpty() ? name : path + "." + name, before.path(name), after.path(name), fields));
        } else if (before.isArray() && after.isArray()) {
            for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
                collectChangedFields(path + "[" + i + "]", before.path(i), after.path(i), fields);
            }
        } else {
            fields.add(path + ": "
                    + (isSafeToDisplay(path, before) && isSafeToDisplay(path, after)
                            ? before.asText() + " -> " + after.asText()
                            : "changed"));
        }
    }

    private static boolean isSafeToDisplay(String path, JsonNode value) {
        return value.isNumber() || value.isBoolean() || path.matches(".*[cC]ontainers\\[\\d+]\\.image");
    }
}
