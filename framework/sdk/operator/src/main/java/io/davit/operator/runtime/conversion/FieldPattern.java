package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A path such as {@code spec.ports[*].name}, which may match several fields of a resource. */
record FieldPattern(List<String> segments, FieldType type) {

    /** @throws IllegalArgumentException if the class has no such field */
    static FieldPattern parse(String path, FieldType resource) {
        List<String> segments =
                List.of(path.replace(FieldType.EACH, "." + FieldType.EACH).split("\\.", -1));
        if (JsonTrees.ENVELOPE_FIELDS.contains(segments.getFirst())
                || segments.getLast().equals(FieldType.EACH)) {
            throw new IllegalArgumentException(
                    "'%s' must end with the name of a field outside the metadata".formatted(path));
        }
        FieldType type = resource;
        for (String segment : segments) {
            FieldType child = type.children().get(segment);
            if (child == null) {
                throw new IllegalArgumentException("%s has no field %s; in place of '%s', it has %s"
                        .formatted(
                                resource.javaType().getRawClass().getSimpleName(),
                                path,
                                segment,
                                new TreeSet<>(type.children().keySet())));
            }
            type = child;
        }
        return new FieldPattern(segments, type);
    }

    /** Returns the location of the field for the index or key of each {@code [*]}. */
    JsonPointer resolve(List<String> indexes) {
        Iterator<String> remaining = indexes.iterator();
        JsonPointer pointer = JsonPointer.empty();
        for (String segment : segments) {
            pointer = pointer.appendProperty(segment.equals(FieldType.EACH) ? remaining.next() : segment);
        }
        return pointer;
    }

    /** Removes the matching fields and the nested objects that held nothing else. Returns the values by their indexes. */
    Map<List<String>, JsonNode> extractFrom(ObjectNode resource) {
        Map<List<String>, JsonNode> values = new LinkedHashMap<>();
        extract(resource, 0, List.of(), values);
        return values;
    }

    private void extract(JsonNode node, int depth, List<String> indexes, Map<List<String>, JsonNode> values) {
        String segment = segments.get(depth);
        if (segment.equals(FieldType.EACH) && depth < segments.size() - 1) {
            BiConsumer<String, JsonNode> descend = (index, element) -> extract(
                    element,
                    depth + 1,
                    Stream.concat(indexes.stream(), Stream.of(index)).toList(),
                    values);
            node.forEachEntry(descend);
            for (int i = 0; node.isArray() && i < node.size(); i++) {
                descend.accept(Integer.toString(i), node.get(i));
            }
        } else if (node instanceof ObjectNode object && object.has(segment)) {
            if (depth == segments.size() - 1) {
                values.put(indexes, object.remove(segment));
            } else if (!object.get(segment).isEmpty()) {
                extract(object.get(segment), depth + 1, indexes, values);
                if (depth > 0 && object.get(segment).isEmpty()) {
                    object.remove(segment);
                }
            }
        }
    }
}
