package io.davit.operator.runtime.reconcile.external;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Events;
import io.davit.operator.Selection;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores what the cleanup methods need and users may remove first: Secrets, ConfigMaps, and the last spec that passed
 * the checks. Unlike finalizers on those objects, copies need no permission and block no deletion.
 */
public record CleanupCopies(ExternalPlan plan, ApiClient api, Events events, StateStore stateStore) {
    /** Not a valid method name, so it cannot collide with one. */
    private static final String SPEC_KEY = ".spec";

    /** Updates the copies from the results of the methods that have run. */
    public void save(StepScope scope) {
        HasMetadata resource = scope.resource();
        Map<String, JsonNode> copies = new LinkedHashMap<>();
        if (plan.storesLastValidSpec()) {
            copies.put(SPEC_KEY, contentToSave(stateStore.withoutStamps(resource)));
        }
        plan.cleanupCredentialSteps().forEach(step -> {
            if (scope.findObjectsOf(step).orElse(null) instanceof StepResult.Objects result
                    && mayReplaceCopies(step, result, scope.resultOf(step.name()) instanceof StepResult.Absent)) {
                ArrayNode list = JsonNodeFactory.instance.arrayNode();
                result.objects().forEach(object -> list.add(contentToSave(object)));
                copies.put(step.name(), list);
            }
        });
        if (!copies.isEmpty() && stateStore.isKnown()) {
            stateStore.update(state -> copies.forEach((name, copy) -> {
                if (!state.trySaveCleanupInput(name, copy)) {
                    events.warning(
                            resource, "CopyTooLarge", "'%s' is too large to be stored for the cleanup".formatted(name));
                }
            }));
        }
    }

    /**
     * A guess may name other objects than those with which the work was done.
     *
     * @param incomplete whether a referenced object is missing, whose copy must stay
     */
    private boolean mayReplaceCopies(Step step, StepResult.Objects result, boolean incomplete) {
        return ((result.permit().allows(Permit.DELETE) && !incomplete)
                        || keysOf(result.objects()).containsAll(keysOf(withSavedCopies(step, List.of()))))
                && !selectorMatchesFewerObjects(step, result.objects());
    }

    /** A selection does not report that an object is missing. It only yields fewer of them. */
    private boolean selectorMatchesFewerObjects(Step step, List<?> objects) {
        return step.method().getReturnType() == Selection.class
                && objects.size()
                        < stateStore
                                .currentState()
                                .savedCleanupInput(step.name())
                                .size()
                && keysOf(withSavedCopies(step, List.of())).containsAll(keysOf(objects));
    }

    /** Returns the method's live objects, followed by the copies of those that were deleted. */
    public List<?> withSavedCopies(Step step, List<?> live) {
        Set<Key> existing = keysOf(live);
        Stream<HasMetadata> deleted = stateStore
                .currentState()
                .savedCleanupInput(step.name())
                .valueStream()
                .map(copy -> (HasMetadata) api.value(copy, step.resultShape().type()))
                .filter(copy -> !existing.contains(Key.of(copy)));
        return Stream.concat(live.stream(), deleted).toList();
    }

    /** Returns the resource with the spec, labels and annotations that last passed the checks. */
    public Optional<HasMetadata> withLastValidSpec(HasMetadata resource) {
        ObjectNode copy = findLastValidSpec(resource).orElse(null);
        if (copy == null) {
            return Optional.empty();
        }
        ObjectNode current = api.tree(resource).retain("metadata", "status");
        current.withObjectProperty("metadata")
                .remove(List.of("labels", "annotations"))
                .setAll(copy.withObjectProperty("metadata"));
        return Optional.of(api.value(copy.setAll(current), resource.getClass()));
    }

    /** Stores the copy of a rejected resource in the reconciled version, because a later release may lack the conversion. */
    public void migrateLastValidSpec(HasMetadata rejected) {
        findLastValidSpec(rejected)
                .filter(copy -> !copy.equals(stateStore.currentState().savedCleanupInput(SPEC_KEY)))
                .ifPresent(copy -> stateStore.update(state -> state.trySaveCleanupInput(SPEC_KEY, copy)));
    }

    private Optional<ObjectNode> findLastValidSpec(HasMetadata resource) {
        return stateStore.currentState().savedCleanupInput(SPEC_KEY) instanceof ObjectNode copy
                ? api.scheme().inVersionOf(resource.getClass(), copy)
                : Optional.empty();
    }

    private ObjectNode contentToSave(HasMetadata object) {
        ObjectNode content = api.tree(object).without("status");
        Map<String, String> annotations = StateAnnotation.annotationsWithoutState(object.getMetadata());
        annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        content.withObjectProperty("metadata")
                .retain("namespace", "name", "labels")
                .set("annotations", api.valueTree(annotations));
        return content;
    }

    private static Set<Key> keysOf(List<?> objects) {
        return objects.stream().map(each -> Key.of((HasMetadata) each)).collect(Collectors.toSet());
    }
}
