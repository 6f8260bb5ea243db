package io.davit.operator.runtime.reconcile.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MessageScheduleTest {

    private static final Duration DELAY = Duration.ofSeconds(10);

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    @Test
    void progressDoesNotPostponeFirstMessage() {
        MessageSchedule schedule = MessageSchedule.CURRENT.afterProgress(at(0)).afterProgress(at(9));

        assertThat(schedule.dueAt(at(9), DELAY)).isEqualTo(at(10));
    }

    @Test
    void laterMessagesWaitForPauseUpToSixDelays() {
        MessageSchedule schedule = MessageSchedule.CURRENT
                .afterProgress(at(0))
                .afterReconciliation(at(10), false)
                .afterProgress(at(15));

        assertThat(schedule.dueAt(at(15), DELAY)).isEqualTo(at(25));
        assertThat(schedule.afterProgress(at(22)).dueAt(at(22), DELAY)).isEqualTo(at(32));
        assertThat(schedule.afterReconciliation(at(20), true)
                        .afterProgress(at(70))
                        .dueAt(at(70), DELAY))
                .isEqualTo(at(75));
    }
}
