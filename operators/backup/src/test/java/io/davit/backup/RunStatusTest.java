package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.backup.BackupRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunStatusTest {

    private static final Instant COMPLETION_TIME = Instant.parse("2026-12-01T03:00:00Z");

    private static BackupRun runWithStatus(BackupRun.Status status) {
        BackupRun run = new BackupRun();
        run.setStatus(status);
        return run;
    }

    @Test
    void reportsGitExportAsUnverifiedAndExpiresItAfterAWeek() {
        BackupRun files = runWithStatus(new BackupRun.Status(
                "written", COMPLETION_TIME, COMPLETION_TIME, null, null, null, null, null, null, null));
        BackupRun early = runWithStatus(RunStatus.of("copies"));

        assertThat(RunStatus.verifiedCondition(files.getStatus()).getReason()).isEqualTo("Files");
        assertThat(RunStatus.verifiedCondition(early.getStatus()).getReason()).isEqualTo("Progressing");
        assertThat(RunStatus.isSuccessful(files)).isTrue();
        assertThat(RunStatus.isSuccessful(early)).isFalse();
        assertThat(UnstoredRunCleaner.selectForDeletion(
                        List.of(files, early), COMPLETION_TIME.plus(Duration.ofDays(6))))
                .isEmpty();
        assertThat(UnstoredRunCleaner.selectForDeletion(
                        List.of(files, early), COMPLETION_TIME.plus(Duration.ofDays(8))))
                .containsExactly(files);
    }
}
