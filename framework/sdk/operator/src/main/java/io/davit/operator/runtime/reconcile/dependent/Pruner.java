package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.DeletionLog;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Carries out the decisions of the {@link DeletionPlanner}. */
public record Pruner(
        DeletionPlanner planner,
        Kind<?> resourceKind,
        ApiClient api,
        Applier applier,
        Ownership ownership,
        DependentCaches caches,
        OptionalKinds optionalKinds,
        DeletionLog log) {

    /**
     * Deletes the objects that are no longer desired, after the API server has confirmed that the resource is unchanged.
     *
     * @param retention selects, from all dependents, those that a guarded procedure still needs
     */
    public Report prune(
            HasMetadata owner,
            StepScope scope,
            List<? extends HasMetadata> dependents,
            Function<List<? extends HasMetadata>, Predicate<HasMetadata>> retention) {
        planner.spared(owner, scope, dependents).forEach(object -> log.spared(owner, object));
        List<Deletion> undesired = planner.prune(owner, scope, dependents);
        if (undesired.isEmpty()) {
            return Report.EMPTY;
        }
        Predicate<HasMetadata> retained = retention.apply(dependents);
        List<Deletion> deletions = planner.withoutUsedObjects(undesired, scope, dependents).stream()
                .filter(each -> !retained.test(each.object()))
                .toList();
        if (deletions.isEmpty()) {
            return Report.EMPTY;
        }
        ownership.requireOwnerUnchanged(owner);
        Report report = delete(owner, deletions);
        // The operator's own deletion of a consumer causes no watch event.
        return deletions.size() < undesired.size() && !report.actions().isEmpty()
                ? report.and(Requeue.IMMEDIATELY)
                : report;
    }

    /** For a preview: also deletes the objects that are still in use, but no guarded ones. */
    public Report pruneEventually(HasMetadata owner, StepScope scope, List<? extends HasMetadata> dependents) {
        return delete(
                owner,
                planner.prune(owner, scope, dependents).stream()
                        .filter(each -> planner.findStep(each.object())
                                .filter(planner.plan()::isGuarded)
                                .isEmpty())
                        .toList());
    }

    /** Returns the objects that are no longer desired, including those that are still in use. */
    public List<HasMetadata> undesired(HasMetadata owner, StepScope scope) {
        return planner.prune(owner, scope, dependentsOf(Key.of(owner))).stream()
                .map(Deletion::object)
                .toList();
    }

    /** @param resourceRemains whether the resource continues to exist, so that its dependents are not garbage collected */
    public Report deleteAll(HasMetadata resource, boolean resourceRemains, List<? extends HasMetadata> dependents) {
        return delete(resource, planner.all(resourceRemains ? resource : null, dependents));
    }

    /**
     * Deletes the leftovers of a resource that was removed without finalization. Objects that the operator never
     * applied are kept: they come from a backup, whose resource may be restored next.
     */
    public void deleteLeftovers(Key resource) {
        List<HasMetadata> leftovers = planner.all(null, dependentsOf(resource)).stream()
                .map(Deletion::object)
                .filter(object -> object.getMetadata() instanceof ObservedMeta meta && meta.appliedDigest() != 0)
                .toList();
        if (!leftovers.isEmpty()
                && UncachedMetadataReader.fetch(api, resourceKind, resource.namespace(), resource.name())
                        .isEmpty()) {
            leftovers.forEach(object -> applier.delete(object, caches.cacheFor(object.getClass())));
        }
    }

    /** Deletes the next objects of a teardown, and reports a problem for each until it is gone. */
    public Report tearDown(HasMetadata resource, List<? extends HasMetadata> next) {
        List<Report> reports = new ArrayList<>();
        for (HasMetadata object : next) {
            try {
                // Bypasses the cache, which would hide the object before it is gone.
                if (!object.isMarkedForDeletion()) {
                    if (!api.deleteUnchanged(object, DeletionPropagation.FOREGROUND)) {
                        throw new StaleObjectException(Kind.describe(object));
                    }
                    reports.add(deleted(resource, new Deletion("deletion", object, "its resource is being finalized")));
                }
                reports.add(Report.retrying(List.of(new Problem(
                        "deletion", Severity.WAITING, "Terminating", Kind.describe(object) + " is being deleted"))));
            } catch (KubernetesClientException e) {
                reports.add(Failure.of(resource, "deletion", e).report());
            }
        }
        return Report.of(reports);
    }

    private Report delete(HasMetadata resource, List<Deletion> deletions) {
        List<Report> reports = new ArrayList<>();
        for (Deletion deletion : deletions) {
            try {
                applier.delete(
                        deletion.object(), caches.cacheFor(deletion.object().getClass()));
                reports.add(deleted(resource, deletion));
            } catch (KubernetesClientException e) {
                reports.add(Failure.of(resource, deletion.method(), e).report());
            }
        }
        return Report.of(reports);
    }

    private Report deleted(HasMetadata resource, Deletion deletion) {
        log.deleted(resource, deletion.object(), deletion.cause());
        return Report.of(new Action(deletion.method(), "deleted", Kind.describe(deletion.object()), List.of()));
    }

    public List<? extends HasMetadata> dependentsOf(Key resource) {
        return caches.listAllDependents(resource)
                .filter(object -> !optionalKinds.isMissing(object))
                .toList();
    }
}
