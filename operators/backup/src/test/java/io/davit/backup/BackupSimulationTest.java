package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.backup.content.DataPath;
import io.davit.repository.restic.SampleLocation;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three years of one Backup: no wanted run is deleted, every loss alerts in time, and a healthy Backup never alerts. */
@Tag("e2e")
class BackupSimulationTest {

    private static final long SEED = Long.getLong("davit.backup.seed", 1);
    private static final List<String> SCHEDULES =
            List.of("0 3 * * *", "0 9-11 * * 1-5", "0 0 * * 0", "@every 36h", "0 */12 * * *");
    private static final String DATA_LOST = "BackupDataLost";
    private static final int DAY = 24;

    private enum Incident {
        LOST_INDEXES,
        DELIBERATE_DELETION,
        LOST_SHARED_PACK,
        LOST_OWN_PACK,
        FLIPPED_BIT,
        LOST_RUN,
        EMPTIED_BUCKET,
        REPLACED_PVC,
        COLLAPSED_PVC,
        FAILING_VOLUME,
        MISSPELLED_TIME_ZONE
    }

    private final Random random = new Random(SEED);
    private final SimulatedBackup shop = new SimulatedBackup();
    private final SampleLocation location = shop.location;
    private final AlertReplay alerts = new AlertReplay();

    /** The runs that should exist if there were no retention, newest first. */
    private final Deque<Run> history = new ArrayDeque<>();

    private boolean healthy = true;
    private boolean changed;
    private boolean scrubFoundDamage;
    private int expiredRuns;

    @Test
    void keepsWantedRunsAndAlertsExactlyOnLosses(@TempDir Path directory) throws Exception {
        Instant end = location.now.plus(Duration.ofDays(3 * 365));
        List<Incident> deck = new ArrayList<>();
        int incidents = 0;
        for (; location.now.isBefore(end); incidents++) {
            awaitRun();
            shop.schedule(
                    SCHEDULES.get(random.nextInt(SCHEDULES.size())), random.nextBoolean() ? "UTC" : "Europe/Berlin");
            awaitRun();
            pass(random.nextInt(7 * DAY));
            if (deck.isEmpty()) {
                deck.addAll(List.of(Incident.values()));
            }
            suffer(deck.remove(random.nextInt(deck.size())));
            healthy = true;
        }

        assertThat(incidents).isGreaterThan(2 * Incident.values().length);
        assertThat(expiredRuns).isGreaterThan(500);
        alerts.assertAlertsAsExpected(directory);
    }

    private void suffer(Incident incident) {
        awaitRun();
        Run newest = history.getFirst();
        changed = true;
        healthy = incident == Incident.LOST_INDEXES || incident == Incident.DELIBERATE_DELETION;
        switch (incident) {
            case LOST_INDEXES -> location.store.files.keySet().removeIf(file -> file.contains("/index/"));
            case DELIBERATE_DELETION ->
                location.open().delete(location.open().runs().getLast().id());
            case LOST_SHARED_PACK -> {
                awaitQuietHour();
                location.store.delete(location.packFileOf("db"));
                pass(1, DATA_LOST);
                awaitRepairOf(newest);
            }
            case FLIPPED_BIT -> {
                location.flipBit("uploads");
                scrubFoundDamage = false;
                for (int hours = 0; !scrubFoundDamage; hours++) {
                    assertThat(hours).isLessThanOrEqualTo((SimulatedBackup.SCRUB_DAYS + 1) * DAY);
                    tick();
                }
                awaitRepairOf(history.getFirst());
            }
            case LOST_OWN_PACK -> {
                location.store.delete(location.packFileOf("db" + newest.id().name()));
                alertUntilAcknowledged();
            }
            case LOST_RUN -> {
                String writer = newest.volumes().getFirst().inventory().replace("davit/inventory", "");
                location.store.files.keySet().removeIf(file -> file.startsWith("runs/") && file.endsWith(writer));
                alertUntilAcknowledged();
            }
            case EMPTIED_BUCKET -> {
                location.store.files.clear();
                history.clear();
                alertUntilAcknowledged();
            }
            case REPLACED_PVC -> {
                shop.databaseUid = location.now.toString();
                warnWhileKeeping(newest);
            }
            case COLLAPSED_PVC -> {
                shop.databaseBytes >>= 6;
                warnWhileKeeping(newest);
                shop.databaseBytes <<= 6;
            }
            case FAILING_VOLUME -> {
                shop.failingVolumes.add(SimulatedBackup.DATABASE);
                awaitRun();
                pass(2);
                // From here on no run is complete, and each volume depends on its own retention.
                pass(random.nextInt(14 * DAY), "BackupTooOld", "BackupVolumeTooOld");
                shop.failingVolumes.add(SimulatedBackup.UPLOADS);
                pass(random.nextInt(7 * DAY), "BackupTooOld", "BackupVolumeTooOld");
                shop.failingVolumes.clear();
            }
            case MISSPELLED_TIME_ZONE -> {
                shop.schedule(shop.backup.getSpec().schedule(), "Europe/Berln");
                pass(1);
                pass(3 * DAY, "BackupBlocked");
                shop.schedule(shop.backup.getSpec().schedule(), "UTC");
            }
        }
        // The longest range in the rules for events is a day.
        awaitRun();
        pass(DAY + 1);
    }

