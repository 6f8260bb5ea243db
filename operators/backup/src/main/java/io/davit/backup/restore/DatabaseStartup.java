package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.WorkloadResources;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import java.time.Duration;
import java.util.List;

/** Takes the databases of one restore from their creation until they can receive their dumps. */
final class DatabaseStartup {

    private static final Duration PREREQUISITE_TIMEOUT = Duration.ofMinutes(5);

    /** How long a database may take to start before it is taken to need a workload that the user has not named. */
    private static final Duration UNAIDED_TIMEOUT = Duration.ofMinutes(2);

    private final ClusterClient api;
    private final RestoreStages stages;
    private final Databases databases;
    private final RestoreFilter filter;
    private final ObjectPreparer preparer;
    private final RestoreProgress progress;

    DatabaseStartup(
            ClusterClient api,
            RestoreStages stages,
            Databases databases,
            RestoreFilter filter,
            ObjectPreparer preparer,
            RestoreProgress progress) {
        this.api = api;
        this.stages = stages;
        this.databases = databases;
        this.filter = filter;
        this.preparer = preparer;
        this.progress = progress;
    }

    void awaitPrerequisites() {
        List<ObjectPath> started = stages.objects(RestoreStage.PREREQUISITES).stream()
                .filter(each -> each.mayWrite()
                        && WorkloadResources.isServer(each.sourcePath().resource()))
                .filter(each -> WorkloadReadiness.wasReady(preparer.readOriginal(each.entry())))
                .map(PlannedAction::targetPath)
                .toList();
        WorkloadReadiness.await(api, started, PREREQUISITE_TIMEOUT, progress::beginStep)
                .forEach((path, cause) -> progress.warn(path, "did not start before the dumps: " + cause));
    }

    /** Returns whether the databases of these dumps become ready with what has been started so far. */
    boolean awaitUnaided(List<DataPath> dumps) {
        try {
            dumps.stream()
                    .flatMap(dump -> databases.find(dump).stream())
                    .filter(Database::isRestorable)
                    .forEach(database -> DatabasePods.awaitReady(
                            api,
                            database,
                            filter.targetNamespace(database.dump().namespace()),
                            UNAIDED_TIMEOUT,
                            progress::beginStep));
            return true;
        } catch (BackupException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return false;
        }
    }

    boolean mayBeUnnamedPrerequisite(PlannedAction object) {
        return !databases.isNearbyClient(object.sourcePath(), preparer.readOriginal(object.entry()));
    }
}
