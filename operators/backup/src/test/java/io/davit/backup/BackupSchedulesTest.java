package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.ConcurrencyPolicy;
import io.davit.locations.schedule.ScheduleDecision;
import io.davit.operator.Now;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BackupSchedulesTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");
    private static final Now NOW = Now.at("2026-12-20T12:34:56Z");

    /** One that was made in spring and runs every hour. */
    private static ScheduleDecision evaluateSchedule(Backup.@Nullable Status status) {
        return BackupSchedules.evaluate(hourlyBackup("2026-04-01T00:00:00Z", status), List.of(), NOW)
                .orElseThrow();
    }

    private static Backup hourlyBackup(String created, Backup.@Nullable Status status) {
        Backup backup = new Backup();
        backup.getMetadata().setCreationTimestamp(created);
        backup.setSpec(TestSpecs.backupSpec(
                "shop", null, "0 * * * *", null, false, ConcurrencyPolicy.Forbid, null, null, null, null));
        backup.setStatus(status);
        return backup;
    }

    @Test
    void countsNoMissedRunsForNewlyAddedSchedule() {
        ScheduleDecision first = evaluateSchedule(new Backup.Status(null, null, null, 0, 0));
        assertThat(first.start()).isEmpty();
        assertThat(first.missedCount()).isZero();
        assertThat(first.lastScheduleTime()).isEqualTo(NOW.instant());
    }

    /** The cluster's clock is two minutes ahead of the operator's, and has passed a full hour already. */
    @Test
    void schedulesNoRunBeforeCreationTimestamp() {
        Backup backup = hourlyBackup("2026-12-20T13:00:30Z", null);
        for (String time : List.of("2026-12-20T12:58:30Z", "2026-12-20T13:00:00Z", "2026-12-20T13:59:59Z")) {
            ScheduleDecision scheduleDecision =
                    BackupSchedules.evaluate(backup, List.of(), Now.at(time)).orElseThrow();
            assertThat(scheduleDecision.start()).as(time).isEmpty();
            assertThat(scheduleDecision.missedCount()).as(time).isZero();
            assertThat(BackupSchedules.lastHandledScheduleTime(backup, scheduleDecision))
                    .as(time)
                    .isEmpty();
        }
        assertThat(BackupSchedules.evaluate(backup, List.of(), Now.at("2026-12-20T14:00:00Z"))
                        .flatMap(ScheduleDecision::start))
                .contains(Instant.parse("2026-12-20T14:00:00Z"));
    }

    @Test
    void catchesUpOnRunsDueBeforeTheFirstReconcile() {
        assertThat(evaluateSchedule(null).start()).contains(NOON);
        assertThat(evaluateSchedule(new Backup.Status(null, null, NOON, 0, 0)).start())
                .contains(NOON);
    }
}
