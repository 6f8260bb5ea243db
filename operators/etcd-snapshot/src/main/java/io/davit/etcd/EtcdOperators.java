package io.davit.etcd;

import io.davit.copies.command.DataMover;
import io.davit.copies.location.Home;
import io.davit.copies.location.Locations;
import io.davit.etcd.copy.OwnStore;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.repository.blobstore.DirectoryPlace;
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
        EtcdSnapshots snapshots,
        EtcdSnapshotSchedules schedules,
        EtcdMaintenances maintenances,
        EtcdRestores restores,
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
            Home home,
            @Nullable OwnStore store,
            Path scratch,
            OperatorClock clock,
            MeterRegistry registry) {
        return of(client, json, home, DataMover.DEFAULT, store, scratch, clock, registry);
    }

    /** Creates the controllers with custom settings for the pods that write to PVCs. */
    public static EtcdOperators of(
            KubernetesClient client,
            KubernetesJson json,
            Home home,
            DataMover mover,
            @Nullable OwnStore store,
            Path scratch,
            OperatorClock clock,
            MeterRegistry registry) {
        ApiClient api = new ApiClient(client, json, PATIENCE);
        Locations locations = new Locations(
                api,
                new EventRecorder(api, clock),
                home,
                Objects.requireNonNullElse(client.getNamespace(), "default"),
                DirectoryPlace::new,
                clock);
        Clusters clusters = new Clusters(api);
        EtcdMeters meters = new EtcdMeters(registry, clock);
        Semaphore turn = new Semaphore(1, true);
        return new EtcdOperators(
                new EtcdSnapshots(new Taking(clusters, locations, store, scratch, turn, clock), meters),
                new EtcdSnapshotSchedules(
                        new Following(clusters, locations, meters, clock),
                        new Expiry(api, locations, turn, clock),
                        meters),
                new EtcdMaintenances(clusters, clock),
                new EtcdRestores(
                        new Rebuilding(client, mover, locations, scratch, turn, clock),
                        new Replacing(client, mover, clusters),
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
