package io.davit.backup;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.MissingResources;
import io.davit.backup.content.VolumeChanges;
import io.davit.backup.content.VolumeCoverage;
import io.davit.backup.verification.BackupVerifier;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.StorageStatus;
import io.davit.locations.health.LossDetector;
import io.davit.locations.retention.RetentionPolicy;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.model.json.Json;
import io.davit.operator.Now;
import io.davit.repository.Repository;
import io.davit.repository.restic.SampleLocation;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A Backup of two PVCs. The operator's decisions, gauges and repository are real; the API server and the data movers are not. */
final class SimulatedBackup {

    static final DataPath DATABASE = new DataPath(DataPath.VOLUMES_KIND, "shop", "db");
    static final DataPath UPLOADS = new DataPath(DataPath.VOLUMES_KIND, "shop", "uploads");
    static final int RETENTION = 5;
    static final int MONTHS = 6;
    static final int SCRUB_DAYS = 7;

    final SampleLocation location = new SampleLocation();
    final Backup backup = new Backup();
    final Set<DataPath> failingVolumes = new HashSet<>();
    String databaseUid = "first";
    long databaseBytes = 8 << 20;

    private PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private BackupMetrics metrics = new BackupMetrics(registry, () -> location.now);
    private Optional<LocationContents> contents = Optional.empty();
    private List<BackupRun> lastRun = List.of();

    SimulatedBackup() {
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("nightly")
                .withCreationTimestamp(location.now.toString())
                .build());
        schedule("0 3 * * *", "UTC");
    }

    void schedule(@Nullable String cron, String zone) {
        backup.setSpec(TestSpecs.backupSpec(
                "shop",
                null,
                cron,
                zone,
                false,
                Backup.ConcurrencyPolicy.Forbid,
                null,
                RETENTION,
                new Backup.Gfs(0, 0, MONTHS, 0),
                null));
    }

    /** Loses everything that is not in the status or the location. */
    void restart() {
        registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        metrics = new BackupMetrics(registry, () -> location.now);
        contents = Optional.empty();
    }

    Optional<Run> runIfDue() {
        return BackupSchedules.activeSchedule(backup)
                .flatMap(_ -> BackupSchedules.evaluate(backup, lastRun, Now.at(location.now)))
                .flatMap(ScheduleDecision::start)
                .map(this::run);
    }

    /** Each volume has a file that never changes, named after it, and one named after it and the run. */
    private Run run(Instant scheduled) {
        Repository repository = location.open();
        RunId id = new RunId(SampleLocation.SERIES, scheduled.toString());
        ObjectNode metadata = Json.object();
        List<DataPath> copied = Stream.of(DATABASE, UPLOADS)
                .filter(volume -> !failingVolumes.contains(volume))
                .toList();
        try (RunWriter writer = repository.beginRun(id)) {
            for (DataPath volume : copied) {
                long bytes = volume.equals(DATABASE) ? databaseBytes : 1 << 30;
                location.upload(volume.qualifiedName(), writer, volume.name(), volume.name() + id.name())
                        .finish(bytes);
                VolumeChanges.describe(
                        metadata, volume, volume.equals(DATABASE) ? databaseUid : "uploads", OptionalLong.of(bytes));
            }
            failingVolumes.forEach(volume -> MissingResources.addToMetadata(
                    metadata, new BackupRun.MissingResource(volume.toString(), "failed")));
            VolumeCoverage.addToMetadata(metadata, copied, failingVolumes);
            VolumeChanges.detect(metadata, repository.runs(), location.now);
            writer.commit(metadata);
        }
        repository.recordVerification(
                id,
                new BackupVerifier(Clock.fixed(location.now, ZoneOffset.UTC), false).verify(repository.openRun(id)));
        Run run = repository.findRun(id).orElseThrow();
        BackupRun resource = new BackupRun();
        resource.setMetadata(
                new ObjectMetaBuilder().withNamespace("shop").withUid(id.name()).build());
        resource.setSpec(new BackupRun.Spec(new LocalObjectReference("nightly"), scheduled));
        resource.setStatus(RunStatus.of(run));
        metrics.recordFinished(resource, resource.getStatus());
        lastRun = List.of(resource);
        return run;
    }

    /** Reads the location and applies retention, and returns the deleted runs. */
    List<Run> maintain() {
        Repository repository = location.open();
        contents = Optional.of(LocationContents.read(backup, repository, () -> location.now));
        List<Run> expired = VolumeCoverage.expiredRuns(
                RetentionPolicy.of(backup.getSpec(), ZoneOffset.UTC), repository.runs(), repository, location.now);
        expired.forEach(run -> repository.delete(run.id()));
        return expired;
    }

    String reconcileAndScrape() {
        Now now = Now.at(location.now);
        BackupHealth health = BackupHealth.of(backup, lastRun, List.of(), contents, false, now);
        backup.setStatus(health.status());
        metrics.updateGauges(backup, health, now);
        return registry.scrape();
    }

    void acknowledgeLoss() {
        Optional.ofNullable(backup.getStatus().storage())
                .map(StorageStatus::loss)
                .ifPresent(loss -> backup.getMetadata()
                        .setAnnotations(Map.of(
                                LossDetector.ACKNOWLEDGE_ANNOTATION, loss.time().toString())));
    }
}
