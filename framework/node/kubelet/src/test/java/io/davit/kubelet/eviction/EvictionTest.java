package io.davit.kubelet.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.access.ResourceUsage.Usage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pods go first. Their names tell how much memory they use. */
class EvictionTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final long MEBIBYTE = 1 << 20;
    private static final ResourceUsage USAGE_FROM_POD_NAME =
            (pod, container) -> new Usage(0, Long.parseLong(pod.getMetadata().getName()) * MEBIBYTE);

    private static Pod pod(int usageMebibytes, String qosClass, int priority, String requests) {
        return YAML.unmarshal(
                """
                metadata: {name: "%d", uid: "%s-%d"}
                spec: {priority: %d, containers: [{name: c, resources: {requests: {%s}}}]}
                status: {qosClass: %s}
                """.formatted(usageMebibytes, qosClass, usageMebibytes, priority, requests, qosClass), Pod.class);
    }

    private static List<String> podNames(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getName()).toList();
    }

    @Test
    void memoryPressureEvictsPodsOverTheirRequests() {
        List<Pod> running = new ArrayList<>(List.of(
                pod(900, "Burstable", 2_000_000_000, "memory: 1Mi"),
                pod(500, "Burstable", 0, "memory: 600Mi"),
                pod(300, "Burstable", 10, "memory: 200Mi"),
                pod(100, "BestEffort", 0, ""),
                pod(200, "BestEffort", 0, "")));
        ResourcePressure resourcePressure = ResourcePressure.ofMemory();

        List<String> order = new ArrayList<>();
        while (resourcePressure.selectVictim(running, USAGE_FROM_POD_NAME).isPresent()) {
            Pod victim =
                    resourcePressure.selectVictim(running, USAGE_FROM_POD_NAME).get();
            running.remove(victim);
            order.add(victim.getMetadata().getName());
        }

        assertThat(order).as("all but the critical one").containsExactly("200", "100", "300", "500");
    }

    @Test
    void includesContainerUsageInEvictionMessage() {
        assertThat(ResourcePressure.ofMemory()
                        .terminationReason(pod(300, "Burstable", 0, "memory: 200Mi"), USAGE_FROM_POD_NAME)
                        .message())
                .isEqualTo("The node was low on resource: memory. Threshold quantity: 100Mi, available: 0. "
                        + "Container c was using 300Mi, request is 200Mi, has larger consumption of memory. ");
    }

    @Test
    void selectsMinimalPreemptionVictimsForCriticalPod() {
        Pod critical = pod(1, "Burstable", 2_000_001_000, "cpu: 500m");
        List<Pod> running = List.of(
                pod(1, "Guaranteed", 0, "cpu: 1"),
                pod(2, "Burstable", 0, "cpu: 600m"),
                pod(3, "Burstable", 0, "cpu: 100m"),
                pod(4, "Burstable", 0, "cpu: 500m"),
                pod(5, "BestEffort", 0, ""),
                pod(6, "Burstable", 2_000_001_000, "cpu: 2"));

        assertThat(podNames(CriticalPodPreemption.selectVictims(critical, Map.of("cpu", 500L), running)))
                .containsExactly("4");
        assertThat(podNames(CriticalPodPreemption.selectVictims(critical, Map.of("cpu", 1_500L), running)))
                .containsExactly("1", "4");
        assertThat(podNames(CriticalPodPreemption.selectVictims(critical, Map.of("pods", 1L), running)))
                .containsExactly("5");
        assertThat(CriticalPodPreemption.selectVictims(critical, Map.of("cpu", 2_300L), running))
                .as("it would not help")
                .isEmpty();
    }

    @Test
    void evictsPodFurthestOverRequestUnderDiskPressure() {
        List<Pod> running = List.of(
                pod(1, "BestEffort", 0, ""),
                pod(200, "BestEffort", 0, ""),
                pod(900, "BestEffort", 0, "ephemeral-storage: 1Gi"));

        assertThat(new ResourcePressure(EphemeralStorage.RESOURCE_NAME, Optional.empty())
                        .selectVictimBy(
                                running, pod -> Long.parseLong(pod.getMetadata().getName()) * MEBIBYTE))
                .contains(running.get(1));
    }

    @ParameterizedTest
    @CsvSource({
        "4, 0, 3, none",
        "0, 0, 4, Usage of EmptyDir volume \"v\"",
        "4, 4, 1, Pod ephemeral local storage",
        "5, 0, 0, Container a exceeded"
    })
    void ephemeralStorageLimitsAreEnforced(long a, long b, long volume, String message) {
        Pod pod = YAML.unmarshal("""
                spec:
                  volumes: [{name: v, emptyDir: {sizeLimit: "3"}}]
                  containers:
                  - {name: a, resources: {limits: {ephemeral-storage: "4"}}}
                  - {name: b, resources: {limits: {ephemeral-storage: "4"}}}
                """, Pod.class);

        assertThat(new EphemeralStorage(Map.of("a", a, "b", b), Map.of("v", volume))
                        .findExceededLimit(pod)
                        .map(TerminationReason::message)
                        .orElse("none"))
                .startsWith(message);
    }
}
