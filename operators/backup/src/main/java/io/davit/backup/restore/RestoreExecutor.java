package io.davit.backup.restore;

import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.ObjectWriter.Result;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.RestoreProgress.Outcome;
import io.davit.locations.Disruptions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Restores the planned objects step by step, concurrently within each step. */
final class RestoreExecutor {

    private static final int CONCURRENCY = 16;

    /**
     * Retry delays in milliseconds, for objects rejected by a webhook or extension API server that is itself being
     * restored.
     */
    private static final List<Integer> RETRY_DELAYS_MILLIS = List.of(500, 1_000, 2_000, 4_000, 8_000);

    private final List<PlannedAction> plannedActions;
    private final ClusterObjectClient clusterObjects;
    private final ObjectWriter objectWriter;
    private final RestoreProgress restoreProgress;
    private final RestoreTransferTracker transferTracker;

    private final boolean dryRun;

    /** Returns the reason an object must not be written, if any. */
    private final Function<PlannedAction, Optional<String>> blockingReason;

    /**
     * Resources, and groups written as {@code *.example.com}, that become available once other objects are restored.
     */
    private final Set<String> notYetServedResources = new HashSet<>();

    private final Set<String> newNamespaces = new HashSet<>();
    private final List<Result> results = new ArrayList<>();

    RestoreExecutor(
            List<PlannedAction> plannedActions,
            ClusterObjectClient clusterObjects,
            ObjectWriter objectWriter,
            RestoreProgress restoreProgress,
            RestoreTransferTracker transferTracker,
            boolean dryRun,
            Function<PlannedAction, Optional<String>> blockingReason) {
        this.blockingReason = blockingReason;
        this.plannedActions = plannedActions;
        this.clusterObjects = clusterObjects;
        this.objectWriter = objectWriter;
        this.restoreProgress = restoreProgress;
        this.transferTracker = transferTracker;

        this.dryRun = dryRun;
        for (PlannedAction each : plannedActions) {
            switch (each.targetPath().resource()) {
                case "customresourcedefinitions.apiextensions.k8s.io" ->
                    notYetServedResources.add(each.targetPath().name());
                case "apiservices.apiregistration.k8s.io" ->
                    notYetServedResources.add(each.targetPath().name().replaceFirst("^[^.]+", "*"));
                default -> {
                    // defines no resources
                }
            }
        }
    }

    /**
     * @param restoreVolumeFiles restores volume files, before any workload uses them
     */
    void restoreAll(Runnable restoreVolumeFiles) {
        Map<Integer, List<PlannedAction>> steps = plannedActions.stream()
                .collect(Collectors.groupingBy(
                        each -> RestoreOrder.stepOf(each.sourcePath().resource()), TreeMap::new, Collectors.toList()));
        steps.putIfAbsent(RestoreOrder.NAMESPACE_STEP, List.of());
        steps.putIfAbsent(RestoreOrder.LAST_STEP_BEFORE_PODS, List.of());
        List<PlannedAction> postponed = new ArrayList<>();
        steps.forEach((step, objects) -> {
            if (!objects.isEmpty()) {
                restoreProgress.beginStep(
                        "restoring " + objects.getFirst().targetPath().resource());
            }
            postponed.addAll(restore(objects, !dryRun));
            switch (step) {
                case RestoreOrder.CRD_STEP -> awaitCrds(objects);
                case RestoreOrder.NAMESPACE_STEP -> createMissingNamespaces();
                case RestoreOrder.LAST_STEP_BEFORE_PODS -> restoreVolumeFiles.run();
                default -> {
                    // needs no follow-up
                }
            }
        });
        retryPostponed(postponed);
        if (!dryRun) {
            restoreOwnersAndManagedFields();
        }
    }

