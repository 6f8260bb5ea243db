package io.davit.scheduler.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnneededNodesTest {

    private static final String SAFE_TO_EVICT_ANNOTATION = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    /** Each rule for one pod on a node that is otherwise empty, beside another with much room. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 |                                                                       | idle
            2 |                                                                       | 50% of its resources are requested
            1 | metadata: {}                                                          | pod default/p2 is not replicated
            1 | metadata: {annotations: {SAFE: "true"}}                               | idle
            1 | metadata: {annotations: {SAFE: "false"}, OWNED}                       | pod default/p2 has the annotation SAFE=false
            1 | metadata: {namespace: kube-system, OWNED}                             | pod kube-system/p2 is in kube-system and has no disruption budget
            1 | spec: {volumes: [{name: tmp, emptyDir: {}}]}                          | pod default/p2 has local storage: tmp
            1 | spec: {volumes: [{name: tmp, emptyDir: {medium: Memory}}]}            | idle
            1 | spec: {volumes: [{name: logs, hostPath: {path: /var/log}}]}           | pod default/p2 has local storage: logs
            1 | spec: {nodeSelector: {kubernetes.io/hostname: worker1}}               | its pods fit on no other node
            1 | spec: {priority: -20, nodeSelector: {kubernetes.io/hostname: worker1}} | idle
            1 | status: {phase: Succeeded}, metadata: {}                              | idle
            1 | metadata: {ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, uid: d, controller: true}]} | idle
            """)
    void marksNodeUnneededOnlyIfPodsAreReschedulable(String cpu, String pod, String expected) {
        String more = pod == null
                ? ""
                : pod.replace("SAFE", SAFE_TO_EVICT_ANNOTATION)
                        .replace(
                                "OWNED",
                                "ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: w, uid: w, controller: true}]");
        NodeGroupFixture fixture = new NodeGroupFixture()
                .addGroup("worker 1-2 cpu 4", 2)
                .addPod("worker2", "2", "")
                .addPod("worker1", cpu, more);

        assertThat(fixture.describeScaleDown("worker1")).isEqualTo(expected.replace("SAFE", SAFE_TO_EVICT_ANNOTATION));
    }

    @Test
    void disruptionBudgetsBlockScaleDown() {
        NodeGroupFixture fixture = new NodeGroupFixture()
                .addGroup("worker 1-2 cpu 4", 2)
                .addPod("worker2", "2", "")
                .addPod("worker1", "1", "")
                .addDisruptionBudget(0);
        assertThat(fixture.describeScaleDown("worker1"))
                .isEqualTo("pod default/p2 has a disruption budget that allows no disruption");

        fixture.budgets.clear();
        assertThat(fixture.addDisruptionBudget(1).describeScaleDown("worker1")).isEqualTo("idle");
    }

    @Test
    void respectsEachGroupsMinimumSize() {
        NodeGroupFixture fixture =
                new NodeGroupFixture().addGroup("worker 1-3 cpu 4", 3).addGroup("spare 1-3 cpu 4", 1);

        assertThat(fixture.describeScaleDown("worker1")).isEqualTo("idle");
        assertThat(fixture.describeScaleDown("worker2")).isEqualTo("idle");
        assertThat(fixture.describeScaleDown("worker3")).isEqualTo("its node group is at its minimum size");
        assertThat(fixture.describeScaleDown("spare1")).isEqualTo("its node group is at its minimum size");
    }

    @Test
    void keepsDestinationNodeOfRescheduledPods() {
        NodeGroupFixture fixture = new NodeGroupFixture()
                .addGroup("worker 0-2 cpu 4", 2)
                .addPod("worker1", "1", "")
                .addPod("worker2", "1", "");

        assertThat(fixture.describeScaleDown("worker1")).isEqualTo("idle");
        assertThat(fixture.describeScaleDown("worker2")).isEqualTo("is the destination for pods of another node");
    }

    @Test
    void keepsANodeWithScaleDownDisabled() {
        NodeGroupFixture fixture = new NodeGroupFixture()
                .addGroup("worker 0-1 cpu 4", 1)
                .annotateNode("worker1", UnneededNodes.SCALE_DOWN_DISABLED_ANNOTATION, "true");

        assertThat(fixture.describeScaleDown("worker1"))
                .isEqualTo("has the annotation " + UnneededNodes.SCALE_DOWN_DISABLED_ANNOTATION);
    }
}
