package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.reconcile.diagnosis.PodInspector.Finding;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Finds the pods' own reasons for a resource's pods and workloads that are not ready. It is thread-safe. */
public final class PodCauses {

    /** Limits the requests for a resource with many objects, whose pods tend to fail alike. */
    private static final int MAX_OBJECTS = 5;

    /** What is known about one pod or workload. */
    record Cause(Step step, HasMetadata object, Finding finding) {}

    record Result(List<Cause> causes, Requeue requeue) {}

    /** @param api the client for the cluster of the object */
    private record Unready(Step step, HasMetadata object, ApiClient api) {}

    private final OperatorPlan plan;
    private final Placements placements;
    private final Events events;
    private final Map<Key, Map<String, Inspection>> inspectionsByResource = new ConcurrentHashMap<>();

    public PodCauses(OperatorPlan plan, Placements placements, Events events) {
        this.plan = plan;
        this.placements = placements;
        this.events = events;
    }

    /** @param notReadySince when the resource stopped being ready, which a restart of the operator does not forget */
    Result find(StepScope scope, Supplier<Instant> notReadySince) {
        Key key = Key.of(scope.resource());
        Map<String, Inspection> before = inspectionsByResource.getOrDefault(key, Map.of());
        Map<String, Inspection> after = new HashMap<>();
        List<Cause> causes = new ArrayList<>();
        Requeue requeue = Requeue.NEVER;
        for (Unready unready : findUnready(scope)) {
            HasMetadata object = unready.object();
            Inspection inspection = before.get(object.getMetadata().getUid());
            if (inspection == null || !inspection.isOf(object)) {
                inspection = Inspection.begin(object, before.isEmpty() ? notReadySince.get() : scope.now());
            }
            if (!scope.now().isBefore(inspection.dueAt(object))) {
                inspection = inspection.with(object, inspect(scope, unready), scope.now());
            }
            after.put(object.getMetadata().getUid(), inspection);
            causes.add(new Cause(unready.step(), object, inspection.finding()));
            if (!isFinal(unready, inspection)) {
                requeue = requeue.and(Requeue.at(inspection.dueAt(object)));
            }
        }
        inspectionsByResource.compute(key, (any, old) -> after.isEmpty() ? null : after);
        return new Result(causes, requeue);
    }

    void forget(Key resource) {
        inspectionsByResource.remove(resource);
    }

    /** The pods of a failed Job no longer change. */
    private static boolean isFinal(Unready unready, Inspection inspection) {
        return inspection.time() != null
                && unready.object() instanceof Job job
                && Readiness.notReadyReason(job).isPresent();
    }

    private Finding inspect(StepScope scope, Unready unready) {
        Finding finding = new PodInspector(unready.api()).inspect(unready.object(), scope.now());
        if (finding instanceof Finding.Faulty faulty) {
            String reason = faulty.fault().reason();
            events.rateLimitedBy(scope.resource().getMetadata().getUid() + "/" + reason)
                    .warning(scope.resource(), reason, faulty.message());
        }
        return finding;
    }

    /** The objects of a method that waits count too, because their pods may be what it waits for. */
    private List<Unready> findUnready(StepScope scope) {
        return plan.steps(Role.DESIRED)
                .filter(step ->
                        step.returnsWorkload() && step.desiredAnnotation().awaited())
                .flatMap(step -> placements.findAvailableClusterOf(step, scope.resource()).stream()
                        .flatMap(cluster -> objectsOf(step, scope, cluster).stream()
                                .map(object -> new Unready(step, object, cluster.api()))))
                .filter(each -> PodInspector.isInspectable(each.object())
                        && !each.object().isMarkedForDeletion()
                        && isUnready(each))
                .limit(MAX_OBJECTS)
                .toList();
    }

    private static List<? extends HasMetadata> objectsOf(Step step, StepScope scope, ClusterObjects cluster) {
        return scope.resultOf(step.name()) instanceof StepResult.Objects result
                ? result.objects()
                : cluster.dependents().listDependents(scope.resource(), step);
    }

    private static boolean isUnready(Unready candidate) {
        return Readiness.notReadyReason(candidate.object()).isPresent()
                || (candidate.object() instanceof Job job
                        && candidate.step().desiredAnnotation().once()
                        && job.getStatus().getCompletionTime() == null);
    }
}
