package io.davit.backup.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.recovery.RecoveryPlan.State;
import io.davit.backup.recovery.StoredPlan.Action;
import io.davit.backup.recovery.StoredPlan.Step;
import io.davit.backup.restore.Database;
import io.davit.backup.restore.DatabasePods;
import io.davit.backup.restore.Databases;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.backup.restore.RunContents;
import io.davit.backup.restore.VolumeMarks;
import io.davit.backup.restore.WorkloadReadiness;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.crds.backup.Restore.Stage;
import io.davit.locations.BackupException;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to restore a run into a new or rebuilt cluster. It stores its plan before the first change, and carries it
 * out with several Restores, each of which continues where the last one stopped.
 *
 * <p>It can be interrupted at any point. It never restores the same data twice, and never erases what an application may
 * have written since the user's approval.
 */
public final class Recovery {

    static final String FIELD_MANAGER = "davit-recovery";

    /** Receives the progress of a recovery. */
    public interface Listener {

        default void onStep(String step) {}

        default void onStatus(Restore.Status status) {}
    }

    private final ClusterClient api;
    private final RunReader run;
    private final RecoveryScope scope;
    private final RunId runId;
    private final RecoveryRecord record;
    private final RestoreRunner runner;
    private final Listener listener;
    private final Databases databases;
    private final RecoveryPlanner planner;
    private final Workloads workloads;

    public Recovery(
            ClusterClient api,
            RunReader run,
            RecoveryScope scope,
            RecoveryRecord record,
            RestoreRunner runner,
            Listener listener) {
        this.api = api;
        this.run = run;
        this.runId = run.run().id();
        this.record = record;
        this.runner = runner;
        this.listener = listener;
        this.scope = scope;
        this.databases = scope.databases();
        this.planner = new RecoveryPlanner(api, run, scope, record);
        this.workloads = new Workloads(api);
    }

    /** Returns the name of the objects that the operator needs to recover a run. */
    public static String nameFor(RunId run) {
        return "davit-recovery-" + shortHash(run.toString());
    }

