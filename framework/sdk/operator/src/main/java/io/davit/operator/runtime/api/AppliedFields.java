package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the part of an object that one field manager applied, according to {@code managedFields}.
 *
 * <p>If the API server stores values as sent, the result equals the applied configuration. If it changes them (defaults
 * in lists, quantities, webhooks), the result is still stable until one of these fields is modified.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-Side Apply</a>
 */
final class AppliedFields {

    private static final JsonNodeFactory NODE_FACTORY = JsonNodeFactory.instance;

    private final ObjectMapper mapper;

    AppliedFields(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** Returns the digest of the fields that the manager applied, or 0 if there are none. */
    long computeDigest(HasMetadata object, List<ManagedFieldsEntry> managedFields, String manager) {
        Map<String, Object> fields = fieldsOwnedBy(managedFields, manager);
        return fields == null ? 0 : Digest.compute(extract(mapper.valueToTree(object), fields));
    }

    static List<String> findOtherAppliers(List<ManagedFieldsEntry> entries, String manager) {
        return List.copyOf(entries.stream()
                .filter(AppliedFields::isApplyOfObject)
                .map(ManagedFieldsEntry::getManager)
                .filter(name -> name != null && !name.equals(manager))
                .toList());
    }

    private static boolean isApplyOfObject(ManagedFieldsEntry entry) {
        return "Apply".equals(entry.getOperation())
                && (entry.getSubresource() == null || entry.getSubresource().isEmpty())
                && entry.getFieldsV1() != null;
    }

    private static @Nullable Map<String, Object> fieldsOwnedBy(List<ManagedFieldsEntry> entries, String manager) {
        for (ManagedFieldsEntry entry : entries) {
            if (manager.equals(entry.getManager()) && isApplyOfObject(entry)) {
                return entry.getFieldsV1().getAdditionalProperties();
            }
        }
        return null;
    }

    /** Returns the value restricted to the given {@code FieldsV1} set. */
    @SuppressWarnings("unchecked")
    JsonNode extract(JsonNode value, Map<String, Object> fields) {
        if (fields.isEmpty() || (fields.size() == 1 && fields.containsKey(".") && !value.isContainerNode())) {
            return value;
        }
        if (value.isArray()) {
            return extractItems(value, fields);
        }
        ObjectNode object = NODE_FACTORY.objectNode();
        fields.forEach((path, childFields) -> {
            if (path.startsWith("f:")) {
                String name = path.substring(2);
                JsonNode field = value.get(name);
                if (field != null) {
                    object.set(name, extract(field, (Map<String, Object>) childFields));
                }
            }
        });
        return object;
    }

    /**
     * Returns the items selected by path elements such as {@code k:{"name":"web"}} and {@code v:"a"}, in list order.
     */
    @SuppressWarnings("unchecked")
    private JsonNode extractItems(JsonNode list, Map<String, Object> fields) {
        Map<JsonNode, Map<String, Object>> applied = new HashMap<>();
        Set<String> keys = new TreeSet<>();
        fields.forEach((path, childFields) -> {
            if (path.startsWith("k:") || path.startsWith("v:")) {
                JsonNode keyFields = parseJson(path.substring(2));
                applied.put(keyFields, (Map<String, Object>) childFields);
                if (path.startsWith("k:")) {
                    keyFields.fieldNames().forEachRemaining(keys::add);
                }
            }
        });
        ArrayNode items = NODE_FACTORY.arrayNode();
        for (JsonNode item : list) {
            Map<String, Object> childFields = applied.get(keys.isEmpty() ? item : listItemKey(item, keys));
            if (childFields != null) {
                items.add(extract(item, childFields));
            }
        }
        return items;
    }

    private static JsonNode listItemKey(JsonNode item, Set<String> names) {
        ObjectNode key = NODE_FACTORY.objectNode();
        for (String name : names) {
            if (item.has(name)) {
                key.set(name, item.get(name));
            }
        }
        return key;
    }

    private JsonNode parseJson(String text) {
        try {
            return mapper.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid list key or value in managedFields: " + text, e);
        }
    }
}
