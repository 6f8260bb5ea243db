package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts the object that a server-side apply yields, which the API server does not reveal if it rejects it. The
 * managed fields say which lists are merged, and by which keys. The prediction serves only for dry runs.
 *
 * <p>A foreign field is one that the manifest lacks and that the apply keeps: another client has set it, or the API
 * server has defaulted it. Those of the metadata and the status are not listed. All methods are pure.
 */
public final class MergedObject {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Set<String> UNLISTED_FIELDS = Set.of("f:metadata", "f:status");

    /** The only key of a built-in list that has a default. */
    private static final Map<String, String> KEY_DEFAULTS = Map.of("protocol", "TCP");

    /** The managed fields below one field. */
    private record Owners(JsonNode ours, JsonNode others) {
        Owners child(String element) {
            return new Owners(ours.path(element), others.path(element));
        }

        List<String> elements() {
            return Stream.concat(ours.propertyStream(), others.propertyStream())
                    .map(Map.Entry::getKey)
                    .filter(element -> !element.equals("."))
                    .toList();
        }

        /** Returns whether the apply removes the field if the manifest lacks it. */
        boolean isReleased(FieldPath path) {
            boolean shared = others.isObject() && (!path.isListItem() || others.isEmpty() || others.has("."));
            return ours.isObject() && !shared;
        }
    }

    /** A field or a list item. Either value may be missing. */
    private record Child(String element, JsonNode live, JsonNode desired) {}

    private final ObjectNode live;
    private final ObjectNode manifest;
    private final String manager;
    private final ArrayNode entries = MAPPER.createArrayNode();
    private final Owners owners;
    private final List<FieldPath> foreignFields = new ArrayList<>();
    private final Map<FieldPath, List<FieldPath>> partsByField = new HashMap<>();

    /** @param live has its managed fields */
    MergedObject(ObjectNode live, ObjectNode manifest, String manager) {
        this.live = live;
        this.manifest = manifest;
        this.manager = manager;
        ObjectNode ours = MAPPER.createObjectNode();
        ObjectNode others = MAPPER.createObjectNode();
        for (JsonNode stored : live.at("/metadata/managedFields")) {
            ObjectNode entry = stored.deepCopy();
            entries.add(entry.set("fieldsV1", normalize(stored.path("fieldsV1"))));
            ManagedFieldsMigrator.mergeFieldSets(
                    isOurs(entry) ? ours : others, entry.path("fieldsV1").deepCopy());
        }
        this.owners = new Owners(ours, others);
        findForeignFields(FieldPath.ROOT, new Child("", live, manifest), owners, foreignFields);
    }

    /** Returns the predicted object, without managed fields and without the defaults of the fields that are released. */
    public static ObjectNode predict(ObjectNode live, ObjectNode manifest, String manager) {
        MergedObject merged = new MergedObject(live, manifest, manager);
        return merged.without(
                merged.foreignFields.stream().filter(merged::isInAtomicValue).collect(Collectors.toSet()));
    }

    /** An apply replaces a value as a whole, such as a {@code nodeSelector}, if nobody owns a part of it. */
    private boolean isInAtomicValue(FieldPath field) {
        Owners parent = owners;
        for (String element : field.elements().subList(0, field.elements().size() - 1)) {
            parent = parent.child(element);
        }
        return parent.ours().isObject()
                && parent.ours().isEmpty()
                && parent.elements().isEmpty();
    }

    /** Returns the outermost foreign fields. */
    List<FieldPath> foreignFields() {
        return foreignFields;
    }

    /** Returns the fields that can be removed instead of all of a foreign one. A list item keeps its scalar values. */
    List<FieldPath> partsOf(FieldPath field) {
        return partsByField.getOrDefault(field, List.of());
    }

    /** Returns the predicted object without these foreign fields, and without managed fields. */
    ObjectNode without(Set<FieldPath> removed) {
        ObjectNode merged = merge(FieldPath.ROOT, new Child("", live, manifest), owners, removed)
                .deepCopy();
        merged.withObjectProperty("metadata").remove("managedFields");
        return merged;
    }

    /** Returns managed fields in which only the manager has applied these fields, so that its next apply removes them. */
    ArrayNode managedFieldsWith(Collection<FieldPath> fields) {
        ArrayNode result = entries.deepCopy();
        result.forEach(entry -> fields.forEach(field -> field.removeFrom(entry.path("fieldsV1"))));
        JsonNode ours = result.valueStream()
                .filter(this::isOurs)
                .findFirst()
                .orElseGet(() -> result.addObject()
                        .put("manager", manager)
                        .put("operation", "Apply")
                        .put("apiVersion", manifest.path("apiVersion").asText())
                        .put("fieldsType", "FieldsV1"));
        fields.forEach(
                field -> ManagedFieldsMigrator.mergeFieldSets(ours.withObjectProperty("fieldsV1"), field.toFieldSet()));
        return result.removeIf(entry -> entry.path("fieldsV1").isEmpty());
    }