    static String shortHash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8);
    }

    /** Lets the Restores of an interrupted attempt finish, because they change the plan. */
    public void awaitEarlierAttempt() {
        runner.awaitEarlierRestores(this::observe);
    }

    /** Returns a plan that overwrites only what earlier attempts have begun to. */
    public RecoveryPlan plan() {
        return planner.plan();
    }

    /** Fails for a name that is not that of a volume or dump of the plan, or of a Secret of the run. */
    public void requireOverwritable(RecoveryPlan plan, List<String> names) {
        RecoveryScope.requireAmong(
                "--overwrite",
                names,
                Stream.concat(plan.data().keySet().stream().map(DataPath::toString), scope.matches("secrets").stream())
                        .toList());
    }

    /** @param cluster its {@linkplain Approval#digestOfCluster digest} */
    public Approval approvalOf(RecoveryPlan plan, String cluster) {
        List<Object> facts = List.of(
                runId.toString(),
                run.run().started().toString(),
                record.attempts(),
                scope.request(),
                plan.data().entrySet().stream().map(Object::toString).sorted().toList(),
                plan.overwritten().stream()
                        .map(name -> name + " " + planner.identity(name))
                        .sorted()
                        .toList(),
                plan.workloadsToStop().stream()
                        .map(Resources::describe)
                        .sorted()
                        .toList());
        return new Approval(cluster, shortHash(api.toTree(facts).toString()));
    }

    /** Returns whether the last attempt was started with this approval and these options, and so has used it up. */
    public boolean continues(Approval approval) {
        return record.wasStartedWith(approval) && record.request(runId).equals(Optional.of(scope.request()));
    }

    /**
     * Checks, with dry runs, that the cluster accepts the writes of the recovery itself.
     *
     * @throws BackupException if it does not
     */
    public void requirePermissions(RecoveryPlan plan) {
        record.requireWritable();
        runner.requirePermissions(scope.toSpec()
                .stages(Stage.Databases, List.of())
                .prerequisites(
                        List.copyOf(databases.prerequisitesOf(databases.all()).names())));
        plan.workloadsToStop().forEach(workloads::requireStoppable);
    }

    /**
     * @param approval is stored, so that the same command can continue
     * @param readyTimeout how long the workloads may take to start once everything is back
     */
    public RecoveryResult carryOut(RecoveryPlan plan, @Nullable Approval approval, Duration readyTimeout) {
        requirePermissions(plan);
        Attempt attempt = new Attempt(plan);
        attempt.storePlan(approval);
        attempt.overwriteSecrets();
        workloads.stop(plan.workloadsToStop(), listener::onStep);
        if (attempt.hasDumps()) {
            if (attempt.hasVolumes()) {
                attempt.restore(Stage.Volumes);
            }
            attempt.endApprovalsOfDumps();
            attempt.restore(Stage.Databases);
            attempt.restart();
            attempt.awaitDatabases();
        }
        if (!ownWorkloads().isEmpty()) {
            // A restored webhook may need a stopped workload, and would then reject its restart.
            attempt.restore(Stage.Workloads);
            attempt.restart();
        }
        attempt.restore(null);
        runner.cleanUp();
        RecoveryResult result = attempt.result();
        return result.withNotReady(WorkloadReadiness.await(
                api,
                scope.formerlyReadyWorkloads(),
                result.isRestored() ? readyTimeout : Duration.ZERO,
                listener::onStep));
    }

    /** Returns the workloads that an attempt has stopped, and that are not running now. */
    public List<HasMetadata> stoppedWorkloads() {
        return ownWorkloads().stream()
                .filter(workload -> !workloads.hasReplicas(workload))
                .toList();
    }

    private List<HasMetadata> ownWorkloads() {
        return recordedWorkloads().filter(Workloads::wasStopped).toList();
    }

    /** Earlier releases did not record the workloads, but stopped only those of the run's volumes. */
    private Stream<HasMetadata> recordedWorkloads() {
        List<DataPath> data = DataPath.listAll(run);
        return workloads.in(requestedNamespaces()).stream()
                .filter(workload -> record.stopped().contains(Resources.describe(workload))
                        || (Workloads.wasStopped(workload)
                                && data.stream().anyMatch(path -> workloads.mounts(workload, path))));
    }

    /** Returns the namespaces with data, or else those with objects. */
    private Set<String> requestedNamespaces() {
        Set<String> namespaces = Stream.concat(
                        DataPath.listAll(run).stream().map(DataPath::namespace), record.stoppedNamespaces().stream())
                .filter(name -> scope.request().namespaces().isEmpty()
                        || scope.request().namespaces().contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
        return !namespaces.isEmpty()
                ? namespaces
                : RunContents.requestedObjects(run, scope.toSpec().build()).stream()
                        .map(ObjectPath::namespace)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
    }

    private boolean isDatabase(HasMetadata workload) {
        return databases.all().stream()
                .anyMatch(database -> database.dump()
                                .namespace()
                                .equals(workload.getMetadata().getNamespace())
                        && database.isRunBy(api.toTree(workload)));
    }

    /** Records each restored dump at once, before the Restore starts its clients. */
    private void observe(Restore.Status status) {
        if (record.lastRun().equals(Optional.of(runId))) {
            dataChanges(status, "Restored")
                    .keySet()
                    .forEach(path -> databases
                            .find(path)
                            .filter(_ -> !isDone(path))
                            .ifPresent(database ->
                                    record.update(path, new Step(Action.Done, planner.identity(database)))));
        }
        listener.onStatus(status);
    }

    private boolean isDone(DataPath dump) {
        return record.step(runId, dump)
                .filter(step -> step.action() == Action.Done)
                .isPresent();
    }

    private static Map<DataPath, String> dataChanges(Restore.Status status, String action) {
        Map<DataPath, String> details = new LinkedHashMap<>();
        Stream.ofNullable(status.changes())
                .flatMap(List::stream)
                .filter(change -> change.action().equals(action))
                .forEach(change -> DataPath.parse(change.object())
                        .ifPresent(path -> details.put(path, Objects.toString(change.detail(), ""))));
        return details;
    }

    /** Follows each volume and dump from one Restore to the next, so that at most one of them writes it. */
    private final class Attempt {

        private final RecoveryPlan plan;
        private final List<DataPath> approved;

        /** The data that the next Restore is given. An existing volume is, because it is filled if it is empty. */
        private final Set<DataPath> pending = new LinkedHashSet<>();

        /** The data that is not back, and that the workloads wait for. */
        private final Set<DataPath> deferred = new LinkedHashSet<>();

        /** The data that is restored, or that the cluster keeps. */
        private final Set<DataPath> settled = new HashSet<>();

        private final Map<DataPath, Step> steps = new LinkedHashMap<>();
        private final Map<DataPath, String> failures = new LinkedHashMap<>();
        private final List<Restore.Status> statuses = new ArrayList<>();

        Attempt(RecoveryPlan plan) {
            this.plan = plan;
            this.approved = plan.approved();
            plan.data().forEach((path, state) -> {
                if (state == State.RESTORED) {
                    settled.add(path);
                } else if (approved.contains(path)) {
                    pending.add(path);
                    steps.put(path, approvedStep(path, state));
                } else if (state == State.EXISTING) {
                    (path.isVolume() && !isPartlyWritten(path) ? pending : deferred).add(path);
                    steps.put(path, new Step(Action.Keep, ""));
                } else if (state == State.NOT_BACKED_UP || state == State.UNBINDABLE || !path.isVolume()) {
                    deferred.add(path);
                }
            });
            List<HasMetadata> stopping = plan.workloadsToStop();
            // These have run since an earlier attempt was approved, which stopping them again would hide.
            record.approvedVolumes(runId).stream()
                    .filter(volume -> stopping.stream().anyMatch(workload -> workloads.mounts(workload, volume)))
                    .forEach(volume -> steps.putIfAbsent(volume, new Step(Action.Keep, "")));
        }

        /** A PVC that the Restore creates can be bound to a volume that the user has not seen in the plan. */
        private Step approvedStep(DataPath path, State state) {
            Optional<String> target = path.isVolume()
                    ? planner.findPvc(path).map(pvc -> pvc.getMetadata().getUid())
                    : Optional.of("");
            return target.filter(_ -> state != State.NEW)
                    .map(uid -> new Step(Action.Overwrite, uid))
                    .orElse(new Step(Action.Restore, ""));
        }

        void storePlan(@Nullable Approval approval) {
            List<HasMetadata> stopping = approved.stream()
                    .flatMap(path -> plan.writers().getOrDefault(path, List.of()).stream())
                    .toList();
            record.begin(
                    runId,
                    scope.request(),
                    steps,
                    stopping.stream().map(Resources::describe).toList(),
                    approval);
        }

        void overwriteSecrets() {
            if (!plan.overwrittenSecrets().isEmpty()) {
                statuses.add(runner.run(
                        scope.toSpec().namespaces(List.of(), Map.of()).overwriteSecrets(plan.overwrittenSecrets()),
                        listener::onStatus));
            }
        }

        boolean hasDumps() {
            return pending.stream().anyMatch(path -> !path.isVolume());
        }

        boolean hasVolumes() {
            return pending.stream().anyMatch(DataPath::isVolume);
        }

        /**
         * Records that the databases are about to start, so that only this attempt may still restore their dumps. It
         * defers the dump of a database that something else has started since the plan.
         */
        void endApprovalsOfDumps() {
            for (DataPath dump : hasFailed() ? List.<DataPath>of() : filter(pending, path -> !path.isVolume())) {
                if (plan.data().get(dump) != State.EXISTING
                        && planner.dumpState(databases.find(dump).orElseThrow()) == State.EXISTING) {
                    defer(dump, "something else has started its database during the recovery");
                }
                record.update(dump, new Step(Action.Keep, ""));
            }
        }

        private void defer(DataPath dump, String cause) {
            pending.remove(dump);
            deferred.add(dump);
            failures.put(dump, cause);
        }

        private boolean hasFailed() {
            return !statuses.isEmpty() && statuses.getLast().failure() != null;
        }

        /** @param stopAfter null for all stages */
        void restore(@Nullable Stage stopAfter) {
            if (hasFailed()) {
                return;
            }
            List<DataPath> written = pending.stream()
                    .filter(path -> path.isVolume() || stopAfter == null || stopAfter == Stage.Workloads)
                    .toList();
            RestoreSpecBuilder spec = scope.toSpec()
                    .stages(stopAfter, deferred)
                    .exclude(settled)
                    // Once it exists, a PVC can get neither another PV nor another StorageClass.
                    .exclude(plan.in(State.UNBINDABLE).stream()
                            .map(volume -> "persistentvolumeclaims/" + volume.qualifiedName())
                            .toList())
                    .onConflict(
                            filter(written, path -> path.isVolume() && isOverwritten(path)), ConflictPolicy.Recreate)
                    .onConflict(filter(written, path -> !path.isVolume()), ConflictPolicy.Update);
            Restore.Status status = runner.run(spec, Recovery.this::observe);
            statuses.add(status);
            record.markRecoveredInto(requestedNamespaces());
            failures.putAll(dataChanges(status, "Failed"));
            for (DataPath path : written) {
                boolean back = path.isVolume() ? !failures.containsKey(path) && !lacksFiles(path) : isDone(path);
                pending.remove(path);
                (back ? settled : deferred).add(path);
            }
        }

        /** Defers each dump whose database does not start, or turns out to have data that the plan did not show. */
        void awaitDatabases() {
            for (DataPath dump : hasFailed() ? List.<DataPath>of() : List.copyOf(pending)) {
                findObstacle(databases.find(dump).orElseThrow()).ifPresent(cause -> defer(dump, cause));
            }
        }

        private Optional<String> findObstacle(Database database) {
            for (DataPath volume : database.identified() ? database.volumes() : List.<DataPath>of()) {
                if (deferred.contains(volume) || plan.data().get(volume) == State.UNAVAILABLE) {
                    return Optional.of("its database cannot start without " + volume);
                }
                if (!isOverwritten(database.dump()) && plan.data().containsKey(volume) && !isRestored(volume)) {
                    return Optional.of(volume + " has kept its files, which the dump would overwrite");
                }
            }
            if (!isOverwritten(database.dump())
                    && planner.findPvcOnOriginalPv(database).isPresent()) {
                return Optional.of("its database runs on its former PV, whose data may be newer");
            }
            try {
                if (!database.lacksPrerequisites()) {
                    DatabasePods.awaitReady(api, database, database.dump().namespace(), listener::onStep);
                }
                return Optional.empty();
            } catch (BackupException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }

        /** Restarts the workloads whose volumes are back. Until all dumps are in, those are only the databases and what they need. */
        void restart() {
            List<Database> awaited = plan.data().keySet().stream()
                    .filter(path -> !settled.contains(path))
                    .flatMap(path -> databases.find(path).stream())
                    .toList();
            List<ObjectPath> prerequisites = scope.startedEarly(List.copyOf(databases.all()));
            Set<String> waiting = waitingWorkloads();
            for (HasMetadata workload : ownWorkloads()) {
                boolean mayStart =
                        awaited.isEmpty() || isDatabase(workload) || prerequisites.contains(ObjectPath.of(workload));
                if (mayStart && !waiting.contains(Resources.describe(workload))) {
                    listener.onStep("restarting " + Resources.describe(workload));
                    workloads.restart(workload);
                }
            }
        }

        /** A volume whose overwriting failed before it began still has its files, so its workloads need not wait. */
        private Set<String> waitingWorkloads() {
            return plan.data().keySet().stream()
                    .filter(DataPath::isVolume)
                    .filter(path -> (steps.containsKey(path) && lacksFiles(path)) || isPartlyWritten(path))
                    .flatMap(path -> planner.users(path).stream())
                    .map(Resources::describe)
                    .collect(Collectors.toSet());
        }

        RecoveryResult result() {
            // An attempt may have been interrupted between a restart and this.
            recordedWorkloads()
                    .filter(workload -> !Workloads.wasStopped(workload))
                    .forEach(workloads::releaseFields);
            Map<Boolean, List<HasMetadata>> running =
                    ownWorkloads().stream().collect(Collectors.partitioningBy(workloads::hasReplicas));
            RecoveryPlan remaining = planner.plan();
            remaining.in(State.EXISTING).stream()
                    .filter(DataPath::isVolume)
                    .forEach(volume -> record.update(volume, new Step(Action.Keep, "")));
            return new RecoveryResult(
                    remaining,
                    failures,
                    statuses,
                    running.getOrDefault(false, List.of()),
                    running.getOrDefault(true, List.of()),
                    Map.of());
        }

        private boolean isOverwritten(DataPath path) {
            Step step = steps.get(path);
            return step != null && step.action() == Action.Overwrite;
        }

        private boolean isRestored(DataPath volume) {
            return planner.findPvc(volume)
                    .filter(pvc -> VolumeMarks.isRestoredFrom(pvc, runId))
                    .isPresent();
        }

        private boolean isPartlyWritten(DataPath volume) {
            return planner.findPvc(volume).filter(VolumeMarks::isPartlyWritten).isPresent();
        }

        private boolean lacksFiles(DataPath volume) {
            return planner.findPvc(volume)
                    .map(pvc -> VolumeMarks.isPartlyWritten(pvc) || VolumeMarks.awaits(pvc, runId))
                    .orElse(true);
        }

        private static List<DataPath> filter(Collection<DataPath> paths, Predicate<DataPath> test) {
            return paths.stream().filter(test).toList();
        }
    }
}
