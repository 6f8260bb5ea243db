package io.davit.backup;

import io.davit.backup.git.GitLocations;
import io.davit.copies.command.DataMover;
import io.davit.copies.location.Home;
import io.davit.copies.location.Locations;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.repository.blobstore.DirectoryPlace;
import io.davit.repository.blobstore.Place;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The backup and restore controllers, wired with their shared components. */
public record BackupOperators(BackupPlans backups, BackupRuns runs, Restores restores, BackupLocations locations) {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /**
     * Creates the controllers for one cluster.
     *
     * @param client a client with full permissions
     * @param home the default backup location
     * @param most the maximum number of concurrent runs
     */
    public static BackupOperators of(
            KubernetesClient client,
            KubernetesJson json,
            Home home,
            int most,
            OperatorClock clock,
            MeterRegistry registry) {
        return of(client, json, home, DataMover.DEFAULT, most, clock, registry);
    }

    /** Creates the controllers with custom data mover settings. */
    public static BackupOperators of(
            KubernetesClient client,
            KubernetesJson json,
            Home home,
            DataMover mover,
            int most,
            OperatorClock clock,
            MeterRegistry registry) {
        ApiClient api = new ApiClient(client, json, PATIENCE);
        return of(
                client,
                api,
                new ClusterCopier(client, api, clock, mover),
                home,
                DirectoryPlace::new,
                most,
                clock,
                registry);
    }

    static BackupOperators of(
            KubernetesClient client,
            ApiClient api,
            Copier copier,
            Home home,
            Function<Path, Place> directories,
            int most,
            OperatorClock clock,
            MeterRegistry registry) {
        String namespace = Objects.requireNonNullElse(client.getNamespace(), "default");
        Locations locations = new Locations(api, new EventRecorder(api, clock), home, namespace, directories, clock);
        GitLocations git = new GitLocations(locations, clock);
        GarbageCollection garbage =
                new GarbageCollection(api, namespace, UUID.randomUUID().toString(), clock);
        Housekeeping housekeeping = new Housekeeping(api, locations, git, garbage, clock);
        BackupMeters meters = new BackupMeters(registry, clock);
        Gauge.builder("davit.backup.operator", () -> 1)
                .description("Always 1 while the backup operator is running")
                .register(registry);
        return new BackupOperators(
                new BackupPlans(housekeeping, meters),
                new BackupRuns(new Copying(api, locations, git, copier, housekeeping, clock, most), meters),
                new Restores(new Restoring(locations, copier, clock)),
                new BackupLocations(locations, git));
    }

    /** Returns the controllers, keyed by their operator plans. */
    public Map<OperatorPlan, Object> plans() {
        return Stream.of(backups, runs, restores, locations)
                .collect(Collectors.toMap(operator -> OperatorPlan.of(operator.getClass()), Function.identity()));
    }
}
