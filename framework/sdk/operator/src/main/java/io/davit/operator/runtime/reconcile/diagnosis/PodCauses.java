package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.reconcile.diagnosis.PodInspector.Finding;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.step.CheckedObjects;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the pods' own reasons for a resource's pods and workloads that are not ready. It is thread-safe. */
public final class PodCauses {
    private static final Logger LOG = LoggerFactory.getLogger(PodCauses.class);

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
    private final PodLooks looks;
    private final Map<Key, Map<String, Inspection>> inspectionsByResource = new ConcurrentHashMap<>();

    public PodCauses(OperatorPlan plan, Placements placements, Events events, PodLooks looks) {
        this.plan = plan;
        this.placements = placements;
        this.events = events;
        this.looks = looks;
    }

    public PodLooks looks() {
        return looks;
    }

    /**
     * Returns what is known, and queues the looks that are due. It sends no request.
     *
     * @param notReadySince when the resource stopped being ready, which a restart of the operator does not forget
     */
    Result find(StepScope scope, Supplier<Instant> notReadySince, @Nullable Instant lastProgress) {
        Key key = Key.of(scope.resource());
        Map<String, Inspection> before = inspectionsByResource.getOrDefault(key, Map.of());
        Map<String, Inspection> after = new HashMap<>();
        List<Cause> causes = new ArrayList<>();
        Map<LatestFinding, Unready> due = new LinkedHashMap<>();
        Requeue requeue = Requeue.NEVER;
        for (Unready unready : findUnready(scope)) {
            HasMetadata object = unready.object();
            Inspection inspection = before.get(object.getMetadata().getUid());
            if (inspection == null || !inspection.isOf(object)) {
                inspection =
                        Inspection.begin(object, before.isEmpty() ? notReadySince.get() : scope.now(), scope.now());
            }
            if (!scope.now().isBefore(inspection.dueAt(object, lastProgress))) {
                inspection = inspection.repeated(object, scope.now());
                due.put(inspection.finding(), unready);
            }
            after.put(object.getMetadata().getUid(), inspection);
            causes.add(new Cause(unready.step(), object, inspection.finding().get()));
            if (!isFinal(unready, inspection)) {
                requeue = requeue.and(Requeue.at(inspection.dueAt(object, lastProgress)));
            }
        }
        inspectionsByResource.compute(key, (any, old) -> after.isEmpty() ? null : after);
        due.forEach((finding, unready) -> queueLook(scope.resource(), unready, finding, scope.now()));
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

    private void queueLook(HasMetadata resource, Unready unready, LatestFinding latest, Instant now) {
        if (latest.beginLook()) {
            looks.submit(
                    Key.of(resource),
                    () -> isWanted(Key.of(resource), latest) && latest.endLook(inspect(resource, unready, now)));
        }
    }

    /** The object may have become ready, or got a new generation, while its look was queued. */
    private boolean isWanted(Key resource, LatestFinding latest) {
        return inspectionsByResource.getOrDefault(resource, Map.of()).values().stream()
                .anyMatch(inspection -> inspection.finding().equals(latest));
    }

    private Finding inspect(HasMetadata resource, Unready unready, Instant now) {
        try {
            Finding finding = new PodInspector(unready.api()).inspect(unready.object(), now);
            if (unready.step().isInTarget() && finding instanceof Finding.Faulty(PodFault fault, String subject)) {
                finding =
                        new Finding.Faulty(fault.withoutCommand(), subject); // the resource's owner has no access there
            }
            if (finding instanceof Finding.Faulty faulty) {
                String reason = faulty.fault().reason();
                events.rateLimitedBy(resource.getMetadata().getUid() + "/" + reason)
                        .warning(resource, reason, faulty.message());
            }
            return finding;
        } catch (RuntimeException e) {
            CredentialRedactor.logRedactedWarning(
                    LOG, "Could not inspect the pods of " + Kind.describe(unready.object()), e);
            return Finding.NONE;
        }
    }

    /** The objects of a method that waits count too, because their pods may be what it waits for. */
    private List<Unready> findUnready(StepScope scope) {
        return plan.steps(Role.DESIRED)
                .filter(step ->
                        step.returnsWorkload() && step.desiredAnnotation().awaited())
                .flatMap(step -> placements.findAvailableClusterOf(step, scope.resource()).stream()
                        .flatMap(cluster -> candidatesOf(step, scope, cluster)
                                .map(object -> new Unready(step, object, cluster.api()))))
                .filter(each -> PodInspector.isInspectable(each.object())
                        && !each.object().isMarkedForDeletion()
                        && isUnready(each))
                .limit(MAX_OBJECTS)
                .toList();
    }

    private Stream<? extends HasMetadata> candidatesOf(Step step, StepScope scope, ClusterObjects cluster) {
        if (!(scope.resultOf(step.name()) instanceof StepResult.Objects result)) {
            return cluster.dependents().listDependents(scope.resource(), step).stream();
        }
        return result.objects() instanceof CheckedObjects checked
                        && plan.findReadinessStep(step).isEmpty()
                ? checked.unready()
                : result.objects().stream();
    }

    private static boolean isUnready(Unready candidate) {
        return Readiness.notReadyReason(candidate.object()).isPresent()
                || (candidate.object() instanceof Job job
                        && candidate.step().desiredAnnotation().once()
                        && job.getStatus().getCompletionTime() == null);
    }
}
