package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finalizes a resource that is being deleted or no longer matches the operator's selector: retries the cleanup method
 * until it succeeds, deletes the objects that garbage collection would not, and removes the finalizer.
 */
final class Finalization<P extends HasMetadata> {

    private final OperatorContext<P> operator;
    private final Finalizer finalizer;

    Finalization(OperatorContext<P> operator) {
        this.operator = operator;
        this.finalizer = operator.finalizer();
    }

    /**
     * @param resourceRemains whether the resource continues to exist, so that its dependents are not garbage collected
     */
    ReconcileResult<P> run(P resource, ExternalState state, boolean resourceRemains) {
        Key key = Key.of(resource);
        Now now = Now.at(operator.clock().now());
        Problems problems = new Problems(Kind.describe(resource));
        List<Action> actions = new ArrayList<>();
        P written = null;
        boolean hasTeardownFinalizer = finalizer.teardownFinalizer().isPresentOn(resource);
        boolean hasFinalizer = finalizer.isPresentOn(resource) && (!resourceRemains || wasManaged(resource));
        operator.backgroundWork().interruptLongRunningCalls(key);
        operator.backgroundWork().activeCallsFor(key).forEach(call -> call.enforceTimeout(now));
        Optional<Step> running = operator.backgroundWork()
                .activeCallsFor(key)
                .map(Call::step)
                .filter(step -> step.role() != Role.CLEANUP)
                .findFirst();
        if (running.isPresent()) {
            problems.add(
                    new Problem(running.get().name(), Severity.WAITING, "Stopping", "the call has not stopped yet"));
        } else if (resourceRemains && operator.plan().releasesResourcesLeavingSelector()) {
            written = releaseFinalizers(resource, state, hasFinalizer);
        } else if (resourceRemains || hasTeardownFinalizer || hasFinalizer) {
            // Without the finalizer nothing was done that needs a cleanup.
            if (hasFinalizer) {
                new ExternalCleanup<>(operator, state, now, problems, actions).run(resource);
            }
            if (problems.list().isEmpty() && !hasTeardownFinalizer) {
                deleteDependents(deletableDependents(key, resourceRemains ? resource : null), problems, actions);
            }
            if (problems.list().isEmpty() && hasFinalizer) {
                written = finalizer.removeFrom(state.withLatestState(resource));
            }
            if (problems.list().isEmpty() && hasTeardownFinalizer) {
                if (written != null && !resourceRemains) {
                    operator.resourceCache().wrote(written);
                }
                OrderedTeardown.deleteNextDependents(operator, resource, problems, actions);
                if (problems.list().isEmpty()) {
                    written = finalizer.teardownFinalizer().removeFrom(written == null ? resource : written);
                }
            }
        }
        if (problems.list().isEmpty()) {

            operator.relatedObjects().releaseReferences(key);
            operator.partialApplier().forget(key);
        } else if (!resourceRemains) {
            written = operator.statusWriter()
                    .write(
                            written != null ? written : state.withLatestState(resource),
                            null,
                            List.of(),
                            problems.list(),
                            now.instant(),
                            problems::addRetryable)
                    .orElse(null);
        }
        return ReconcileResult.of(written, Map.of(), actions, problems, now);
    }

    /**
     * Returns whether this operator has reconciled a resource that does not match its selector. The default finalizer
     * does not prove that, because java-operator-sdk uses the same name.
     */
    private boolean wasManaged(P resource) {
        String name = operator.plan().name();
        ObjectMeta metadata = resource.getMetadata();
        return !name.equals(resource.getFullResourceName())
                || operator.externalSupport().stateAnnotation().rawValue(metadata) != null
                || Stream.ofNullable(metadata.getManagedFields())
                        .flatMap(List::stream)
                        .anyMatch(entry -> name.equals(entry.getManager()));
    }

    /** Removes the operator's own finalizers. The state remains, in case the resource matches the selector again. */
    private P releaseFinalizers(P resource, ExternalState state, boolean hasFinalizer) {
        state.store().flush();
        P current = state.withLatestState(resource);
        return finalizer
                .teardownFinalizer()
                .removeUnlessLegacyFinalizer(hasFinalizer ? finalizer.removeUnlessLegacyFinalizer(current) : current);
    }

    /**
     * Deletes the leftovers of a resource that was removed without finalization.
     *
     * <p>Objects that the operator never applied are kept: they come from a backup, whose resource may be restored
     * next.
     */
    void deleteLeftoverDependents(Key key) {
        operator.backgroundWork().cancelAll(key);

        operator.relatedObjects().releaseReferences(key);
        operator.partialApplier().forget(key);
        List<? extends HasMetadata> leftovers = deletableDependents(key, null).stream()
                .filter(object -> object.getMetadata() instanceof ObservedMeta meta && meta.appliedDigest() != 0)
                .toList();
        if (!leftovers.isEmpty()
                && UncachedMetadataReader.fetch(operator.api(), operator.kind(), key.namespace(), key.name())
                        .isEmpty()) {
            leftovers.forEach(object ->
                    operator.applier().delete(object, operator.dependentCaches().cacheFor(object.getClass())));
        }
    }

    /** @param owner the resource, if what it owns is to be deleted too */
    private List<? extends HasMetadata> deletableDependents(Key key, @Nullable P owner) {
        return operator.dependentCaches()
                .listAllDependents(key)
                .filter(object -> operator.isDeletable(object, owner))
                .toList();
    }

    private void deleteDependents(List<? extends HasMetadata> objects, Problems problems, List<Action> actions) {
        for (HasMetadata object : objects) {
            try {
                operator.applier().delete(object, operator.dependentCaches().cacheFor(object.getClass()));
                actions.add(new Action("deletion", "deleted", Kind.describe(object), List.of()));
            } catch (KubernetesClientException e) {
                problems.addException("deletion", e);
            }
        }
    }
}
