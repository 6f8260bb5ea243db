package io.davit.controllers.workloads.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeletionOrderTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private static Pod pod(String name, String node, String phase, String readySince, int restarts, String cost) {
        return YAML.unmarshal(
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %s
                  uid: %s
                  creationTimestamp: "2026-01-01T00:00:00Z"
                  annotations: {controller.kubernetes.io/pod-deletion-cost: "%s"}
                spec: {nodeName: %s}
                status:
                  phase: %s
                  conditions: [{type: Ready, status: "%s", lastTransitionTime: "%s"}]
                  containerStatuses: [{name: c, restartCount: %d}]
                """.formatted(
                                name,
                                name,
                                cost,
                                node,
                                phase,
                                readySince.isEmpty() ? "False" : "True",
                                readySince.isEmpty() ? "2026-01-01T00:00:00Z" : readySince,
                                restarts),
                Pod.class);
    }

    @Test
    void ranksPodsForScaleDownDeletion() {
        String previous = "2026-01-01T01:00:00Z";
        List<Pod> inOrder = List.of(
                pod("unscheduled", "", "Pending", "", 0, "0"),
                pod("pending", "one", "Pending", "", 0, "0"),
                pod("not-ready", "one", "Running", "", 0, "0"),
                pod("cheap", "one", "Running", previous, 0, "-1"),
                pod("in-company", "two", "Running", previous, 0, "0"),
                pod("also-in-company", "two", "Running", "2026-01-01T00:59:00Z", 0, "5"),
                pod("recent", "three", "Running", "2026-01-01T11:59:00Z", 0, "5"),
                pod("restarted", "four", "Running", previous, 3, "5"),
                pod("steady", "five", "Running", previous, 0, "5"));
        List<Pod> shuffled = new ArrayList<>(inOrder);
        Collections.shuffle(shuffled, new Random(3));
        List<Pod> neighbors = new ArrayList<>(inOrder);

        assertThat(DeletionOrder.podsToDelete(shuffled, 9, neighbors, NOW))
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactlyElementsOf(
                        inOrder.stream().map(pod -> pod.getMetadata().getName()).toList());
        assertThat(DeletionOrder.podsToDelete(shuffled, 1, neighbors, NOW))
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactly("unscheduled");
    }
}
