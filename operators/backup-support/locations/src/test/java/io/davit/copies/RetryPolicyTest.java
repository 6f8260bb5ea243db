package io.davit.copies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.crds.backup.BackupRun;
import io.davit.operator.Waiting;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {

    private static final Instant MADE = Instant.parse("2026-12-20T03:00:00Z");
    private static final Instant NOW = Instant.parse("2026-12-20T09:00:00Z");

    private static String attempt(Instant began) {
        BackupRun run = new BackupRun();
        run.getMetadata().setCreationTimestamp(MADE.toString());
        return RetryPolicy.of(
                run,
                began,
                NOW,
                () -> {
                    throw new Waiting("Busy", "the server is busy");
                },
                FailureCause::reason);
    }

    @Test
    void interruptedWorkHasNotFailed() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> attempt(MADE)).isInstanceOf(Waiting.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void anOutageOfTheOperatorWasNoTry() {
        assertThat(attempt(MADE)).isEqualTo("Busy");
        assertThatThrownBy(() -> attempt(NOW.minusSeconds(60))).isInstanceOf(Waiting.class);
    }
}
