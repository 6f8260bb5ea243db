package io.davit.test.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.concurrent.Concurrently;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SimulationTest {

    @Test
    void theSeedDecidesTheOrderAndTheRandomNumbers() {
        assertThat(race(1, "a", "b", "c"))
                .hasSize(30)
                .isEqualTo(race(1, "a", "b", "c"))
                .isNotEqualTo(race(2, "a", "b", "c"));
    }

    @Test
    void neitherTheOrderOfStartsNorOtherThreadsMatter() {
        assertThat(race(1, "other", "b", "a"))
                .filteredOn(step -> !step.startsWith("other"))
                .isEqualTo(race(1, "a", "b"));
    }

    @Test
    void timePassesOnlyWhenItIsAdvanced() {
        try (Simulation simulation = new Simulation(1)) {
            List<String> fired = new ArrayList<>();
            var unused = simulation.schedule("kept", Duration.ofHours(1), () -> fired.add("kept"));
            simulation
                    .schedule("cancelled", Duration.ofMinutes(1), () -> fired.add("cancelled"))
                    .cancel(false);

            simulation.advance(Duration.ofMinutes(59));
            simulation.runUntilIdle();
            assertThat(fired).isEmpty();

            simulation.advanceToNextTimer(Long.MAX_VALUE);
            simulation.runUntilIdle();
            assertThat(fired).containsExactly("kept");
            assertThat(simulation.nanoTime()).isEqualTo(Duration.ofHours(1).toNanos());
        }
    }

    @Test
    void nothingElseRunsWhileAnAtomicActionWaitsForOtherThreads() {
        try (Simulation simulation = new Simulation(1)) {
            List<String> steps = new CopyOnWriteArrayList<>();
            simulation.start(
                    "request",
                    () -> simulation.atomically(() -> {
                        simulation.start("other", () -> steps.add("other"));
                        CompletableFuture.runAsync(() -> steps.add("real"), Thread.ofPlatform()::start)
                                .join();
                        CompletableFuture.runAsync(() -> steps.add("virtual"), Thread::startVirtualThread)
                                .join();
                        return steps.add("response");
                    }));

            simulation.runUntilIdle();

            assertThat(steps).containsExactly("real", "virtual", "response", "other");
        }
    }

    @Test
    void aThreadMayWaitForAnotherWhileItHoldsAMonitor() {
        try (Simulation simulation = new Simulation(1)) {
            String result = simulation.call("holder", () -> {
                synchronized (this) {
                    return CompletableFuture.supplyAsync(() -> "done", Thread::startVirtualThread)
                            .join();
                }
            });

            assertThat(result).isEqualTo("done");
        }
    }

    @Test
    void reportsAnEndlessLoop() {
        try (Simulation simulation = new Simulation(1)) {
            simulation.start("loop", () -> {
                while (!Thread.interrupted()) {
                    simulation.interleave();
                }
            });

            assertThat(simulation.runUntilIdle()).isFalse();
        }
    }

    private static List<String> race(long seed, String... names) {
        List<String> steps = new ArrayList<>();
        try (Simulation simulation = new Simulation(seed)) {
            for (String name : names) {
                simulation.start(
                        name,
                        () -> Concurrently.map(List.of(1, 2), 2, child -> {
                            for (int step = 0; step < 5; step++) {
                                steps.add(name + child + " " + simulation.randomUuid());
                                simulation.interleave();
                            }
                            return child;
                        }));
            }
            simulation.runUntilIdle();
        }
        return steps;
    }
}
