package io.davit.admission.verdict;

import io.davit.model.json.Json;
import io.davit.policy.PolicyRequest;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An update that changes a workload's pod template. Applying a manifest again is one, because it reverts the fields
 * that policies have overwritten.
 */
public final class TemplateUpdate {

    private final Workload workload;
    private final JsonNode submitted;
    private final JsonNode stored;

    private TemplateUpdate(Workload workload, JsonNode submitted, JsonNode stored) {
        this.workload = workload;
        this.submitted = submitted;
        this.stored = stored;
    }

    /** Captures the template as the request has it now. Returns empty unless the request updates a workload. */
    public static Optional<TemplateUpdate> of(PolicyRequest request) {
        ObjectNode object = request.object(request.requestVersion());
        ObjectNode old = request.oldObject(request.requestVersion());
        return object == null || old == null
                ? Optional.empty()
                : Workload.of(request)
                        .map(each -> new TemplateUpdate(
                                each, object.at(each.templatePointer()), old.at(each.templatePointer())));
    }

    /**
     * Returns the workload with only those mutations that restore a stored value, if that leaves the template as it is
     * stored or if the template is immutable. Returns empty if all mutations apply.
     */
    public Optional<ObjectNode> keepOnlyRestorations(ObjectNode mutated) {
        if (restore(submitted, mutated.at(workload.templatePointer()), stored) instanceof ObjectNode template
                && (workload.hasImmutableTemplate() || Json.same(template, stored))) {
            ObjectNode result = mutated.deepCopy();
            result.withObject(workload.templatePointer()).removeAll().setAll(template);
            return Optional.of(result);
        }
        return Optional.empty();
    }

    /** Returns what was submitted, with only those mutations that restore a stored value. */
    static JsonNode restore(JsonNode submitted, JsonNode mutated, JsonNode stored) {
        if (Json.same(submitted, stored) || Json.same(mutated, stored)) {
            return stored;
        }
        if (submitted.isObject() && stored.isObject()) {
            ObjectNode result = Json.object();
            Stream.concat(submitted.propertyNames().stream(), stored.propertyNames().stream())
                    .distinct()
                    .forEach(name ->
                            result.set(name, restore(submitted.path(name), mutated.path(name), stored.path(name))));
            return result.removeIf(JsonNode::isMissingNode);
        }
        if (submitted.isArray() && stored.isArray() && submitted.size() == stored.size()) {
            ArrayNode result = Json.array();
            for (int i = 0; i < submitted.size(); i++) {
                result.add(restore(submitted.path(i), counterpart(submitted.path(i), i, mutated), stored.path(i)));
            }
            return result;
        }
        return submitted;
    }

    /** A mutation may have inserted elements, such as a sidecar. */
    static JsonNode counterpart(JsonNode element, int index, JsonNode list) {
        return list.valueStream()
                .filter(each -> each.has("name") && each.path("name").equals(element.path("name")))
                .findFirst()
                .orElse(list.path(index));
    }
}
