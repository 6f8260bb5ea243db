package io.davit.scheduler.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.scheduler.Scheduler;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.fabric8.kubernetes.api.model.Node;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchedulingDryRunTest {

    private static List<Optional<String>> schedulePods(int pods, long seed) {
        ClusterFixture clusterFixture = new ClusterFixture();
        List<Node> nodes = IntStream.range(0, 150)
                .mapToObj(number -> clusterFixture.addNode("n" + number).node())
                .toList();
        SchedulingDryRun schedulingDryRun = new SchedulingDryRun(
                SchedulerConfiguration.defaults(Scheduler.DEFAULT_SCHEDULER_NAME), nodes, List.of(), seed);
        return IntStream.range(0, pods)
                .mapToObj(unused -> schedulingDryRun.schedule(clusterFixture
                        .newPod("", ClusterFixture.containerWithCpuRequest("3"))
                        .pod()))
                .toList();
    }

    @Test
    void schedulesDeterministicallyForSameSeed() {
        assertThat(schedulePods(20, 1)).isEqualTo(schedulePods(20, 1)).isNotEqualTo(schedulePods(20, 2));
    }

    @Test
    void rotatesStartNodeAcrossSchedulingCycles() {
        List<Optional<String>> placed = schedulePods(151, 1);

        assertThat(new HashSet<>(placed))
                .as("each node once, and nothing for the last pod")
                .hasSize(151);
        assertThat(placed.getLast()).isEmpty();
    }
}
