package io.davit.etcd;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The metrics of the etcd snapshot operator. */
final class EtcdMetrics {

    private static final String NAME = "davit.etcd.";
    private static final List<String> RESULTS = List.of("verified", "different", "failed");

    /**
     * Each schedule is reconciled hourly. One that has not been for this long was deleted, and its metrics are removed.
     */
    private static final Duration GONE = Duration.ofHours(3);

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<String, Shown> schedules = new ConcurrentHashMap<>();

    EtcdMetrics(MeterRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
        Gauge.builder(NAME + "snapshot.operator", () -> 1)
                .description("Always 1 while the etcd snapshot operator is running")
                .register(registry);
    }

    /** The metric values of one schedule. */
    private static final class Shown {
        private volatile Instant seen = Instant.EPOCH;
        private volatile @Nullable Instant verified;
        private volatile @Nullable Instant due;
        private volatile @Nullable Instant followed;
    }

    void show(EtcdSnapshotSchedule schedule, EtcdSnapshotSchedule.Status status) {
        Shown shown = shown(schedule);
        shown.seen = clock.instant();
        shown.verified = status.lastVerifiedTime() == null
                ? Instant.parse(schedule.getMetadata().getCreationTimestamp())
                : status.lastVerifiedTime();
        shown.due = status.lastScheduleTime();
        if (!schedule.getSpec().keepChanges() || schedule.getSpec().etcd() == null) {
            shown.followed = null;
        } else if (shown.followed == null) {
            shown.followed = clock.instant();
        }
    }

    /** Records that all changes up to now are stored. */
    void followed(EtcdSnapshotSchedule schedule) {
        shown(schedule).followed = clock.instant();
    }

    private Shown shown(EtcdSnapshotSchedule schedule) {
        return schedules.computeIfAbsent(Cache.metaNamespaceKeyFunc(schedule), _ -> register(schedule.getMetadata()));
    }

    private Shown register(ObjectMeta schedule) {
        Shown shown = new Shown();
        Tags tags = tags(schedule.getNamespace(), schedule.getName());
        // Register the counters at zero, because Prometheus sees no increase in a counter that starts at 1.
        RESULTS.forEach(result -> snapshots(tags, result));
        age("verified.age", "Time since the newest verified snapshot started", tags, shown, each -> each.verified);
        age("due.age", "Time since a snapshot was last due", tags, shown, each -> each.due);
        age(
                "changes.age",
                "Time since all etcd changes were last known to be recorded; newer changes would be lost",
                tags,
                shown,
                each -> each.followed);
        return shown;
    }

    private void age(
            String name, String description, Tags tags, Shown shown, Function<Shown, @Nullable Instant> since) {
        Gauge.builder(NAME + name, shown, each -> {
                    Instant time = since.apply(each);
                    return time == null || each.seen.plus(GONE).isBefore(clock.instant())
                            ? Double.NaN
                            : Duration.between(time, clock.instant()).toMillis() / 1000.0;
                })
                .description(description)
                .baseUnit("seconds")
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    void ended(EtcdSnapshot snapshot, EtcdSnapshot.Status status) {
        LocalObjectReference schedule = snapshot.getSpec().scheduleRef();
        Tags tags = tags(snapshot.getMetadata().getNamespace(), schedule == null ? "" : schedule.getName());
        snapshots(tags, result(status)).increment();
        if (status.startTime() != null && status.completionTime() != null) {
            Timer.builder(NAME + "snapshot.duration")
                    .description("Duration of snapshots")
                    .tags(tags)
                    .register(registry)
                    .record(Duration.between(status.startTime(), status.completionTime()));
        }
    }

    private Counter snapshots(Tags tags, String result) {
        return Counter.builder(NAME + "snapshots")
                .description("Finished snapshots, by result")
                .tags(tags.and("result", result))
                .register(registry);
    }

    private static String result(EtcdSnapshot.Status status) {
        if (status.failure() != null) {
            return "failed";
        }
        return status.verification() != null && status.verification().passed() ? "verified" : "different";
    }

    private static Tags tags(@Nullable String namespace, String schedule) {
        return Tags.of("namespace", String.valueOf(namespace), "schedule", schedule);
    }
}