    private void alertUntilAcknowledged() {
        pass(1 + random.nextInt(5 * DAY), DATA_LOST);
        shop.acknowledgeLoss();
        changed = true;
    }

    private void awaitRepairOf(Run run) {
        assertThat(location.open().findRun(run.id()).orElseThrow().isVerified()).isFalse();
        awaitRun();
        assertThat(location.open().findRun(run.id()).orElseThrow().isVerified()).isTrue();
        shop.acknowledgeLoss();
    }

    private void warnWhileKeeping(Run lastGood) {
        awaitRun();
        pass(7 * DAY - 1, "BackupVolumeChanged");
        assertThat(location.open().findRun(lastGood.id())).isPresent();
    }

    /** Damage that a run repairs within the hour is no loss. */
    private void awaitQuietHour() {
        while (location.now.plusSeconds(3600).equals(shop.backup.getStatus().nextScheduleTime())) {
            tick();
        }
        changed = true;
    }

    private void awaitRun() {
        for (int runs = history.size(); history.size() == runs; ) {
            tick();
        }
    }

    private void pass(int hours, String... expectedAlerts) {
        IntStream.range(0, hours).forEach(_ -> tick(expectedAlerts));
    }

    /** To save time, the hourly reading of the location is skipped if nothing has changed. */
    private void tick(String... expectedAlerts) {
        Set<String> expected = new HashSet<>(List.of(expectedAlerts));
        location.now = location.now.plusSeconds(3600);
        location.readFileNames.clear();
        if (random.nextInt(100) == 0) {
            shop.restart();
        }
        Optional<Run> run = shop.runIfDue();
        run.ifPresent(history::addFirst);
        boolean midnight = location.now.atZone(ZoneOffset.UTC).getHour() == 0;
        if (midnight
                && !location.open()
                        .scrub(SampleLocation.SERIES, SimulatedBackup.SCRUB_DAYS)
                        .isEmpty()) {
            // A scrub can find the same pack again just after the run that repairs it.
            if (!scrubFoundDamage || run.isEmpty()) {
                expected.add(DATA_LOST);
            }
            scrubFoundDamage = true;
        }
        if (changed || midnight || run.isPresent()) {
            for (Run expired : shop.maintain()) {
                assertThat(wantedRuns()).as("seed %d at %s", SEED, location.now).doesNotContain(expired.id());
                expiredRuns++;
            }
            changed = false;
        }
        if (midnight) {
            location.open().collectGarbage();
        }
        alerts.addHour(shop.reconcileAndScrape(), expected, healthy);
    }

    /** Applies the policy to each volume's history, as if nothing had been damaged. */
    private Set<RunId> wantedRuns() {
        Set<RunId> wanted = new HashSet<>();
        for (DataPath volume : List.of(SimulatedBackup.DATABASE, SimulatedBackup.UPLOADS)) {
            List<Run> backups = history.stream()
                    .filter(run -> volume.findStoredVolume(run).isPresent())
                    .toList();
            Map<YearMonth, Run> monthly = new LinkedHashMap<>();
            backups.forEach(
                    run -> monthly.putIfAbsent(YearMonth.from(run.started().atZone(ZoneOffset.UTC)), run));
            Stream.concat(
                            backups.stream().limit(SimulatedBackup.RETENTION),
                            monthly.values().stream().limit(SimulatedBackup.MONTHS))
                    .forEach(run -> wanted.add(run.id()));
        }
        return wanted;
    }
}
