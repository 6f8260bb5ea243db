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
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Restores the planned objects and the data stage by stage, and the objects of each step concurrently. */
final class RestoreExecutor {

    private static final int CONCURRENCY = 16;

    /**
     * Retry delays in milliseconds, for objects rejected by a webhook or extension API server that is itself being
     * restored.
     */
    private static final List<Integer> RETRY_DELAYS_MILLIS = List.of(500, 1_000, 2_000, 4_000, 8_000);

    private final ClusterObjectClient clusterObjects;
    private final ObjectWriter objectWriter;
    private final RestoreProgress restoreProgress;
    private final RestoreTransferTracker transferTracker;

    private final boolean dryRun;

    private final DataRestorer dataRestorer;
    private final RestoreStages stages;
    private final DatabaseStartup startup;

    /**
     * Resources, and groups written as {@code *.example.com}, that become available once other objects are restored.
     */
    private final Set<String> notYetServedResources = new HashSet<>();

    private final Set<String> newNamespaces = new HashSet<>();
    private final List<PlannedAction> postponed = new ArrayList<>();
    private final Set<ObjectPath> attempted = new HashSet<>();

    /** The objects whose owner references and managed fields remain to be restored. */
    private final List<Result> unfinished = new ArrayList<>();

    RestoreExecutor(
            RestoreStages stages,
            ClusterObjectClient clusterObjects,
            ObjectWriter objectWriter,
            RestoreProgress restoreProgress,
            RestoreTransferTracker transferTracker,
            boolean dryRun,
            DataRestorer dataRestorer,
            DatabaseStartup startup) {
        this.startup = startup;
        this.dataRestorer = dataRestorer;
        this.stages = stages;
        this.clusterObjects = clusterObjects;
        this.objectWriter = objectWriter;
        this.restoreProgress = restoreProgress;
        this.transferTracker = transferTracker;

        this.dryRun = dryRun;
        for (PlannedAction each : stages.all()) {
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

    void restoreAll() {
        stages.included().forEach(this::restoreStage);
        retryPostponed(true);
        finishObjects();
    }

    private void restoreStage(RestoreStage stage) {
        switch (stage) {
            case DEFINITIONS -> {
                restoreObjects(stage);
                createMissingNamespaces();
            }
            case CONFIGURATION, WORKLOADS -> restoreObjects(stage);
            case DATABASES -> {
                dataRestorer.trackDumps();
                restoreObjects(stage);
            }
            case PREREQUISITES -> startPrerequisites();
            case VOLUMES, DUMPS -> restoreData(stage);
            case LATE_DUMPS -> {
                if (!dryRun && !startup.awaitUnaided(dataRestorer.startableDumps(stage))) {
                    restoreObjects(RestoreStage.WORKLOADS, startup::mayBeUnnamedPrerequisite);
                }
                restoreData(stage);
            }
            // Nothing is left to write once a policy could deny it, or a webhook that is still starting.
            case POLICIES -> {
                if (postponed.isEmpty()) {
                    finishObjects();
                }
                restoreObjects(stage);
            }
            case WEBHOOKS -> {
                retryPostponed(true);
                finishObjects();
                restoreObjects(stage);
            }
        }
    }

    private void restoreData(RestoreStage stage) {
        if (dataRestorer.hasData(stage)) {
            retryPostponed(false);
            dataRestorer.restore(stage);
        }
    }

    private void startPrerequisites() {
        // An operator does not recognize its objects without their owner references.
        Set<String> owners =
                unfinished.stream().map(result -> result.planned().uid()).collect(Collectors.toSet());
        if (!stages.objects(RestoreStage.DATABASES).isEmpty()) {
            finishObjects(object -> !object.ownerReferences().isEmpty()
                    && owners.containsAll(object.ownerReferences().findValuesAsText("uid")));
        }
        restoreObjects(RestoreStage.PREREQUISITES);
        if (!dryRun) {
            startup.awaitPrerequisites();
        }
    }

    private void restoreObjects(RestoreStage stage) {
        restoreObjects(stage, _ -> true);
    }

    private void restoreObjects(RestoreStage stage, Predicate<PlannedAction> filter) {
        stages.steps(stage).forEach((step, all) -> {
            List<PlannedAction> objects = all.stream()
                    .filter(each -> !attempted.contains(each.sourcePath()) && filter.test(each))
                    .toList();
            if (objects.isEmpty()) {
                return;
            }
            objects.forEach(each -> attempted.add(each.sourcePath()));
            restoreProgress.beginStep(
                    "restoring " + objects.getFirst().targetPath().resource());
            restore(objects, !dryRun);
            if (step == RestoreOrder.CRD_STEP) {
                awaitCrds(objects);
            }
        });
    }

    private void restore(List<PlannedAction> objects, boolean canPostpone) {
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
            dataRestorer.recordAttempt(result);
            if (canPostpone
                    && result.retriable()
                    && mayBecomeServed(result.planned().targetPath())) {
                postponed.add(result.planned());
            } else {
                if (!dryRun && !result.uid().isEmpty()) {
                    unfinished.add(result);
                }
                restoreProgress.recordOutcome(result.planned(), result.outcome(), result.detail());
            }
        }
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
        Optional<String> hold = dataRestorer.holdReason(object);
        if (hold.isPresent()) {
            return Result.notRestored(object, Outcome.Held, hold.get(), false);
        }
        Optional<String> blocker = dataRestorer.blockingReason(object);
        if (blocker.isPresent()) {
            return Result.notRestored(object, Outcome.Failed, blocker.get(), false);
        }
        if (dryRun) {
            boolean isServed = clusterObjects.isServed(object.targetPath().resource())
                    && !newNamespaces.contains(
                            String.valueOf(object.targetPath().namespace()));
            if (object.action() == Action.CREATE && (!isServed || object.liveObject() != null)) {
                return objectWriter.predictCreation(object);
            }
            if (object.action() == Action.RECREATE) {
                return Result.notRestored(object, Outcome.Recreated, object.detail(), false);
            }
        }
        return InFlightBytesLimiter.withPermits(
                object.entry(), () -> objectWriter.restore(object, allowPortReassignment));
    }

    /** @param lastChance whether the objects that are still rejected have failed */
    private void retryPostponed(boolean lastChance) {
        for (int i = 0; i < RETRY_DELAYS_MILLIS.size() && !postponed.isEmpty(); i++) {
            List<PlannedAction> objects = List.copyOf(postponed);
            postponed.clear();
            restoreProgress.beginStep("retrying %d objects, such as %s, whose webhook or API is unavailable"
                    .formatted(objects.size(), objects.getFirst().targetPath()));
            ClusterObjectClient.sleep(RETRY_DELAYS_MILLIS.get(i));
            clusterObjects.refreshDiscovery();
            restore(objects, !lastChance || i < RETRY_DELAYS_MILLIS.size() - 1);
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
        Set<String> all = stages.all().stream()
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

    /** Restores the owner references and managed fields of the objects that have been restored so far. */
    private void finishObjects() {
        finishObjects(_ -> true);
    }

    private void finishObjects(Predicate<PlannedAction> filter) {
        List<Result> remaining = unfinished.stream()
                .filter(result -> filter.test(result.planned()))
                .toList();
        unfinished.removeIf(result -> filter.test(result.planned()));
        for (int attempt = 0; !remaining.isEmpty(); attempt++) {
            if (attempt == 0) {
                restoreProgress.beginStep("restoring owner references and managed fields");
            } else {
                restoreProgress.beginStep("retrying the managed fields of %d objects, whose webhook is unavailable"
                        .formatted(remaining.size()));
                ClusterObjectClient.sleep(RETRY_DELAYS_MILLIS.get(attempt - 1));
            }
            boolean canRetry = attempt < RETRY_DELAYS_MILLIS.size();
            remaining = remaining.stream()
                    .gather(Gatherers.mapConcurrent(CONCURRENCY, result -> finishObject(result, canRetry)))
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    /** Returns the object if it is to be retried. */
    private Optional<Result> finishObject(Result result, boolean canRetry) {
        Optional<Result> failure = InFlightBytesLimiter.withPermits(
                result.planned().entry(),
                () -> Disruptions.retry(() -> objectWriter.restoreOwnersAndManagedFields(result)));
        if (canRetry && failure.filter(Result::retriable).isPresent()) {
            return Optional.of(result);
        }
        failure.ifPresent(failed -> restoreProgress.recordOutcome(
                failed.planned().targetPath().toString(), failed.outcome(), failed.detail()));
        return Optional.empty();
    }
}
