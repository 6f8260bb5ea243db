package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;

/** Carries out the decisions of the {@link DeletionPlanner}. */
public record Pruner(
        DeletionPlanner planner,
        Kind<?> resourceKind,
        ApiClient api,
        Applier applier,
        Ownership ownership,
        DependentCaches caches,
        OptionalKinds optionalKinds) {

    /** Deletes the objects that are no longer desired, after the API server has confirmed that the resource is unchanged. */
    public Report prune(HasMetadata owner, StepScope scope) {
        List<Deletion> deletions = planner.prune(owner, scope, dependentsOf(Key.of(owner)));
        if (deletions.isEmpty()) {
            return Report.EMPTY;
        }
        ownership.requireOwnerUnchanged(owner);
        return delete(owner, deletions);
    }

    /** @param resourceRemains whether the resource continues to exist, so that its dependents are not garbage collected */
    public Report deleteAll(HasMetadata resource, boolean resourceRemains) {
        return delete(resource, planner.all(resourceRemains ? resource : null, dependentsOf(Key.of(resource))));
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

    /** Deletes the next objects in reverse dependency order, and reports a problem for each until it is gone. */
    public Report tearDown(HasMetadata resource) {
        List<Report> reports = new ArrayList<>();
        for (HasMetadata object : planner.nextInTeardown(resource, dependentsOf(Key.of(resource)))) {
            try {
                // Bypasses the cache, which would hide the object before it is gone.
                if (!object.isMarkedForDeletion()) {
                    if (!api.deleteUnchanged(object, DeletionPropagation.FOREGROUND)) {
                        throw new StaleObjectException(Kind.describe(object));
                    }
                    reports.add(deleted(new Deletion("deletion", object)));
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
                reports.add(deleted(deletion));
            } catch (KubernetesClientException e) {
                reports.add(Failure.of(resource, deletion.method(), e).report());
            }
        }
        return Report.of(reports);
    }

    private static Report deleted(Deletion deletion) {
        return Report.of(new Action(deletion.method(), "deleted", Kind.describe(deletion.object()), List.of()));
    }

    private List<? extends HasMetadata> dependentsOf(Key resource) {
        return caches.listAllDependents(resource)
                .filter(object -> !optionalKinds.isMissing(object))
                .toList();
    }
}
