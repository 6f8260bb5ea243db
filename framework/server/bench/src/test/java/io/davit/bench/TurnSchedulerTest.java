package io.davit.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class TurnSchedulerTest {

    private final TurnScheduler turnScheduler = new TurnScheduler(2);
    private final List<String> stepLog = new CopyOnWriteArrayList<>();

    private CompletableFuture<Void> takeTurns(int count) {
        return CompletableFuture.runAsync(
                () -> {
                    for (int round = 1; round <= count; round++) {
                        String name = Integer.toString(round);
                        turnScheduler.run(() -> {
                            stepLog.add("start " + name);
                            Thread.yield();
                            stepLog.add("end " + name);
                        });
                    }
                    turnScheduler.leave();
                },
                Thread.ofPlatform()::start);
    }

    @Test
    void alternatesServersUntilOneDeregisters() {
        CompletableFuture.allOf(takeTurns(2), takeTurns(3)).join();

        assertThat(String.join(", ", stepLog))
                .isEqualTo("start 1, end 1, start 1, end 1, start 2, end 2, start 2, end 2, start 3, end 3");
    }

    @Test
    void failsWaitingTurnOnCancel() {
        CompletableFuture<Void> waiting = takeTurns(1);

        turnScheduler.cancel();

        assertThatThrownBy(waiting::join).hasRootCauseMessage("the benchmark was canceled");
        assertThat(stepLog).isEmpty();
    }
}
