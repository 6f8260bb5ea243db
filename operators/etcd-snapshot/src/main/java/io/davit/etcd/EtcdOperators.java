package io.davit.etcd;

import io.davit.etcd.repository.EmbeddedStoreSource;
import io.davit.locations.command.DataMover;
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
        EtcdSnapshotController snapshots,
        EtcdSnapshotScheduleController schedules,
        EtcdMaintenanceController maintenances,
        EtcdRestoreController restores,
        LocationStatusController locations) {

    /**
     * Creates the controllers for one cluster.
     *
     * @param defaultLocation the storage for snapshots that specify no location
     * @param store the source of snapshots that specify no etcd; null if there is none
     * @param scratch the directory for test restores, with space for two databases
     */
    public static EtcdOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            @Nullable EmbeddedStoreSource store,
            Path scratch,
            Clock clock,
            MeterRegistry registry) {
        return of(client, api, events, defaultLocation, DataMover.DEFAULT, store, scratch, clock, registry);
    }

    /** Creates the controllers with custom settings for the pods that write to PVCs. */
    public static EtcdOperators of(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            DefaultLocation defaultLocation,
            DataMover mover,
            @Nullable EmbeddedStoreSource store,
            Path scratch,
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
        EtcdMetrics meters = new EtcdMetrics(registry, clock);
        Semaphore permit = new Semaphore(1, true);
        return new EtcdOperators(
                new EtcdSnapshotController(new SnapshotTask(factory, locations, store, scratch, permit, clock), meters),
                new EtcdSnapshotScheduleController(
                        new DeltaRecorder(factory, locations, meters, clock),
                        new SnapshotRetention(api, locations, permit, clock),
                        meters),
                new EtcdMaintenanceController(factory, clock),
                new EtcdRestoreController(
                        new QuorumRecovery(client, mover, locations, scratch, permit, clock),
                        new MemberReplacement(client, mover, factory),
                        new RestoreHistory(locations),
                        clock),
                new LocationStatusController(locations, clock));
    }

    /** Returns the operators for a process in which the backup operator reports the status of BackupLocations. */
    public List<Object> all() {
        return List.of(snapshots, schedules, maintenances, restores);
    }
}
