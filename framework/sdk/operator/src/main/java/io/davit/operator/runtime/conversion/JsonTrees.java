package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Operations on the JSON of a resource. A missing node stands for an absent value. */
final class JsonTrees {
    /** The fields of every resource that are not part of its content. */
    static final Set<String> ENVELOPE_FIELDS = Set.of("apiVersion", "kind", "metadata");

    private JsonTrees() {}

    /** Returns a shallow copy with only the spec, the status and any other content. */
    static ObjectNode content(ObjectNode resource) {
        ObjectNode copy = resource.objectNode().setAll(resource);
        return copy.remove(ENVELOPE_FIELDS);
    }

    /** Compares numbers by value, because the API server writes {@code 1.0} as {@code 1}. */
    static boolean same(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> a.isNumber() && b.isNumber()
                        ? a.decimalValue().compareTo(b.decimalValue())
                        : a.equals(b) ? 0 : 1,
                other);
    }

    static Set<String> fieldNames(JsonNode... objects) {
        Set<String> names = new LinkedHashSet<>();
        Stream.of(objects).forEach(object -> object.fieldNames().forEachRemaining(names::add));
        return names;
    }

    static void put(ObjectNode object, String name, JsonNode value) {
        if (value.isMissingNode()) {
            object.remove(name);
        } else {
            object.set(name, value);
        }
    }

    /** Sets or removes a field, and creates the objects above it. Does nothing if another value is in the way. */
    static void put(JsonNode root, JsonPointer path, JsonNode value) {
        if (!value.isMissingNode() && root.at(path.head()).isMissingNode()) {
            put(root, path.head(), JsonNodeFactory.instance.objectNode());
        }
        if (root.at(path.head()) instanceof ObjectNode parent) {
            put(parent, path.last().getMatchingProperty(), value);
        }
    }

    /** Replaces the annotations, and omits the field if there are none. */
    static void setAnnotations(ObjectNode resource, ObjectNode annotations) {
        put(
                resource.withObjectProperty("metadata"),
                "annotations",
                annotations.isEmpty() ? MissingNode.getInstance() : annotations);
    }

    /** Returns a copy of the annotations. */
    static ObjectNode annotations(ObjectNode resource) {
        return resource.path("metadata").get("annotations") instanceof ObjectNode existing
                ? existing.deepCopy()
                : resource.objectNode();
    }

    /** Returns a path for messages, such as {@code spec.size}. */
    static String describe(JsonPointer path) {
        return path.toString().substring(1).replace('/', '.');
    }
}
