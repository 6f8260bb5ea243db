package io.davit.cri.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kubelet.access.PodContainers;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsupportedFeaturesTest {

    private static Pod pod(String spec, String status) {
        return new KubernetesSerialization()
                .unmarshal("--- {spec: {restartPolicy: Always, %s}, status: {%s}}".formatted(spec, status), Pod.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containers: [{name: c, restartPolicy: Never}]                               | spec.containers[0].restartPolicy=Never
            containers: [{name: c}], hostUsers: false                                   | spec.hostUsers=false
            containers: [{name: c}, {name: d}], resources: {limits: {memory: 1Gi}}      | spec.resources.limits
            initContainers: [{name: s, restartPolicy: Always}], containers: [{name: c}], resources: {limits: {cpu: 1}} | spec.resources.limits
            containers: [{name: c}], securityContext: {supplementalGroupsPolicy: Strict} | supplementalGroupsPolicy=Strict
            """)
    void refusesAPodOnlyIfItHasNeverStarted(String spec, String field) {
        String waiting = "containerStatuses: [{name: c, restartCount: 0}]";
        String started = "containerStatuses: [{name: c, restartCount: 0, containerID: x}]";

        assertThat(UnsupportedFeatures.findRefusal(pod(spec, waiting), () -> false)
                        .orElseThrow())
                .contains(field);
        assertThat(UnsupportedFeatures.findRefusal(pod(spec, started), () -> false))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            initContainers: [{name: sidecar, restartPolicy: Always}], containers: [{name: c, restartPolicy: Always}]
            initContainers: [{name: i}], containers: [{name: c}], resources: {limits: {memory: 1Gi}}
            containers: [{name: c}, {name: d}], resources: {requests: {memory: 1Gi}}
            containers: [{name: c}], securityContext: {supplementalGroupsPolicy: Strict}
            """)
    void acceptsWhatTheNodeAndItsRuntimeApply(String spec) {
        assertThat(UnsupportedFeatures.findRefusal(pod(spec, ""), () -> true)).isEmpty();
    }

    @Test
    void refusesAnEphemeralContainerWithoutItsPod() {
        Pod pod = pod("containers: [{name: c}], ephemeralContainers: [{name: debug, volumeDevices: [{name: v}]}]", "");

        assertThat(UnsupportedFeatures.findRefusal(pod, () -> true)).isEmpty();
        assertThat(UnsupportedFeatures.findRefusal(
                                pod, PodContainers.find(pod, "debug").orElseThrow())
                        .orElseThrow())
                .contains("volumeDevices");
    }

    @Test
    void ephemeralContainerKeepsItsPullPolicy() {
        Pod pod = pod("ephemeralContainers: [{name: debug, imagePullPolicy: Always, terminationMessagePath: /m}]", "");
        Container container = PodContainers.find(pod, "debug").orElseThrow();

        assertThat(UnsupportedFeatures.findRefusal(pod, container)).isEmpty();
        assertThat(container.getImagePullPolicy()).isEqualTo("Always");
        assertThat(container.getTerminationMessagePath()).isEqualTo("/m");
    }
}
