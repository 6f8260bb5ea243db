package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes a resource's objects in reverse dependency order. */
final class OrderedTeardown {

    private OrderedTeardown() {}

    /** Deletes the objects on which no remaining object depends, and adds a problem for each until it is gone. */
    static void deleteNextDependents(
            OperatorContext<?> operator, HasMetadata resource, Problems problems, List<Action> actions) {
        HasMetadata owner = resource.hasFinalizer("orphan") ? null : resource;
        List<? extends HasMetadata> remaining = operator.dependentCaches()
                .listAllDependents(Key.of(resource))
                .filter(object -> operator.isDeletableOrTerminating(object, owner)
                        && !operator.optionalKinds().isMissing(object))
                .toList();
        Set<String> required = new HashSet<>();
        remaining.forEach(object ->
                operator.findDesiredStep(object).ifPresent(step -> collectDependencies(operator, step, required)));
        for (HasMetadata object : remaining) {
            if (operator.findDesiredStep(object)
                    .filter(step -> required.contains(step.name()))
                    .isPresent()) {
                continue;
            }
            try {
                // Bypasses the cache, which would hide the object before it is gone.
                if (!object.isMarkedForDeletion()) {
                    if (!operator.api().deleteUnchanged(object, DeletionPropagation.FOREGROUND)) {
                        throw new StaleObjectException(Kind.describe(object));
                    }
                    actions.add(new Action("deletion", "deleted", Kind.describe(object), List.of()));
                }
                problems.addRetryable(new Problem(
                        "deletion", Severity.WAITING, "Terminating", Kind.describe(object) + " is being deleted"));
            } catch (KubernetesClientException e) {
                problems.addException("deletion", e);
            }
        }
    }

    private static void collectDependencies(OperatorContext<?> operator, Step step, Set<String> found) {
        step.inputStepNames()
                .filter(found::add)
                .forEach(name -> collectDependencies(operator, operator.plan().step(name), found));
    }
}
