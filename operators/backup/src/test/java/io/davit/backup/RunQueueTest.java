package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RunQueueTest {

    private Instant now = Instant.EPOCH;
    private final RunQueue queue = new RunQueue(2, () -> now);

    private RunQueue.Ticket startRun(String namespace) {
        RunQueue.Ticket ticket = queue.enqueue(namespace, false);
        assertThat(ticket.tryStart()).isTrue();
        return ticket;
    }

    @Test
    void schedulesNamespacesRoundRobin() {
        RunQueue.Ticket first = startRun("shop");
        startRun("shop");
        RunQueue.Ticket third = queue.enqueue("shop", false);
        RunQueue.Ticket other = queue.enqueue("mail", false);
        assertThat(other.tryStart()).isFalse();

        first.close();

        assertThat(third.tryStart()).isFalse();
        assertThat(other.tryStart()).isTrue();
    }

    @Test
    void hungRunsDoNotBlockOtherNamespaces() {
        for (int i = 0; i < 4; i++) {
            startRun("shop");
            now = now.plus(RunQueue.STALL_TIMEOUT);
        }

        assertThat(queue.enqueue("shop", false).tryStart()).isFalse();
        assertThat(queue.enqueue("mail", false).tryStart()).isTrue();
    }

    @Test
    void activeRunsAreNotTreatedAsStalled() throws InterruptedException {
        RunQueue.Ticket copying = startRun("shop");
        startRun("shop").awaitVerificationSlot();
        now = now.plus(RunQueue.STALL_TIMEOUT);
        copying.recordProgress();

        assertThat(queue.enqueue("mail", false).tryStart()).isFalse();
    }

    @Test
    void anExclusiveRunBlocksOtherRuns() {
        RunQueue.Ticket first = startRun("shop");
        RunQueue.Ticket exclusive = queue.enqueue("mail", true);
        assertThat(exclusive.tryStart()).isFalse();

        first.close();

        assertThat(exclusive.tryStart()).isTrue();
        assertThat(queue.enqueue("shop", false).tryStart()).isFalse();
    }
}
