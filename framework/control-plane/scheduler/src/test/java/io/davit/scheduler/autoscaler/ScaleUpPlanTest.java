package io.davit.scheduler.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleUpPlanTest {

    /** One node is there, with one core left. */
    private static NodeGroupFixture singleNodeCluster() {
        return new NodeGroupFixture().addGroup("worker 1-4 cpu 4", 1).addPod("worker1", "3", "");
    }

    private static List<Pod> pendingPods(NodeGroupFixture fixture, String cpus) {
        return Stream.of(cpus.split(" "))
                .map(cpu -> fixture.pendingPod(cpu, ""))
                .toList();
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
        NodeGroupFixture fixture = singleNodeCluster();

        assertThat(fixture.planScaleUp(pendingPods(fixture, cpus))
                        .expansion()
                        .map(Object::toString)
                        .orElse(null))
                .isEqualTo(added);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5          |                                          | 1 Insufficient cpu
            2          | spec: {nodeSelector: {group: other}}     | 1 node(s) didn't match Pod's node affinity/selector
            """)
    void reportsWhyAPodDoesNotTriggerScaleUp(String cpu, String yamlOverrides, String reasons) {
        NodeGroupFixture fixture = singleNodeCluster();
        Pod pod = fixture.pendingPod(cpu, yamlOverrides == null ? "" : yamlOverrides);

        assertThat(fixture.planScaleUp(List.of(pod)).rejectionReasons()).containsExactly(Map.entry(pod, reasons));
    }

    @Test
    void reportsThatANodeGroupIsAtMaxSize() {
        NodeGroupFixture fixture = new NodeGroupFixture()
                .addGroup("worker 1-1 cpu 4", 1)
                .addGroup("large 0-0 cpu 8", 0)
                .addPod("worker1", "4", "");

        assertThat(fixture.planScaleUp(pendingPods(fixture, "1"))
                        .rejectionReasons()
                        .values())
                .containsExactly("2 max node group size reached");
    }

    @Test
    void selectsTheGroupWithTheLeastWaste() {
        NodeGroupFixture fixture =
                new NodeGroupFixture().addGroup("large 0-3 cpu 16", 0).addGroup("small 0-3 cpu 4", 0);

        assertThat(fixture.planScaleUp(pendingPods(fixture, "3")).expansion())
                .hasToString("Optional[small 0->1 (max: 3)]");
        assertThat(fixture.planScaleUp(pendingPods(fixture, "5 5 5")).expansion())
                .hasToString("Optional[large 0->1 (max: 3)]");
        assertThat(fixture.planScaleUp(List.of(fixture.pendingPod("1", "spec: {nodeSelector: {group: large}}")))
                        .expansion())
                .hasToString("Optional[large 0->1 (max: 3)]");
    }

    @Test
    void defersPodsOfOtherNodeGroupsToNextScaleUp() {
        NodeGroupFixture fixture =
                new NodeGroupFixture().addGroup("large 0-3 cpu 16", 0).addGroup("small 0-3 cpu 4", 0);
        Pod large = fixture.pendingPod("10", "");
        Pod small = fixture.pendingPod("1", "spec: {nodeSelector: {group: small}}");

        ScaleUpPlan plan = fixture.planScaleUp(List.of(large, small));

        assertThat(plan.triggeringPods()).containsExactly(large);
        assertThat(plan.rejectionReasons()).isEmpty();
    }
}
