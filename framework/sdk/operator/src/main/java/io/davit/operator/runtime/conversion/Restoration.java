package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.VersionSchema;
import io.davit.operator.runtime.conversion.ListIndex.Match;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Puts the {@link PreservedValue}s of a version back into a resource that has just been converted to it.
 *
 * <p>The API server does not validate annotations. A value is therefore restored only if the other version cannot
 * represent it, so that no annotation overrides a field which that version has validated.
 */
final class Restoration {
    /** Bounds the work that a resource with many forged annotations can cause. */
    private static final int MAX_VERIFICATIONS = 64;

    private final ObjectNode converted;
    private final FieldType type;
    private final UnaryOperator<ObjectNode> roundTrip;
    private final IdentityHashMap<JsonNode, ListIndex> listIndexes = new IdentityHashMap<>();
    private ObjectNode restored;
    private int verifications;

    /**
     * @param location the path, with indexes in place of the selectors of existing elements
     * @param orphaned whether an object that enclosed the value has disappeared
     */
    private record Candidate(String annotation, PreservedValue preserved, List<JsonNode> location, boolean orphaned) {}

    /** @param unmatchedValues the values whose list elements cannot be identified anymore, by their former paths */
    record Result(ObjectNode resource, ObjectNode unmatchedValues) {}

    private Restoration(ObjectNode converted, FieldType type, UnaryOperator<ObjectNode> roundTrip) {
        this.converted = converted;
        this.type = type;
        this.roundTrip = roundTrip;
        this.restored = converted;
    }

    /** Returns the resource with the values. The annotation of a rejected value stays, as it may be the only copy. */
    static Result apply(ObjectNode converted, FieldType type, String version, UnaryOperator<ObjectNode> roundTrip) {
        return new Restoration(converted, type, roundTrip).run(PreservedValue.annotationPrefix(version));
    }

    private Result run(String prefix) {
        ObjectNode annotations = JsonTrees.annotations(converted);
        List<Candidate> candidates = new ArrayList<>();
        List<PreservedValue> unmatched = new ArrayList<>();
        for (String name : JsonTrees.fieldNames(annotations)) {
            if (name.startsWith(prefix)) {
                PreservedValue.parse(annotations.remove(name).asText())
                        .flatMap(value -> locate(name, value, unmatched::add))
                        .ifPresent(candidates::add);
            }
        }
        candidates.sort(Comparator.comparing(Candidate::preserved, PreservedValue.LIST_ORDER));
        restore(
                candidates.stream().filter(each -> !each.orphaned()).toList(),
                rejected -> annotations.put(
                        rejected.annotation(), rejected.preserved().serialize()));
        restore(candidates.stream().filter(Candidate::orphaned).toList(), removedWithItsParent -> {});
        JsonTrees.setAnnotations(restored, annotations);
        return new Result(restored, unmatchedValues(unmatched));
    }

    /** Leaves out what is written again anyway: the status, defaults, and the fields that the client could see. */
    private ObjectNode unmatchedValues(List<PreservedValue> unmatched) {
        Map<List<String>, Boolean> visibleFields = new HashMap<>();
        ObjectNode values = converted.objectNode();
        unmatched.stream()
                .filter(each -> !VersionSchema.isWithin(each.describePath(), "status") && each.differsFromDefault(type))
                .filter(each -> !visibleFields.computeIfAbsent(each.fieldSegments(), this::isVisibleInOtherVersion))
                .sorted(PreservedValue.LIST_ORDER)
                .forEach(each -> values.set(each.describePath(), each.value()));
        return values;
    }

    private boolean isVisibleInOtherVersion(List<String> field) {
        if (verifications++ >= MAX_VERIFICATIONS) {
            return false;
        }
        ObjectNode without = converted.deepCopy();
        new FieldPattern(field, type).extractFrom(without);
        return !looksUnchangedInOtherVersion(without);
    }

    private boolean looksUnchangedInOtherVersion(ObjectNode edited) {
        ObjectNode visible = JsonTrees.content(roundTrip.apply(edited));
        return JsonTrees.same(visible, JsonTrees.content(converted))
                || JsonTrees.same(visible, JsonTrees.content(roundTrip.apply(converted)));
    }

