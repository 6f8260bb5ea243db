package io.davit.controllers.workloads.deployments;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.workloads.deployments.Rollout.ReplicaSetSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutTest {

    private static ReplicaSetSize replicaSet(String name, int size, int available) {
        return new ReplicaSetSize(name, size, available, 0);
    }

    @ParameterizedTest(
            name = "{0} pods, surge {1}, unavailable {2}: new {3} of which {4} available, old {5} of which {6}")
    @CsvSource({
        // replicas, surge, unavailable, new, available, old, available, then: new, old
        "10, 3, 2, 0, 0, 10, 10, 3, 10",
        "10, 3, 2, 3, 0, 10, 10, 3, 8",
        "10, 3, 2, 3, 0,  8,  8, 5, 8",
        "10, 3, 2, 5, 0,  8,  8, 5, 8",
        "10, 3, 2, 5, 1,  8,  8, 5, 7",
        "10, 3, 2, 5, 1,  7,  7, 6, 7",
        "10, 0, 1, 0, 0, 10, 10, 0, 9",
        "10, 1, 0, 0, 0, 10, 10, 1, 10",
        "10, 3, 2, 3, 0, 10,  4, 3, 8",
        " 3, 1, 0, 5, 5,  0,  0, 3, 0",
    })
    void computesNextRollingUpdateStep(
            int replicas,
            int surge,
            int unavailable,
            int size,
            int available,
            int oldSize,
            int oldAvailable,
            int expectedNewSize,
            int expectedOldSize) {
        Rollout rollout = new Rollout(replicas, surge, unavailable);
        ReplicaSetSize current = replicaSet("new", size, available);
        List<ReplicaSetSize> old = List.of(replicaSet("old", oldSize, oldAvailable));

        int grown = rollout.nextNewReplicaSetSize(current, old);
        int left = grown == size ? rollout.nextOldReplicaSetSizes(current, old).getOrDefault("old", oldSize) : oldSize;

        assertThat(List.of(grown, left)).containsExactly(expectedNewSize, expectedOldSize);
    }

    @Test
    void scalesDownUnavailablePodsOfTheOldestSetFirst() {
        Rollout rollout = new Rollout(10, 3, 2);

        assertThat(rollout.nextOldReplicaSetSizes(
                        replicaSet("new", 3, 3), List.of(replicaSet("first", 4, 1), replicaSet("second", 6, 6))))
                .containsExactlyInAnyOrderEntriesOf(Map.of("first", 0, "second", 5));
    }

    @Test
    void respectsMaxSurgeAndMaxUnavailable() {
        Random random = new Random(7);
        for (int surge = 0; surge <= 10; surge++) {
            for (int unavailable = surge == 0 ? 1 : 0; unavailable <= 10; unavailable++) {
                simulateRollout(new Rollout(10, surge, unavailable), random);
            }
        }
    }

    /** From an old set whose pods are all available to a new one. */
    private static void simulateRollout(Rollout rollout, Random random) {
        ReplicaSetSize old = replicaSet("old", 10, 10);
        ReplicaSetSize current = replicaSet("new", 0, 0);
        for (int step = 0; current.availableReplicas() < 10 || old.size() > 0; step++) {
            assertThat(step).as("steps of " + rollout).isLessThan(500);
            int grown = rollout.nextNewReplicaSetSize(current, List.of(old));
            if (grown != current.size()) {
                current = replicaSet("new", grown, current.availableReplicas());
            } else {
                int left = rollout.nextOldReplicaSetSizes(current, List.of(old)).getOrDefault("old", old.size());
                old = replicaSet("old", left, Math.min(left, old.availableReplicas()));
            }
            assertThat(current.size() + old.size())
                    .as("pods of " + rollout)
                    .isLessThanOrEqualTo(10 + rollout.maxSurge());
            assertThat(current.availableReplicas() + old.availableReplicas())
                    .as("available pods of " + rollout)
                    .isGreaterThanOrEqualTo(10 - rollout.maxUnavailable());
            if (current.availableReplicas() < current.size() && random.nextInt(3) == 0) {
                current = replicaSet("new", current.size(), current.availableReplicas() + 1);
            }
        }
    }

    @ParameterizedTest(name = "{0} pods before, {1} now: {2} and {3} become {4} and {5}")
    @CsvSource({"10, 15, 8, 5, 12, 7", "10, 5, 8, 5, 4, 3", "10, 0, 8, 5, 0, 0", "10, 10, 8, 5, 8, 5"})
    void scalesProportionallyDuringARollout(
            int before, int replicas, int old, int current, int expectedOldSize, int expectedNewSize) {
        int max = before + (before + 3) / 4;
        List<ReplicaSetSize> active = new ArrayList<>(
                List.of(new ReplicaSetSize("old", old, old, max), new ReplicaSetSize("new", current, 0, max)));

        Map<String, Integer> sizes =
                new Rollout(replicas, (replicas + 3) / 4, replicas / 4).scaleProportionally(active, 13);

        assertThat(sizes).isEqualTo(Map.of("old", expectedOldSize, "new", expectedNewSize));
    }
}
