package io.davit.scheduler.decision;

import static io.davit.scheduler.decision.ClusterFixture.containerWithCpuRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where room is made for a pod with priority 100 that needs 3 cpus, on nodes that have 4. */
class PreemptionTest {

    private final ClusterFixture clusterFixture = new ClusterFixture();

    /** @param notation {@code name/cpus/priority/start} of pods, for each node */
    private void addRunningPods(String notation) {
        for (String line : notation.split(";")) {
            NodeInfo node = clusterFixture.addNode(line.strip().substring(0, 1));
            for (String pod : line.strip().substring(2).strip().split(" +")) {
                String[] parts = pod.split("/");
                node.addPod(runningPod(parts[0], parts[1], parts[2], parts[3]));
            }
        }
    }

    private PodInfo runningPod(String name, String cpus, String priority, String start) {
        return PodInfo.of(new PodBuilder(clusterFixture
                        .newPod("app: " + name, containerWithCpuRequest(cpus) + "\npriority: " + priority)
                        .pod())
                .editMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .withStartTime("2026-01-0" + start + "T00:00:00Z")
                .endStatus()
                .build());
    }

    private PodInfo highPriorityPod(String extraSpec) {
        return clusterFixture.newPod("", containerWithCpuRequest("3") + "\npriority: 100\n" + extraSpec);
    }

    /** @param notation {@code name=disruptions} */
    private void addDisruptionBudgets(String notation) {
        for (String each : notation.split(" ")) {
            String[] parts = each.split("=");
            clusterFixture.add(PodDisruptionBudget.class, """
                    apiVersion: policy/v1
                    kind: PodDisruptionBudget
                    metadata: {name: %s, namespace: default}
                    spec: {selector: {matchLabels: {app: %s}}}
                    status: {disruptionsAllowed: %s}
                    """.formatted(parts[0], parts[0], parts[1]));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            only what is needed                 | a: x/1/1/1 y/2/2/1                   |         | a: y
            the less important one              | a: x/1/2/1 y/1/1/1                   |         | a: y
            the youngest of equals              | a: x/1/1/1 y/1/1/2 z/1/1/3           |         | a: y z
            budgets are kept                    | a: x/3/1/1; b: y/3/1/1               | x=0     | b: y
            but budgets do not bar              | a: x/3/1/1                           | x=0     | a: x
            disruptions that are left may go    | a: x/3/1/1; b: y/3/9/1               | x=1     | a: x
            lowest top priority                 | a: x/3/9/1; b: y/3/5/1               |         | b: y
            smallest sum of priorities          | a: x/2/5/1 y/2/5/1; b: z/2/5/1 w/2/4/1 |       | b: z w
            fewest victims                      | a: x/2/5/1 y/2/-2/1; b: z/3/5/1      |         | b: z
            the one that started last           | a: x/3/5/1; b: y/3/5/2               |         | b: y
            no equals                           | a: x/3/100/1; b: y/3/99/1            |         | b: y
            """)
    void choosesVictims(String title, String nodes, String budgets, String expected) {
        addRunningPods(nodes);
        if (budgets != null) {
            addDisruptionBudgets(budgets);
        }

        assertThat(clusterFixture.schedule(highPriorityPod("")))
                .as(title)
                .isInstanceOfSatisfying(
                        Decision.Preempting.class,
                        decision -> assertThat(decision.node() + ": "
                                        + decision.victims().stream()
                                                .map(PodInfo::name)
                                                .collect(Collectors.joining(" ")))
                                .isEqualTo(expected));
    }

    @Test
    void omitsThePreemptionMessageOnSuccess() {
        addRunningPods("a: x/3/1/1; b: y/3/100/1");

        assertThat(clusterFixture.schedule(highPriorityPod("")))
                .isInstanceOfSatisfying(
                        Decision.Preempting.class,
                        decision -> assertThat(decision.message())
                                .isEqualTo("0/2 nodes are available: 2 Insufficient cpu."));
    }

    @Test
    void reportsWhyPreemptionDoesNotHelp() {
        addRunningPods("a: x/1/1/1 y/3/100/1");

        assertThat(clusterFixture.schedule(highPriorityPod("")))
                .isEqualTo(new Decision.Unschedulable(
                        "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption:"
                                + " 0/1 nodes are available: 1 Insufficient cpu."));
    }

    @Test
    void honorsThePreemptionPolicy() {
        addRunningPods("a: x/3/1/1");

        assertThat(clusterFixture.schedule(highPriorityPod("preemptionPolicy: Never")))
                .isEqualTo(new Decision.Unschedulable(
                        "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption:"
                                + " not eligible due to preemptionPolicy=Never."));
    }

    @Test
    void waitsForTerminatingVictims() {
        addRunningPods("a: x/3/1/1");
        PodInfo stopping = PodInfo.of(new PodBuilder(
                        clusterFixture.nodes.getFirst().pods().iterator().next().pod())
                .editMetadata()
                .withDeletionTimestamp("2026-01-02T00:00:00Z")
                .endMetadata()
                .editStatus()
                .addNewCondition()
                .withType(PodInfo.DISRUPTION_TARGET_CONDITION)
                .withStatus("True")
                .withReason(PodInfo.PREEMPTION_BY_SCHEDULER_REASON)
                .endCondition()
                .endStatus()
                .build());
        clusterFixture.nodes.getFirst().addPod(stopping);
        PodInfo nominated = PodInfo.of(new PodBuilder(highPriorityPod("").pod())
                .withNewStatus()
                .withNominatedNodeName("a")
                .endStatus()
                .build());

        assertThat(clusterFixture.schedule(nominated))
                .isEqualTo(new Decision.AwaitingVictims(
                        "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption:"
                                + " not eligible due to a terminating pod on the nominated node."));
    }

    @Test
    void reservesCapacityForNominatedPods() {
        NodeInfo node = clusterFixture.addNode("a");
        node.addNominatedPod(highPriorityPod(""));

        assertThat(clusterFixture.schedule(clusterFixture.newPod("", containerWithCpuRequest("2"))))
                .isInstanceOf(Decision.Unschedulable.class);
        assertThat(clusterFixture.schedule(clusterFixture.newPod("", containerWithCpuRequest("2") + "\npriority: 101")))
                .isEqualTo(new Decision.NodeSelected("a"));
    }

    @Test
    void preemptsPodsWithConflictingAntiAffinity() {
        String antiAffinity = """
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: zone, labelSelector: {matchLabels: {app: web}}}
                """;
        clusterFixture.addNode("a", "", ", zone: one").addPod(clusterFixture.newPod("", antiAffinity));

        assertThat(clusterFixture.schedule(clusterFixture.newPod("app: web", "priority: 1")))
                .isInstanceOf(Decision.Preempting.class);
        clusterFixture.addNode("b", "", ", zone: one").addPod(clusterFixture.newPod("", antiAffinity));
        assertThat(clusterFixture.schedule(clusterFixture.newPod("app: web", "priority: 1")))
                .as("a victim on each node of the zone would be needed")
                .isInstanceOf(Decision.Unschedulable.class);
    }
}
