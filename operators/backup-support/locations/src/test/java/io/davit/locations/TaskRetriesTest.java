package io.davit.locations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.crds.backup.BackupRun;
import io.davit.operator.Stalled;
import io.davit.operator.TaskContext;
import io.davit.operator.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class TaskRetriesTest implements TaskContext<String> {

    private Instant now = Instant.EPOCH.plus(Duration.ofDays(1));
    private Optional<Instant> waitingSince = Optional.empty();

    private void runAttemptFailingAfter(Duration work) {
        TaskRetries<String> retries = new TaskRetries<>(this, () -> now);
        retries.run(new BackupRun(), () -> {
            now = now.plus(work);
            retries.report("copying");
            throw new ConnectionLostException("the connection closed", null);
        });
    }

    @Test
    void retriesTheFirstFailureOfALongRunningTask() {
        assertThatThrownBy(() -> runAttemptFailingAfter(Duration.ZERO)).isInstanceOf(Waiting.class);
    }

    @Test
    void givesUpAfterAnHourOfFailuresUnlessAnAttemptMadeProgress() {
        waitingSince = Optional.of(now.minus(Duration.ofMinutes(61)));

        assertThatThrownBy(() -> runAttemptFailingAfter(Duration.ZERO)).isInstanceOf(Stalled.class);
        assertThatThrownBy(() -> runAttemptFailingAfter(Duration.ofHours(3))).isInstanceOf(Waiting.class);
        assertThatThrownBy(() -> runAttemptFailingAfter(Duration.ZERO)).isInstanceOf(Waiting.class);
    }

    @Test
    void requeuesInterruptedTaskEvenAfterRetryTimeout() {
        waitingSince = Optional.of(Instant.EPOCH);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> runAttemptFailingAfter(Duration.ZERO)).isInstanceOf(Waiting.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Override
    public void report(String status) {}

    @Override
    public void checkpoint(String status) {
        waitingSince = Optional.empty();
    }

    @Override
    public int attempt() {
        return 1;
    }

    @Override
    public Instant startTime() {
        return Instant.EPOCH;
    }

    @Override
    public Optional<Instant> waitingSince() {
        return waitingSince;
    }

    @Override
    public void deadline(Instant deadline) {}

    @Override
    public <T> T queued(Callable<T> wait) throws Exception {
        return wait.call();
    }
}