    private boolean isOurs(JsonNode entry) {
        return entry.path("manager").asText().equals(manager)
                && entry.path("operation").asText().equals("Apply")
                && entry.path("subresource").asText().isEmpty();
    }

    private void findForeignFields(FieldPath path, Child parent, Owners owners, List<FieldPath> found) {
        boolean keepsScalars = parent.desired().isMissingNode() && path.isListItem();
        for (Child child : childrenOf(parent, owners)) {
            FieldPath field = path.child(child.element());
            Owners childOwners = owners.child(child.element());
            if (path.equals(FieldPath.ROOT) && UNLISTED_FIELDS.contains(child.element())) {
                continue;
            }
            if (!child.desired().isMissingNode()) {
                findForeignFields(field, child, childOwners, found);
            } else if (!childOwners.isReleased(field)
                    && (!keepsScalars || child.live().isContainerNode())) {
                found.add(field);
                // Without managed fields below it, the value may be atomic.
                if (!childOwners.elements().isEmpty()) {
                    List<FieldPath> parts = new ArrayList<>();
                    findForeignFields(field, child, childOwners, parts);
                    partsByField.put(field, parts);
                }
            }
        }
    }

    private static JsonNode merge(FieldPath path, Child parent, Owners owners, Set<FieldPath> removed) {
        List<Child> children = childrenOf(parent, owners);
        if (children.isEmpty()) {
            return parent.desired().isMissingNode() ? parent.live() : parent.desired();
        }
        JsonNode merged = parent.live().isArray() ? MAPPER.createArrayNode() : MAPPER.createObjectNode();
        for (Child child : children) {
            FieldPath field = path.child(child.element());
            Owners childOwners = owners.child(child.element());
            if (!child.desired().isMissingNode() || !(removed.contains(field) || childOwners.isReleased(field))) {
                JsonNode value = merge(field, child, childOwners, removed);
                if (merged instanceof ObjectNode object) {
                    object.set(child.element().substring(2), value);
                } else {
                    ((ArrayNode) merged).add(value);
                }
            }
        }
        return merged;
    }

    /** Returns an empty list for a value that an apply replaces as a whole. */
    private static List<Child> childrenOf(Child parent, Owners owners) {
        JsonNode live = parent.live();
        JsonNode desired = parent.desired();
        if (!desired.isMissingNode() && desired.getNodeType() != live.getNodeType()) {
            return List.of();
        }
        if (live.isObject()) {
            Set<String> names = new LinkedHashSet<>();
            live.fieldNames().forEachRemaining(names::add);
            desired.fieldNames().forEachRemaining(names::add);
            return names.stream()
                    .map(name -> new Child("f:" + name, live.path(name), desired.path(name)))
                    .toList();
        }
        return live.isArray() && !owners.elements().isEmpty() ? itemsOf(live, desired, owners) : List.of();
    }

    private static List<Child> itemsOf(JsonNode live, JsonNode desired, Owners owners) {
        Set<String> keys = new TreeSet<>();
        owners.elements().stream()
                .filter(element -> element.startsWith("k:"))
                .forEach(element -> parse(element).fieldNames().forEachRemaining(keys::add));
        List<JsonNode> unmatched = new ArrayList<>(live.valueStream().toList());
        List<Child> items = new ArrayList<>();
        for (JsonNode item : desired) {
            JsonNode match = unmatched.stream()
                    .filter(each -> isSameItem(each, item, keys))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
            String element = elementOf(match.isMissingNode() ? item : match, keys);
            unmatched.removeIf(each -> elementOf(each, keys).equals(element));
            items.add(new Child(element, match, item));
        }
        unmatched.forEach(item -> items.add(new Child(elementOf(item, keys), item, MissingNode.getInstance())));
        return items;
    }

    /** A key that the manifest omits has a default. If that is unknown, any value may be it. */
    private static boolean isSameItem(JsonNode live, JsonNode desired, Set<String> keys) {
        return keys.isEmpty()
                ? live.toString().equals(desired.toString())
                : keys.stream().allMatch(key -> {
                    String value = live.path(key).asText();
                    return value.equals(desired.path(key).asText(KEY_DEFAULTS.getOrDefault(key, value)));
                });
    }

    private static String elementOf(JsonNode item, Set<String> keys) {
        ObjectNode values = MAPPER.createObjectNode();
        keys.stream().filter(item::has).forEach(key -> values.set(key, item.get(key)));
        return keys.isEmpty() ? "v:" + item : "k:" + values;
    }

    /** Writes the JSON in path elements as {@link #elementOf} does. Go escapes other characters than Jackson. */
    private static ObjectNode normalize(JsonNode set) {
        ObjectNode normalized = MAPPER.createObjectNode();
        set.forEachEntry((element, children) -> normalized.set(
                element.startsWith("k:") || element.startsWith("v:")
                        ? element.substring(0, 2) + parse(element)
                        : element,
                normalize(children)));
        return normalized;
    }

    private static JsonNode parse(String element) {
        try {
            return MAPPER.readTree(element.substring(2));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid list key or value in managedFields", e);
        }
    }
}
