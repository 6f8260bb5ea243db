package io.davit.scheduler.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleUpTest {

    /** One node is there, with one core left. */
    private static NodeGroupFixture town() {
        return new NodeGroupFixture().group("worker 1-4 cpu 4", 1).pod("worker1", "3", "");
    }

    private static List<Pod> waiting(NodeGroupFixture town, String cpus) {
        return Stream.of(cpus.split(" ")).map(cpu -> town.waiting(cpu, "")).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            # pods that wait, by their cores | what is done
            1                 | -
            2                 | worker 1->2 (max: 4)
            2 2               | worker 1->2 (max: 4)
            2 2 1             | worker 1->2 (max: 4)
            2 2 2             | worker 1->3 (max: 4)
            4 4 4             | worker 1->4 (max: 4)
            4 4 4 4           | worker 1->4 (max: 4)
            5                 | -
            5 2               | worker 1->2 (max: 4)
            """)
    void addsAsManyNodesAsPodsNeed(String cpus, String added) {
        NodeGroupFixture town = town();

        assertThat(town.grow(waiting(town, cpus)).added().map(Object::toString).orElse(null))
                .isEqualTo(added);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5          |                                          | 1 Insufficient cpu
            2          | spec: {nodeSelector: {group: other}}     | 1 node(s) didn't match Pod's node affinity/selector
            """)
    void saysWhyNodesWouldNotHelp(String cpu, String more, String reasons) {
        NodeGroupFixture town = town();
        Pod pod = town.waiting(cpu, more == null ? "" : more);

        assertThat(town.grow(List.of(pod)).refused()).containsExactly(Map.entry(pod, reasons));
    }

    @Test
    void saysThatAGroupIsFull() {
        NodeGroupFixture town = new NodeGroupFixture()
                .group("worker 1-1 cpu 4", 1)
                .group("large 0-0 cpu 8", 0)
                .pod("worker1", "4", "");

        assertThat(town.grow(waiting(town, "1")).refused().values()).containsExactly("2 max node group size reached");
    }

    @Test
    void takesTheGroupThatLeavesLeastIdle() {
        NodeGroupFixture town =
                new NodeGroupFixture().group("large 0-3 cpu 16", 0).group("small 0-3 cpu 4", 0);

        assertThat(town.grow(waiting(town, "3")).added()).hasToString("Optional[small 0->1 (max: 3)]");
        assertThat(town.grow(waiting(town, "5 5 5")).added()).hasToString("Optional[large 0->1 (max: 3)]");
        assertThat(town.grow(List.of(town.waiting("1", "spec: {nodeSelector: {group: large}}")))
                        .added())
                .hasToString("Optional[large 0->1 (max: 3)]");
    }

    @Test
    void helpsTheOthersNextTime() {
        NodeGroupFixture town =
                new NodeGroupFixture().group("large 0-3 cpu 16", 0).group("small 0-3 cpu 4", 0);
        Pod large = town.waiting("10", "");
        Pod small = town.waiting("1", "spec: {nodeSelector: {group: small}}");

        ScaleUp growth = town.grow(List.of(large, small));

        assertThat(growth.helped()).containsExactly(large);
        assertThat(growth.refused()).isEmpty();
    }
}
