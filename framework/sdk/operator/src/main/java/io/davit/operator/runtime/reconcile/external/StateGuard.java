package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.task.UnknownTasks;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.state.StoredState;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the {@link StateRules} to one resource. Each {@code require} method throws {@link Stalled} or {@link Waiting} with the remedy. */
public record StateGuard(StateRules rules, Remedies remedies, StateStore store, UnknownTasks unknownTasks) {

    void requireCallable(Step step, HasMetadata resource, boolean resultInMemory) {
        require(rules.beforeCall(step, store.state(), unknownTasks.namesIn(resource), resultInMemory), resource);
    }

    void requireReadable(Step step, HasMetadata resource, boolean resultInMemory) {
        require(rules.beforeReading(step, store.state(), resultInMemory), resource);
    }

    public void requireNewWorkPermitted(HasMetadata resource) {
        require(rules.beforeNewWork(store.state(), unknownTasks.namesIn(resource)), resource);
    }

    public void requireCleanupPermitted(Step cleanup, HasMetadata resource) {
        require(rules.beforeCleanup(cleanup, store.state(), !resource.isMarkedForDeletion()), resource);
    }

    public void requireNothingLeft(HasMetadata resource) {
        require(rules.beforeFinalizerRemoval(store.state()), resource);
    }

    public void requireKnown(HasMetadata resource) {
        require(findUnknownRecord(), resource);
    }

    Optional<Obstacle> findUnknownRecord() {
        return store.isKnown() ? Optional.empty() : Optional.of(new Obstacle.UnknownRecord(store.state()));
    }

    /** Returns what this release cannot read or does not declare, whether or not that blocks anything yet. */
    List<Problem> findProblems(Stream<Step> steps, HasMetadata resource) {
        StoredState state = store.state();
        return Stream.concat(
                        rules.unknownMethods(state, unknownTasks.namesIn(resource)),
                        steps.flatMap(step -> rules.beforeReading(step, state, false).stream()))
                .distinct()
                .map(obstacle -> describe(obstacle, resource))
                .toList();
    }

    Problem describe(Obstacle obstacle, HasMetadata resource) {
        return Failure.of(resource, "state", remedies.explain(obstacle, resource))
                .problem();
    }

    private void require(Optional<Obstacle> obstacle, HasMetadata resource) {
        if (obstacle.isPresent()) {
            throw remedies.explain(obstacle.get(), resource);
        }
    }
}
