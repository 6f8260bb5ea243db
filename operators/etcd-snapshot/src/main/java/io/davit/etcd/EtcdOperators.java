package io.davit.etcd;

import io.davit.etcd.repository.EmbeddedStoreSource;
import io.davit.locations.command.DataMover;
import io.davit.locations.health.PersistentFailures;
import io.davit.locations.location.DefaultLocation;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.blobstore.FileBlobStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** The etcd controllers, wired with their shared components. */
public record EtcdOperators(
        EtcdSnapshotController snapshotController,
        EtcdSnapshotScheduleController scheduleController,
        EtcdMaintenanceController maintenanceController,
        EtcdRestoreController restoreController,
        LocationStatusController locationStatusController)
        implements AutoCloseable {

    /**
     * Creates the controllers for one cluster.
     *
     * @param defaultLocation the storage for snapshots that specify no location
     * @param store the source of snapshots that specify no etcd; null if there is none
     * @param scratchDirectory the directory for test restores, with space for two databases
     */
    public static EtcdOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            @Nullable EmbeddedStoreSource store,
            Path scratchDirectory,
            Clock clock,
            MeterRegistry registry) {
        return of(client, api, events, defaultLocation, DataMover.DEFAULT, store, scratchDirectory, clock, registry);
    }

    /** Creates the controllers with custom settings for the pods that write to PVCs. */
    public static EtcdOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            DataMover dataMover,
            @Nullable EmbeddedStoreSource store,
            Path scratchDirectory,
            Clock clock,
            MeterRegistry registry) {
        LocationResolver locations = new LocationResolver(
                api,
                events,
                defaultLocation,
                Objects.requireNonNullElse(client.getNamespace(), "default"),
                FileBlobStore::new,
                clock);
        EtcdClientFactory factory = new EtcdClientFactory(api);
        EtcdMetrics metrics = new EtcdMetrics(registry, clock);
        Semaphore permit = new Semaphore(1, true);
        return new EtcdOperators(
                new EtcdSnapshotController(
                        new SnapshotTask(factory, locations, store, scratchDirectory, permit, clock), metrics),
                new EtcdSnapshotScheduleController(
                        new DeltaRecorder(api, factory, locations, metrics, clock),
                        new SnapshotRetention(api, locations, permit, clock),
                        metrics,
                        new PersistentFailures(clock)),
                new EtcdMaintenanceController(factory, clock),
                new EtcdRestoreController(
                        new QuorumRecovery(client, dataMover, locations, scratchDirectory, permit, clock),
                        new MemberReplacement(client, dataMover, factory),
                        new RestoreHistory(locations),
                        clock),
                new LocationStatusController(locations, clock));
    }

    /** Returns the operators for a process in which the backup operator reports the status of BackupLocations. */
    public List<Object> controllers() {
        return List.of(snapshotController, scheduleController, maintenanceController, restoreController);
    }

    /** Stops the recording of changes, which continues when the controllers lose the leadership. */
    @Override
    public void close() {
        scheduleController.stopRecording();
    }
}
