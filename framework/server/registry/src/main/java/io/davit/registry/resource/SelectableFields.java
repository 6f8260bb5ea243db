package io.davit.registry.resource;

import io.davit.kinds.SelectableField;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** Extracts the fields that field selectors support. */
public record SelectableFields(List<SelectableField> all) implements Function<ObjectNode, Map<String, String>> {

    public SelectableFields {
        all = List.copyOf(all);
    }

    public boolean contains(String label) {
        return all.stream().anyMatch(field -> field.label().equals(label));
    }

    @Override
    public Map<String, String> apply(ObjectNode object) {
        Map<String, String> values = HashMap.newHashMap(all.size());
        all.forEach(field -> values.put(field.label(), field.extractValue(object)));
        return values;
    }
}
