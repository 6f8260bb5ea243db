package io.davit.backup;

import io.davit.backup.catalog.StoredRunSynchronizer;
import io.davit.backup.git.GitLocations;
import io.davit.locations.KeyedLock;
import io.davit.locations.command.DataMover;
import io.davit.locations.health.PersistentFailures;
import io.davit.locations.location.DefaultLocation;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

/** The backup and restore controllers, wired with their shared components. */
public record BackupOperators(
        BackupController backupController,
        BackupRunController runController,
        RestoreController restoreController,
        BackupLocationController locationController,
        BackupRunDeletionController deletionController) {

    /**
     * Creates the controllers for one cluster.
     *
     * @param client a client with full permissions
     * @param api a client with the same connection
     * @param defaultLocation the default backup location
     * @param maxConcurrentRuns the maximum number of concurrent runs
     */
    public static BackupOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            int maxConcurrentRuns,
            Clock clock,
            MeterRegistry registry) {
        return of(client, api, events, defaultLocation, DataMover.DEFAULT, maxConcurrentRuns, clock, registry);
    }

    /** Creates the controllers with custom data mover settings. */
    public static BackupOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            DataMover dataMover,
            int maxConcurrentRuns,
            Clock clock,
            MeterRegistry registry) {
        return of(
                client,
                api,
                events,
                new ClusterBackupEngine(client, api, clock, dataMover),
                defaultLocation,
                FileBlobStore::new,
                maxConcurrentRuns,
                clock,
                registry);
    }

    static BackupOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            BackupEngine backupEngine,
            DefaultLocation defaultLocation,
            Function<Path, BlobStore> directoryStoreFactory,
            int maxConcurrentRuns,
            Clock clock,
            MeterRegistry registry) {
        String namespace = Objects.requireNonNullElse(client.getNamespace(), "default");
        LocationResolver locations =
                new LocationResolver(api, events, defaultLocation, namespace, directoryStoreFactory, clock);
        GitLocations git = new GitLocations(locations, clock);
        LocationGarbageCollector garbageCollector =
                new LocationGarbageCollector(api, namespace, UUID.randomUUID().toString(), clock);
        KeyedLock seriesLock = new KeyedLock();
        StoredRunSynchronizer storedRuns = new StoredRunSynchronizer(api, locations);
        RetentionTask retentionTask =
                new RetentionTask(api, locations, git, seriesLock, storedRuns, garbageCollector, clock);
        RestoreHistory history = new RestoreHistory(api, namespace);
        BackupMetrics metrics = new BackupMetrics(registry, clock);
        Gauge.builder("davit.backup.operator", () -> 1)
                .description("Always 1 while the backup operator is running")
                .register(registry);
        return new BackupOperators(
                new BackupController(retentionTask, metrics, new PersistentFailures(clock)),
                new BackupRunController(
                        new BackupTask(
                                api,
                                locations,
                                git,
                                backupEngine,
                                retentionTask,
                                new VolumeGuard(api, namespace, System.getenv("HOSTNAME")),
                                clock,
                                maxConcurrentRuns),
                        metrics),
                new RestoreController(new RestoreTask(api, locations, backupEngine, history, clock), history),
                new BackupLocationController(
                        locations, git, storedRuns, garbageCollector, new PersistentFailures(clock)),
                new BackupRunDeletionController(
                        new RunDeletionTask(api, locations, seriesLock, storedRuns, garbageCollector, clock), clock));
    }

    /** Returns the annotated operators. */
    public List<Object> controllers() {
        return List.of(backupController, runController, restoreController, locationController, deletionController);
    }
}