    /**
     * @return the objects to retry later
     */
    private List<PlannedAction> restore(List<PlannedAction> objects, boolean canPostpone) {
        List<PlannedAction> postponed = new ArrayList<>();
        Queue<PlannedAction> reassigned = new ConcurrentLinkedQueue<>();
        List<Result> all = new ArrayList<>(objects.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENCY, object -> restoreOrQueuePortConflict(object, reassigned)))
                .flatMap(Optional::stream)
                .toList());
        reassigned.stream()
                .gather(Gatherers.mapConcurrent(
                        CONCURRENCY, service -> Disruptions.retry(() -> restore(service, true))))
                .forEach(all::add);
        for (Result result : all) {
            if (canPostpone
                    && result.retriable()
                    && mayBecomeServed(result.planned().targetPath())) {
                postponed.add(result.planned());
            } else {
                results.add(result);
                restoreProgress.recordOutcome(result.planned(), result.outcome(), result.detail());
            }
        }
        return postponed;
    }

    private boolean mayBecomeServed(ObjectPath object) {
        return clusterObjects.isServed(object.resource())
                || notYetServedResources.contains(object.resource())
                || notYetServedResources.contains("*." + object.group());
    }

    private Optional<Result> restoreOrQueuePortConflict(PlannedAction object, Queue<PlannedAction> portConflicts) {
        transferTracker.countObjectBytes(object);
        try {
            return Optional.of(Disruptions.retry(() -> restore(object, false)));
        } catch (ObjectWriter.NodePortConflictException e) {
            portConflicts.add(object);
            return Optional.empty();
        }
    }

    private Result restore(PlannedAction object, boolean allowPortReassignment) {
        Optional<String> blocker = blockingReason.apply(object);
        if (blocker.isPresent()) {
            return Result.notRestored(object, Outcome.Failed, blocker.get(), false);
        }
        if (dryRun) {
            boolean isServed = clusterObjects.isServed(object.targetPath().resource())
                    && !newNamespaces.contains(
                            String.valueOf(object.targetPath().namespace()));
            if (object.action() == Action.CREATE && (!isServed || object.liveObject() != null)) {
                return Result.notRestored(object, Outcome.Created, "", false);
            }
            if (object.action() == Action.RECREATE) {
                return Result.notRestored(object, Outcome.Recreated, object.detail(), false);
            }
        }
        return InFlightBytesLimiter.withPermits(
                object.entry(), () -> objectWriter.restore(object, allowPortReassignment));
    }

    private void retryPostponed(List<PlannedAction> postponed) {
        List<PlannedAction> left = postponed;
        for (int i = 0; i < RETRY_DELAYS_MILLIS.size() && !left.isEmpty(); i++) {
            restoreProgress.beginStep("retrying %d objects".formatted(left.size()));
            ClusterObjectClient.sleep(RETRY_DELAYS_MILLIS.get(i));
            clusterObjects.refreshDiscovery();
            left = restore(left, i < RETRY_DELAYS_MILLIS.size() - 1);
        }
    }

    private void awaitCrds(List<PlannedAction> crds) {
        if (dryRun) {
            return;
        }
        crds.forEach(crd -> clusterObjects.awaitEstablished(crd.targetPath()));
        clusterObjects.refreshDiscovery();
    }

    /** Creates the target namespaces that are not in the run. */
    private void createMissingNamespaces() {
        Set<String> all = plannedActions.stream()
                .map(each -> each.targetPath().namespace())
                .filter(namespace -> namespace != null)
                .collect(Collectors.toSet());
        for (String name : all) {
            ObjectPath path = new ObjectPath("", "v1", "namespaces", null, name);
            if (clusterObjects.get(path).isEmpty()) {
                newNamespaces.add(name);
                if (!dryRun) {
                    createNamespace(path);
                }
            }
        }
    }

    private void createNamespace(ObjectPath namespace) {
        try {
            clusterObjects.create(namespace, RestorePlanner.newNamespace(namespace.name()));
            restoreProgress.recordUnplannedOutcome(namespace, Outcome.Created, "it is not in the backup");
        } catch (KubernetesClientException e) {
            if (e.getCode() != 403 && Disruptions.isDisruption(e)) {
                throw e;
            }
            if (e.getCode() != ClusterObjectClient.HTTP_CONFLICT) {
                restoreProgress.recordUnplannedOutcome(namespace, Outcome.Failed, String.valueOf(e.getMessage()));
            }
        }
    }

    private void restoreOwnersAndManagedFields() {
        restoreProgress.beginStep("restoring owner references and managed fields");
        results.stream()
                .filter(result -> !result.uid().isEmpty())
                .gather(Gatherers.mapConcurrent(
                        CONCURRENCY,
                        result -> InFlightBytesLimiter.withPermits(
                                result.planned().entry(),
                                () -> Disruptions.retry(() -> objectWriter.restoreOwnersAndManagedFields(result)))))
                .flatMap(Optional::stream)
                .forEach(failed -> restoreProgress.recordOutcome(
                        failed.planned().targetPath().toString(), failed.outcome(), failed.detail()));
    }
}
