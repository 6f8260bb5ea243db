package io.davit.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class InterleavedLoadSchedulerTest {

    private final InterleavedLoadScheduler loadScheduler = new InterleavedLoadScheduler(2);
    private final List<String> stepLog = new CopyOnWriteArrayList<>();

    private CompletableFuture<Void> runSteps(int count) {
        return CompletableFuture.runAsync(
                () -> {
                    for (int round = 1; round <= count; round++) {
                        String name = Integer.toString(round);
                        loadScheduler.run(() -> {
                            stepLog.add("start " + name);
                            Thread.yield();
                            stepLog.add("end " + name);
                        });
                    }
                    loadScheduler.deregister();
                },
                Thread.ofPlatform()::start);
    }

    @Test
    void alternatesServersUntilOneDeregisters() {
        CompletableFuture.allOf(runSteps(2), runSteps(3)).join();

        assertThat(String.join(", ", stepLog))
                .isEqualTo("start 1, end 1, start 1, end 1, start 2, end 2, start 2, end 2, start 3, end 3");
    }

    @Test
    void cancelFailsWaitingStep() {
        CompletableFuture<Void> waiting = runSteps(1);

        loadScheduler.cancel();

        assertThatThrownBy(waiting::join).hasRootCauseMessage("the benchmark was canceled");
        assertThat(stepLog).isEmpty();
    }
}
