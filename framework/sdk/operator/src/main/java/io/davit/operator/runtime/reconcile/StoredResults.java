package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.PreviousResults;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Objects;

/** The previous results of one resource's methods. */
record StoredResults(CurrentResource resource, HasMetadata defaulted, MethodStates states, ObjectSteps objects)
        implements PreviousResults {
    @Override
    public List<?> of(Step step) {
        return switch (step.role()) {
            case EXTERNAL ->
                states.external()
                        .latestResult(step, defaulted)
                        .<List<?>>map(Arguments::asList)
                        .orElse(List.of());
            case TASK ->
                Objects.requireNonNull(states.tasks().get(step.name())).latestResult(defaulted).stream()
                        .toList();
            default -> objects.previousResult(resource.get(), step);
        };
    }

    @Override
    public List<?> allLiveObjectsOf(Step step) {
        return objects.placements()
                .clusterOf(step, resource.get())
                .<List<?>>map(cluster -> {
                    cluster.requireKnown(step, resource.get());
                    return cluster.desired().liveOrUnadoptedObjects(resource.get(), step);
                })
                .orElse(List.of());
    }
}
