package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The path of a field in the notation of managed fields, whose elements are {@code f:<name>}, {@code k:<keys of a list
 * item>} and {@code v:<value in a set>}.
 */
record FieldPath(List<String> elements) {
    static final FieldPath ROOT = new FieldPath(List.of());

    FieldPath child(String element) {
        return new FieldPath(
                Stream.concat(elements.stream(), Stream.of(element)).toList());
    }

    boolean isListItem() {
        return !elements.getLast().startsWith("f:");
    }

    /** Returns a {@code FieldsV1} set with this one member. */
    ObjectNode toFieldSet() {
        ObjectNode set = JsonNodeFactory.instance.objectNode();
        ObjectNode node = set;
        for (String element : elements) {
            node = node.putObject(element);
        }
        return set;
    }

    /** Removes this field and all that it contains from a {@code FieldsV1} set. */
    void removeFrom(JsonNode set) {
        if (set instanceof ObjectNode parent && parent.get(elements.getFirst()) instanceof ObjectNode child) {
            boolean hadChildren = !child.isEmpty();
            if (elements.size() > 1) {
                new FieldPath(elements.subList(1, elements.size())).removeFrom(child);
            }
            // An empty node would count as a member.
            if (elements.size() == 1 || (hadChildren && child.isEmpty())) {
                parent.remove(elements.getFirst());
            }
        }
    }

    /** Returns a text such as {@code .spec.ports[{"port":80}].name}. It omits the values in sets, which may be secret. */
    @Override
    public String toString() {
        return elements.stream()
                .map(each -> switch (each.charAt(0)) {
                    case 'f' -> "." + each.substring(2);
                    case 'k' -> "[" + each.substring(2) + "]";
                    default -> "[]";
                })
                .collect(Collectors.joining());
    }
}
