package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.model.cron.CronSchedule;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The metrics of the backup operator. */
final class BackupMetrics {

    private static final int MAX_RECORDED_RUN_UIDS = 100;
    private static final String METRIC_PREFIX = "davit.backup.";
    private static final List<String> RESULT_TAG_VALUES =
            List.of("verified", "partial", "different", "failed", "written");

    /**
     * Every Backup is reconciled hourly. One that was not seen for this long has been deleted, and its meters are
     * removed.
     */
    private static final Duration STALE_AFTER = Duration.ofHours(3);

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<String, BackupGauges> gaugesByBackup = new ConcurrentHashMap<>();

    /** The runs that ended last. A run is reported again if its status could not be written. */
    private final LinkedHashSet<String> recordedRunUids = new LinkedHashSet<>();

    BackupMetrics(MeterRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /**
     * The state of a Backup at one point in time.
     *
     * @param lastVerified the start time of the latest verified run, or the Backup's creation time if there is none
     * @param interval the time between two scheduled runs; null without a schedule
     */
    private record GaugeValues(
            Instant observedAt,
            Instant lastVerified,
            @Nullable Duration interval,
            long missedRunCount) {}

    private static final class BackupGauges {
        private volatile GaugeValues observation;

        BackupGauges(GaugeValues observation) {
            this.observation = observation;
        }
    }

    void updateGauges(Backup backup, Backup.Status status, Instant now) {
        Instant created = Instant.parse(backup.getMetadata().getCreationTimestamp());
        GaugeValues observation = new GaugeValues(
                now,
                status.lastVerifiedTime() == null ? created : status.lastVerifiedTime(),
                scheduleInterval(backup, now).orElse(null),
                status.missedRuns());
        String key = Cache.metaNamespaceKeyFunc(backup);
        gaugesByBackup.computeIfAbsent(
                        key, ignored -> registerGauges(backup.getMetadata(), new BackupGauges(observation)))
                .observation = observation;
    }

    private static Optional<Duration> scheduleInterval(Backup backup, Instant now) {
        Optional<CronSchedule> schedule =
                backup.getSpec().suspend() ? Optional.empty() : BackupSchedules.parseSchedule(backup);
        return schedule.flatMap(times ->
                times.after(now).flatMap(next -> times.after(next).map(after -> Duration.between(next, after))));
    }

    private BackupGauges registerGauges(ObjectMeta backup, BackupGauges gauges) {
        Tags tags = tags(backup.getNamespace(), backup.getName());
        // Register the counters at zero: Prometheus detects no increase in a counter that starts at 1.
        RESULT_TAG_VALUES.forEach(result -> runCounter(tags, result));
        registerGauge(
                "verified.age",
                "Time since the newest verified run started",
                tags,
                gauges,
                observation -> Duration.between(observation.lastVerified(), clock.instant())
                        .toSeconds());
        registerGauge(
                "interval",
                "Interval between scheduled runs",
                tags,
                gauges,
                observation -> observation.interval() == null
                        ? Double.NaN
                        : observation.interval().toSeconds());
        Gauge.builder(METRIC_PREFIX + "missed.runs", gauges, each -> gaugeValue(each, GaugeValues::missedRunCount))
                .description("Scheduled runs that missed their start deadline")
                .tags(tags)
                .register(registry);
        return gauges;
    }

    private void registerGauge(
            String name, String description, Tags tags, BackupGauges gauges, ToDoubleFunction<GaugeValues> value) {
        Gauge.builder(METRIC_PREFIX + name, gauges, each -> gaugeValue(each, value))
                .description(description)
                .baseUnit("seconds")
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    private double gaugeValue(BackupGauges gauges, ToDoubleFunction<GaugeValues> value) {
        GaugeValues observation = gauges.observation;
        return observation.observedAt().plus(STALE_AFTER).isBefore(clock.instant())
                ? Double.NaN
                : value.applyAsDouble(observation);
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
