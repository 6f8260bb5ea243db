package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.DrillSchedule;
import io.davit.crds.backup.StorageStatus;
import io.davit.locations.health.Demand;
import io.davit.operator.Now;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The gauges of one Backup. Only ages advance between reconciliations, so a deleted Backup never becomes overdue. */
final class BackupGauges {

    private static final String METRIC_PREFIX = "davit.backup.";

    /** Every Backup is reconciled hourly. One that was not seen for this long has been deleted, and has no values. */
    private static final Duration STALE_AFTER = Duration.ofHours(3);

    private record Key(String name, Tags tags) {}

    private final MeterRegistry registry;
    private final Tags backupTags;
    private final InstantSource clock;
    private final Map<Key, DoubleSupplier> values = new ConcurrentHashMap<>();
    private final Map<Key, Gauge> registered = new HashMap<>();
    private final Set<Key> outdated = new HashSet<>();
    private volatile Instant updateTime = Instant.EPOCH;

    BackupGauges(MeterRegistry registry, Tags backupTags, InstantSource clock) {
        this.registry = registry;
        this.backupTags = backupTags;
        this.clock = clock;
    }

    synchronized void update(BackupHealth health, Now now) {
        outdated.addAll(registered.keySet());
        updateBackup(health, now);
        health.volumes().forEach(volume -> updateVolume(volume, health.demand(), now));
        Optional.ofNullable(health.status().storage()).ifPresent(this::updateStorage);
        Optional.ofNullable(health.status().drill()).ifPresent(drill -> updateDrill(drill, health.drillDemand(), now));
        updateTime = now.instant();
        outdated.forEach(key -> registry.remove(Objects.requireNonNull(registered.remove(key))));
        values.keySet().removeAll(outdated);
        outdated.clear();
    }

    private void updateBackup(BackupHealth health, Now now) {
        Demand demand = health.demand();
        Instant verified = health.status().lastVerifiedTime();
        double interval = demand.schedule()
                .flatMap(times -> times.after(now.instant())
                        .flatMap(next -> times.after(next).map(after ->
                                (double) Duration.between(next, after).toSeconds())))
                .orElse(Double.NaN);
        setSeconds(
                "verified.age",
                "Time since the newest verified run in the location started",
                backupTags,
                age(verified, demand));
        setSeconds(
                "overdue",
                "Time since a run newer than the newest verified one was due",
                backupTags,
                demand.overdue(verified, now)::toSeconds);
        setSeconds("interval", "Interval between scheduled runs", backupTags, () -> interval);
        set(
                "missed.runs",
                "Scheduled runs that missed their start deadline",
                backupTags,
                health.status().missedRuns());
        set(
                "blocked",
                "1 if the schedule is invalid or the location is unusable",
                backupTags,
                health.blocked() ? 1 : 0);
        health.bytes().ifPresent(bytes -> set("size.bytes", "Size of the latest successful run", backupTags, bytes));
    }

    private void updateStorage(StorageStatus storage) {
        set("damaged.runs", "Runs in the location that are damaged", backupTags, storage.damagedRuns());
        set(
                "unacknowledged.loss",
                "1 if runs have disappeared or been damaged, until that is acknowledged",
                backupTags,
                storage.loss() == null ? 0 : 1);
    }

    private void updateVolume(Backup.VolumeStatus volume, Demand demand, Now now) {
        Tags volumeTags = backupTags.and("volume", volume.name());
        setSeconds(
                "volume.verified.age",
                "Time since the newest intact backup of a PVC started",
                volumeTags,
                age(volume.lastVerifiedTime(), demand));
        setSeconds(
                "volume.overdue",
                "Time since a newer backup of a PVC was due",
                volumeTags,
                demand.overdue(volume.lastVerifiedTime(), now)::toSeconds);
        set(
                "volume.changed",
                "1 for a week after a PVC was replaced or has collapsed in size",
                volumeTags,
                volume.warning() == null ? 0 : 1);
    }

    private void updateDrill(DrillSchedule.Status drill, Demand demand, Now now) {
        setSeconds(
                "drill.overdue",
                "Time since a drill newer than the last successful one was due",
                backupTags,
                demand.overdue(drill.lastSuccessTime(), now)::toSeconds);
        if (drill.lastSuccessTime() != null && drill.lastSuccessSeconds() != null) {
            setSeconds(
                    "drill.last.success.timestamp",
                    "Time at which the last successful drill finished",
                    backupTags,
                    drill.lastSuccessTime()::getEpochSecond);
            setSeconds(
                    "drill.last.success.duration",
                    "Duration of the last successful drill",
                    backupTags,
                    drill.lastSuccessSeconds()::doubleValue);
        }
    }

    private DoubleSupplier age(@Nullable Instant time, Demand demand) {
        return () -> Duration.between(Objects.requireNonNullElse(time, demand.since()), clock.instant())
                .toSeconds();
    }

    private void setSeconds(String name, String description, Tags tags, DoubleSupplier value) {
        put(
                new Key(name, tags),
                value,
                key -> Gauge.builder(METRIC_PREFIX + name, () -> read(key))
                        .description(description)
                        .baseUnit("seconds")
                        .tags(tags)
                        .register(registry));
    }

    private void set(String name, String description, Tags tags, long value) {
        put(
                new Key(name, tags),
                () -> value,
                key -> Gauge.builder(METRIC_PREFIX + name, () -> read(key))
                        .description(description)
                        .tags(tags)
                        .register(registry));
    }

    private void put(Key key, DoubleSupplier value, Function<Key, Gauge> registration) {
        values.put(key, value);
        registered.computeIfAbsent(key, registration);
        outdated.remove(key);
    }

    private double read(Key key) {
        DoubleSupplier value = values.get(key);
        return value == null || updateTime.plus(STALE_AFTER).isBefore(clock.instant())
                ? Double.NaN
                : value.getAsDouble();
    }
}
