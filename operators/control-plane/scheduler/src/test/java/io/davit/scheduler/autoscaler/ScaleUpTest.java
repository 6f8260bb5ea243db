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

    private static List<Pod> waiting(NodeGroupFixture fixture, String cpus) {
        return Stream.of(cpus.split(" ")).map(cpu -> fixture.waiting(cpu, "")).toList();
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
        NodeGroupFixture fixture = town();

        assertThat(fixture.grow(waiting(fixture, cpus))
                        .added()
                        .map(Object::toString)
                        .orElse(null))
                .isEqualTo(added);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5          |                                          | 1 Insufficient cpu
            2          | spec: {nodeSelector: {group: other}}     | 1 node(s) didn't match Pod's node affinity/selector
            """)
    void reportsWhyNodesWouldNotHelp(String cpu, String more, String reasons) {
        NodeGroupFixture fixture = town();
        Pod pod = fixture.waiting(cpu, more == null ? "" : more);

        assertThat(fixture.grow(List.of(pod)).rejected()).containsExactly(Map.entry(pod, reasons));
    }

    @Test
    void reportsThatAGroupIsFull() {
        NodeGroupFixture fixture = new NodeGroupFixture()
                .group("worker 1-1 cpu 4", 1)
                .group("large 0-0 cpu 8", 0)
                .pod("worker1", "4", "");

        assertThat(fixture.grow(waiting(fixture, "1")).rejected().values())
                .containsExactly("2 max node group size reached");
    }

    @Test
    void selectsTheGroupWithTheLeastWaste() {
        NodeGroupFixture fixture =
                new NodeGroupFixture().group("large 0-3 cpu 16", 0).group("small 0-3 cpu 4", 0);

        assertThat(fixture.grow(waiting(fixture, "3")).added()).hasToString("Optional[small 0->1 (max: 3)]");
        assertThat(fixture.grow(waiting(fixture, "5 5 5")).added()).hasToString("Optional[large 0->1 (max: 3)]");
        assertThat(fixture.grow(List.of(fixture.waiting("1", "spec: {nodeSelector: {group: large}}")))
                        .added())
                .hasToString("Optional[large 0->1 (max: 3)]");
    }

    @Test
    void handlesRemainingPodsInTheNextRound() {
        NodeGroupFixture fixture =
                new NodeGroupFixture().group("large 0-3 cpu 16", 0).group("small 0-3 cpu 4", 0);
        Pod large = fixture.waiting("10", "");
        Pod small = fixture.waiting("1", "spec: {nodeSelector: {group: small}}");

        ScaleUp growth = fixture.grow(List.of(large, small));

        assertThat(growth.triggeringPods()).containsExactly(large);
        assertThat(growth.rejected()).isEmpty();
    }
}
