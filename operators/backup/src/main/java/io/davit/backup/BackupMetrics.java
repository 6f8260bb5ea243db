package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.operator.Now;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The metrics of the backup operator. */
final class BackupMetrics {

    private static final int MAX_RECORDED_RUN_UIDS = 100;
    private static final String METRIC_PREFIX = "davit.backup.";
    private static final List<String> RESULT_TAG_VALUES =
            List.of("verified", "partial", "different", "failed", "written");

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<String, BackupGauges> gaugesByBackup = new ConcurrentHashMap<>();

    /** The runs that ended last. A run is reported again if its status could not be written. */
    private final LinkedHashSet<String> recordedRunUids = new LinkedHashSet<>();

    BackupMetrics(MeterRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
    }

    void updateGauges(Backup backup, BackupHealth health, Now now) {
        gaugesByBackup
                .computeIfAbsent(Cache.metaNamespaceKeyFunc(backup), _ -> {
                    Tags tags = tags(
                            backup.getMetadata().getNamespace(),
                            backup.getMetadata().getName());
                    // Register the counters at zero: Prometheus detects no increase in a counter that starts at 1.
                    RESULT_TAG_VALUES.forEach(result -> runCounter(tags, result));
                    return new BackupGauges(registry, tags, clock);
                })
                .update(health, now);
    }

    synchronized void recordFinished(BackupRun run, BackupRun.Status status) {
        if (!recordedRunUids.add(run.getMetadata().getUid())) {
            return;
        }
        if (recordedRunUids.size() > MAX_RECORDED_RUN_UIDS) {
            recordedRunUids.removeFirst();
        }
        Tags tags =
                tags(run.getMetadata().getNamespace(), run.getSpec().backupRef().getName());
        runCounter(tags, resultTag(status)).increment();
        if (status.startTime() != null && status.completionTime() != null) {
            Timer.builder(METRIC_PREFIX + "run.duration")
                    .description("Duration of backup runs")
                    .tags(tags)
                    .register(registry)
                    .record(Duration.between(status.startTime(), status.completionTime()));
        }
        if (status.bytes() != null && status.storedBytes() != null) {
            DistributionSummary.builder(METRIC_PREFIX + "run.size.bytes")
                    .description("Size of the data that a run backed up")
                    .tags(tags)
                    .register(registry)
                    .record(status.bytes());
            DistributionSummary.builder(METRIC_PREFIX + "run.stored.bytes")
                    .description("Bytes that a run added to its location")
                    .tags(tags)
                    .register(registry)
                    .record(status.storedBytes());
        }
    }

    private Counter runCounter(Tags tags, String result) {
        return Counter.builder(METRIC_PREFIX + "runs")
                .description("Finished runs, by result")
                .tags(tags.and("result", result))
                .register(registry);
    }

    private static String resultTag(BackupRun.Status status) {
        if (status.failure() != null) {
            return "failed";
        }
        if (status.verification() != null && !status.verification().passed()) {
            return "different";
        }
        return RunStatus.isPartial(status) ? "partial" : status.verification() == null ? "written" : "verified";
    }

    private static Tags tags(@Nullable String namespace, String backup) {
        return Tags.of("namespace", String.valueOf(namespace), "backup", backup);
    }
}
