package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Rewrites managed fields so that an operator appears to have applied what other field managers wrote. No value
 * changes. The operator's next apply then removes the fields that it omits, which a co-owner would otherwise keep
 * forever. {@code kubectl apply --server-side} migrates from client-side apply in the same way.
 *
 * @param subresource the subresource whose entries are transferred, or empty for the object itself
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#transferring-ownership">Transferring ownership</a>
 */
public record ManagedFieldsMigrator(ApiClient api, String operatorName, String subresource) {

    /** A record of a past restart, not desired state. Removing it would restart the pods again. */
    private static final List<String> RESTARTED_AT_PATH =
            List.of("f:spec", "f:template", "f:metadata", "f:annotations", "f:kubectl.kubernetes.io/restartedAt");

    /** Returns the new managed fields, of which the last entry is the merged one, or empty if no entry is selected. */
    Optional<ArrayNode> transferFieldOwnership(
            List<ManagedFieldsEntry> entries, Predicate<ManagedFieldsEntry> isFormerEntry) {
        List<ManagedFieldsEntry> candidates = entries.stream()
                .filter(entry -> subresource.equals(Objects.requireNonNullElse(entry.getSubresource(), "")))
                .filter(entry -> entry.getFieldsV1() != null)
                .filter(entry -> isOperatorEntry(entry)
                        || (!operatorName.equals(entry.getManager()) && isFormerEntry.test(entry)))
                .toList();
        // Field paths depend on the API version, and an Apply manager has only one entry.
        return candidates.stream()
                .max(Comparator.comparing(this::isOperatorEntry)
                        .thenComparing(entry -> Objects.requireNonNullElse(entry.getTime(), "")))
                .map(latest -> candidates.stream()
                        .filter(entry -> Objects.equals(entry.getApiVersion(), latest.getApiVersion()))
                        .toList())
                .filter(merged -> !merged.stream().allMatch(this::isOperatorEntry))
                .map(merged -> rewriteEntries(entries, merged));
    }

    /** Moves fields from the merged entry of a transfer to an Update entry of another manager. */
    static ArrayNode withhold(ArrayNode transferred, List<FieldPath> fields, String manager) {
        if (!fields.isEmpty()) {
            ObjectNode merged = (ObjectNode) transferred.required(transferred.size() - 1);
            ObjectNode entry = merged.deepCopy().put("manager", manager).put("operation", "Update");
            ObjectNode withheld = entry.putObject("fieldsV1");
            for (FieldPath field : fields) {
                removeField(merged.withObjectProperty("fieldsV1"), field.elements());
                mergeFieldSets(withheld, field.toFieldSet());
            }
            transferred.add(entry);
        }
        return transferred;
    }

    private boolean isOperatorEntry(ManagedFieldsEntry entry) {
        return operatorName.equals(entry.getManager()) && "Apply".equals(entry.getOperation());
    }

    private ArrayNode rewriteEntries(List<ManagedFieldsEntry> entries, List<ManagedFieldsEntry> merged) {
        ArrayNode result = JsonNodeFactory.instance.arrayNode();
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        for (ManagedFieldsEntry entry : entries) {
            ObjectNode tree = (ObjectNode) api.valueTree(entry);
            if (!merged.contains(entry)) {
                result.add(tree);
                continue;
            }
            ObjectNode owned = (ObjectNode) tree.required("fieldsV1");
            if (!isOperatorEntry(entry) && removeField(owned, RESTARTED_AT_PATH)) {
                ObjectNode remaining = tree.putObject("fieldsV1");
                for (String name : RESTARTED_AT_PATH) {
                    remaining = remaining.putObject(name);
                }
                result.add(tree);
            }
            mergeFieldSets(fields, owned);
        }
        ObjectNode operatorEntry = (ObjectNode) api.valueTree(merged.getFirst());
        operatorEntry.put("manager", operatorName).put("operation", "Apply").set("fieldsV1", fields);
        return result.add(operatorEntry);
    }

    /** Removes a path from a {@code FieldsV1} set, and returns whether it was a member. */
    private static boolean removeField(ObjectNode set, List<String> path) {
        if (!(set.get(path.getFirst()) instanceof ObjectNode child)
                || (path.size() > 1 && !removeField(child, path.subList(1, path.size())))) {
            return false;
        }
        if (child.isEmpty()) {
            set.remove(path.getFirst());
        }
        return true;
    }

    /** Forms the union of two {@code FieldsV1} sets, in which a member is either empty or has the child {@code "."}. */
    public static void mergeFieldSets(ObjectNode set, JsonNode other) {
        other.properties().forEach(field -> {
            if (set.get(field.getKey()) instanceof ObjectNode existing) {
                if (existing.isEmpty() != field.getValue().isEmpty()) {
                    existing.putObject(".");
                }
                mergeFieldSets(existing, field.getValue());
            } else {
                set.set(field.getKey(), field.getValue());
            }
        });
    }
}
