package io.davit.etcd;

import io.davit.crds.backup.StorageStatus;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The metrics of the etcd snapshot operator. */
final class EtcdMetrics {

    private static final String METRIC_PREFIX = "davit.etcd.";
    private static final List<String> RESULT_TAG_VALUES = List.of("verified", "different", "failed");

    /**
     * Each schedule is reconciled hourly. One that has not been for this long was deleted, and its metrics are removed.
     */
    private static final Duration GAUGE_TTL = Duration.ofHours(3);

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<String, ScheduleGauges> gaugesBySchedule = new ConcurrentHashMap<>();

    EtcdMetrics(MeterRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
        Gauge.builder(METRIC_PREFIX + "snapshot.operator", () -> 1)
                .description("Always 1 while the etcd snapshot operator is running")
                .register(registry);
    }

    /** The metric values of one schedule. */
    private static final class ScheduleGauges {
        private volatile Instant lastReconcileTime = Instant.EPOCH;
        private volatile @Nullable Instant lastVerifiedTime;
        private volatile @Nullable Instant dueTime;
        private volatile @Nullable Instant lastRecordedTime;
        private volatile Duration overdue = Duration.ZERO;
        private volatile boolean blocked;
        private volatile boolean storeChanged;
        private volatile Optional<StorageStatus> storage = Optional.empty();
    }

    void updateGauges(
            EtcdSnapshotSchedule schedule,
            EtcdSnapshotSchedule.Status status,
            Duration overdue,
            boolean blocked,
            boolean storeChanged) {
        ScheduleGauges gauges = gaugesFor(schedule);
        gauges.overdue = overdue;
        gauges.blocked = blocked;
        gauges.storeChanged = storeChanged;
        gauges.storage = Optional.ofNullable(status.storage());
        gauges.lastReconcileTime = clock.instant();
        gauges.lastVerifiedTime = status.lastVerifiedTime() == null
                ? Instant.parse(schedule.getMetadata().getCreationTimestamp())
                : status.lastVerifiedTime();
        gauges.dueTime = status.lastScheduleTime();
        if (!schedule.getSpec().keepChanges() || schedule.getSpec().etcd() == null) {
            gauges.lastRecordedTime = null;
        } else if (gauges.lastRecordedTime == null) {
            gauges.lastRecordedTime = clock.instant();
        }
    }

    /** Records that all changes up to a time are stored. */
    void updateLastRecordedTime(EtcdSnapshotSchedule schedule, Instant time) {
        gaugesFor(schedule).lastRecordedTime = time;
    }

    private ScheduleGauges gaugesFor(EtcdSnapshotSchedule schedule) {
        return gaugesBySchedule.computeIfAbsent(
                Cache.metaNamespaceKeyFunc(schedule), _ -> registerGauges(schedule.getMetadata()));
    }

    private ScheduleGauges registerGauges(ObjectMeta schedule) {
        ScheduleGauges gauges = new ScheduleGauges();
        Tags tags = tags(schedule.getNamespace(), schedule.getName());
        // Register the counters at zero, because Prometheus sees no increase in a counter that starts at 1.
        RESULT_TAG_VALUES.forEach(result -> snapshotCounter(tags, result));
        registerAgeGauge(
                "verified.age",
                "Time since the newest verified snapshot started",
                tags,
                gauges,
                each -> each.lastVerifiedTime);
        registerAgeGauge("due.age", "Time since a snapshot was last due", tags, gauges, each -> each.dueTime);
        registerAgeGauge(
                "changes.age",
                "Time since all etcd changes were last known to be recorded; newer changes would be lost",
                tags,
                gauges,
                each -> each.lastRecordedTime);
        registerGauge(
                "overdue.seconds",
                "Time since a snapshot newer than the newest verified one was due",
                tags,
                gauges,
                each -> each.overdue.toSeconds());
        registerGauge(
                "blocked",
                "1 if the schedule is invalid or the location is unusable",
                tags,
                gauges,
                each -> each.blocked ? 1 : 0);
        registerGauge(
                "damaged.snapshots",
                "Snapshots in the location that are damaged",
                tags,
                gauges,
                each -> each.storage.map(StorageStatus::damagedRuns).orElse(0));
        registerGauge(
                "unacknowledged.loss",
                "1 if snapshots have disappeared or been damaged, until that is acknowledged",
                tags,
                gauges,
                each -> each.storage.map(StorageStatus::loss).isPresent() ? 1 : 0);
        registerGauge(
                "store.changed",
                "1 if etcd was replaced or has collapsed in size in the last week",
                tags,
                gauges,
                each -> each.storeChanged ? 1 : 0);
        return gauges;
    }

    private void registerGauge(
            String name, String description, Tags tags, ScheduleGauges gauges, ToDoubleFunction<ScheduleGauges> value) {
        Gauge.builder(METRIC_PREFIX + name, () -> isStale(gauges) ? Double.NaN : value.applyAsDouble(gauges))
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private boolean isStale(ScheduleGauges gauges) {
        return gauges.lastReconcileTime.plus(GAUGE_TTL).isBefore(clock.instant());
    }

    private void registerAgeGauge(
            String name,
            String description,
            Tags tags,
            ScheduleGauges gauges,
            Function<ScheduleGauges, @Nullable Instant> since) {
        Gauge.builder(METRIC_PREFIX + name, gauges, each -> {
                    Instant time = since.apply(each);
                    return time == null || isStale(each)
                            ? Double.NaN
                            : Duration.between(time, clock.instant()).toMillis() / 1000.0;
                })
                .description(description)
                .baseUnit("seconds")
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    void recordFinished(EtcdSnapshot snapshot, EtcdSnapshot.Status status) {
        LocalObjectReference schedule = snapshot.getSpec().scheduleRef();
        Tags tags = tags(snapshot.getMetadata().getNamespace(), schedule == null ? "" : schedule.getName());
        snapshotCounter(tags, resultTag(status)).increment();
        if (status.startTime() != null && status.completionTime() != null) {
            Timer.builder(METRIC_PREFIX + "snapshot.duration")
                    .description("Duration of snapshots")
                    .tags(tags)
                    .register(registry)
                    .record(Duration.between(status.startTime(), status.completionTime()));
        }
    }

    private Counter snapshotCounter(Tags tags, String result) {
        return Counter.builder(METRIC_PREFIX + "snapshots")
                .description("Finished snapshots, by result")
                .tags(tags.and("result", result))
                .register(registry);
    }

    private static String resultTag(EtcdSnapshot.Status status) {
        if (status.failure() != null) {
            return "failed";
        }
        return status.verification() != null && status.verification().passed() ? "verified" : "different";
    }

    private static Tags tags(@Nullable String namespace, String schedule) {
        return Tags.of("namespace", String.valueOf(namespace), "schedule", schedule);
    }
}