    /**
     * Returns nothing if a client has since changed the field, or its list element is not found.
     *
     * @param unmatched receives the value if that element may still exist
     */
    private Optional<Candidate> locate(
            String annotation, PreservedValue preserved, Consumer<PreservedValue> unmatched) {
        List<JsonNode> location = new ArrayList<>();
        JsonNode node = converted;
        FieldType field = type;
        int missingParents = 0;
        for (JsonNode step : preserved.path()) {
            missingParents += node.isMissingNode() ? 1 : 0;
            if (field != null && !field.accepts(containerFor(step))) {
                return Optional.empty();
            }
            if (node.isMissingNode()
                    ? step.isTextual() || step.has(ListIndex.KEY)
                    : node.isObject() && step.isTextual()) {
                location.add(step);
                node = node.path(step.asText());
            } else {
                Match match = node.isArray() ? indexOf(node, field).find(step) : new Match.Removed();
                if (match instanceof Match.Unknown) {
                    unmatched.accept(preserved);
                }
                if (!(match instanceof Match.Found(int index))) {
                    return Optional.empty();
                }
                location.add(JsonNodeFactory.instance.numberNode(index));
                node = node.get(index);
            }
            field = field == null ? null : field.child(step.asText());
        }
        return JsonTrees.same(node, preserved.replaces()) && (field == null || field.accepts(preserved.value()))
                ? Optional.of(new Candidate(annotation, preserved, location, missingParents > preserved.lostParents()))
                : Optional.empty();
    }

    private ListIndex indexOf(JsonNode list, @Nullable FieldType listType) {
        return listIndexes.computeIfAbsent(list, any -> new ListIndex(list, listType));
    }

    /** Tries all candidates at once, and then each half. */
    private void restore(List<Candidate> candidates, Consumer<Candidate> rejected) {
        if (candidates.isEmpty() || verifications++ >= MAX_VERIFICATIONS) {
            candidates.forEach(rejected);
            return;
        }
        ObjectNode attempt = restored.deepCopy();
        candidates.forEach(
                each -> write(attempt, each.location(), each.preserved().value().deepCopy()));
        if (looksUnchangedInOtherVersion(attempt)) {
            restored = attempt;
        } else if (candidates.size() == 1) {
            candidates.forEach(rejected);
        } else {
            restore(candidates.subList(0, candidates.size() / 2), rejected);
            restore(candidates.subList(candidates.size() / 2, candidates.size()), rejected);
        }
    }

    /** Returns the node with the value at the location, after creating what is missing on the way. */
    private static JsonNode write(JsonNode node, List<JsonNode> location, JsonNode value) {
        if (location.isEmpty() || (node.isMissingNode() && value.isMissingNode())) {
            return value;
        }
        JsonNode step = location.getFirst();
        List<JsonNode> rest = location.subList(1, location.size());
        JsonNode container = node.isMissingNode() ? containerFor(step) : node;
        if (container instanceof ObjectNode object && step.isTextual()) {
            JsonTrees.put(object, step.asText(), write(object.path(step.asText()), rest, value));
        } else if (container instanceof ArrayNode list && !step.isTextual()) {
            int index = step.isInt() ? step.asInt() : findOrAppend(list, step.get(ListIndex.KEY));
            if (list.has(index)) {
                list.set(index, write(list.get(index), rest, value));
            }
        }
        return container;
    }

    private static int findOrAppend(ArrayNode list, JsonNode key) {
        for (int i = list.size() - 1; i >= 0; i--) {
            JsonNode element = list.get(i);
            if (key.isObject()
                    && key.propertyStream().allMatch(field -> field.getValue().equals(element.get(field.getKey())))) {
                return i;
            }
        }
        return list.add(key.<JsonNode>deepCopy()).size() - 1;
    }

    private static JsonNode containerFor(JsonNode step) {
        return step.isTextual() ? JsonNodeFactory.instance.objectNode() : JsonNodeFactory.instance.arrayNode();
    }
}
