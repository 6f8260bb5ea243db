package io.davit.schema;

import io.davit.model.error.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prunes unknown fields from a custom resource, in place.
 *
 * <p>Where unknown fields are preserved, known fields are still pruned recursively. The object's apiVersion, kind and
 * metadata are not touched. Those of embedded resources are kept, with unknown metadata fields removed.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning">Field
 *     pruning</a>
 */
public final class Pruner {

    private static final Set<String> META_FIELDS = Set.of("apiVersion", "kind", "metadata");

    private final Set<String> prunedPaths = new TreeSet<>();

    private Pruner() {}

    /**
     * Prunes an object and returns the sorted paths of the removed fields, such as {@code spec.list[0].x}. An embedded
     * resource whose apiVersion, kind or metadata has the wrong type causes an {@link ApiException} with code 400.
     */
    public static List<String> prune(ObjectNode object, Schema schema) {
        EmbeddedResources embedded = new EmbeddedResources();
        embedded.coerce(object, schema);
        Pruner pruner = new Pruner();
        pruner.prunedPaths.addAll(embedded.droppedPaths());
        pruner.pruneMap(object, schema, "", true, false);
        return new ArrayList<>(pruner.prunedPaths);
    }

    /** Prunes a value that is not a resource, such as a default. */
    static List<String> pruneValue(JsonNode value, Schema schema) {
        Pruner pruner = new Pruner();
        pruner.pruneNode(value, schema, "", false);
        return new ArrayList<>(pruner.prunedPaths);
    }

    /**
     * @param preserveUnknown whether an enclosing list preserves unknown fields, which applies to its elements but not to their
     *     nested values
     */
    private void pruneNode(JsonNode value, @Nullable Schema schema, String path, boolean preserveUnknown) {
        boolean preservesUnknown = preserveUnknown || (schema != null && schema.preservesUnknownFields());
        if (value instanceof ObjectNode map) {
            pruneMap(map, schema, path, schema != null && schema.embeddedResource(), preservesUnknown);
        } else if (value instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                pruneNode(list.get(i), schema == null ? null : schema.items(), path + "[" + i + "]", preservesUnknown);
            }
        }
    }

    private void pruneMap(
            ObjectNode map, @Nullable Schema schema, String path, boolean embedded, boolean preserveUnknown) {
        List<String> removed = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            String name = member.getKey();
            String fieldPath = path.isEmpty() ? name : path + "." + name;
            if (embedded && META_FIELDS.contains(name)) {
                continue;
            }
            Schema property = schema == null ? null : schema.property(name);
            if (property != null) {
                pruneNode(member.getValue(), property, fieldPath, false);
            } else if (schema != null
                    && (schema.additionalProperties() != null || schema.additionalPropertiesAllowed() != null)) {
                pruneNode(member.getValue(), schema.additionalProperties(), fieldPath, false);
            } else if (!preserveUnknown && (schema == null || !schema.preservesUnknownFields())) {
                removed.add(name);
                prunedPaths.add(fieldPath);
            }
        }
        removed.forEach(map::remove);
    }
}
