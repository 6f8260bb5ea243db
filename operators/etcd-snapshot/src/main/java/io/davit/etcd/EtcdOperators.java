package io.davit.etcd;

import io.davit.copies.command.DataMover;
import io.davit.copies.location.DefaultLocation;
import io.davit.copies.location.LocationResolver;
import io.davit.etcd.copy.EmbeddedStoreSource;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.repository.blobstore.FileBlobStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The etcd controllers, wired with their shared components. */
public record EtcdOperators(
        EtcdSnapshotController snapshots,
        EtcdSnapshotScheduleController schedules,
        EtcdMaintenanceController maintenances,
        EtcdRestoreController restores,
        LocationStatusController locations) {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /**
     * Creates the controllers for one cluster.
     *
     * @param home the storage for snapshots that specify no location
     * @param store the source of snapshots that specify no etcd; null if there is none
     * @param scratch the directory for test restores, with space for two databases
     */
    public static EtcdOperators of(
            KubernetesClient client,
            KubernetesJson json,
            DefaultLocation home,
            @Nullable EmbeddedStoreSource store,
            Path scratch,
            OperatorClock clock,
            MeterRegistry registry) {
        return of(client, json, home, DataMover.DEFAULT, store, scratch, clock, registry);
    }

    /** Creates the controllers with custom settings for the pods that write to PVCs. */
    public static EtcdOperators of(
            KubernetesClient client,
            KubernetesJson json,
            DefaultLocation home,
            DataMover mover,
            @Nullable EmbeddedStoreSource store,
            Path scratch,
            OperatorClock clock,
            MeterRegistry registry) {
        ApiClient api = new ApiClient(client, json, PATIENCE);
        LocationResolver locations = new LocationResolver(
                api,
                new EventRecorder(api, clock),
                home,
                Objects.requireNonNullElse(client.getNamespace(), "default"),
                FileBlobStore::new,
                clock);
        EtcdClientFactory factory = new EtcdClientFactory(api);
        EtcdMetrics meters = new EtcdMetrics(registry, clock);
        Semaphore turn = new Semaphore(1, true);
        return new EtcdOperators(
                new EtcdSnapshotController(new SnapshotTask(factory, locations, store, scratch, turn, clock), meters),
                new EtcdSnapshotScheduleController(
                        new DeltaRecorder(factory, locations, meters, clock),
                        new SnapshotRetention(api, locations, turn, clock),
                        meters),
                new EtcdMaintenanceController(factory, clock),
                new EtcdRestoreController(
                        new QuorumRecovery(client, mover, locations, scratch, turn, clock),
                        new MemberReplacement(client, mover, factory),
                        new RestoreHistory(locations, json),
                        clock),
                new LocationStatusController(locations));
    }

    /** Returns the operators for a process in which the backup operator reports the status of BackupLocations. */
    public Map<OperatorPlan, Object> plans() {
        return Stream.of(snapshots, schedules, maintenances, restores)
                .collect(Collectors.toMap(operator -> OperatorPlan.of(operator.getClass()), Function.identity()));
    }
}
