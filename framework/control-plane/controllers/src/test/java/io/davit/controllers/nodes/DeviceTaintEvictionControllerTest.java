package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class DeviceTaintEvictionControllerTest {

    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());
    private KubernetesClient client;
    private ControlPlane controllers;

    @BeforeEach
    void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(davit.config("admin"), List.of(new DeviceTaintEvictionController()), clock);
    }

    @AfterEach
    void stop() {
        controllers.close();
    }

    @Test
    void evictsPodsWhenTheirTolerationHasExpired() {
        createPodWithClaim("intolerant", "");
        createPodWithClaim("limited", "{key: broken, operator: Exists, effect: NoExecute, tolerationSeconds: 3600}");
        createPodWithClaim("tolerant", "{key: broken, operator: Exists, effect: NoExecute}");
        client.resource("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: gpus}
                spec:
                  driver: gpu.example.com
                  nodeName: one
                  pool: {name: one, generation: 1, resourceSliceCount: 1}
                  devices: [{name: gpu-0, taints: [{key: broken, effect: NoExecute}]}]
                """).create();
        awaitEvicted("intolerant");

        clock.advance(Duration.ofHours(2));

        awaitEvicted("intolerant", "limited");
    }

    private void createPodWithClaim(String name, String tolerations) {
        HasMetadata pod = client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, namespace: default}
                spec: {nodeName: one, containers: [{name: c, image: i}], resourceClaims: [{name: gpu, resourceClaimName: %1$s}]}
                """.formatted(name)).create();
        String claim = """
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: %1$s, namespace: default}
                spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu, tolerations: [%2$s]}}]}}
                status:
                  allocation: {devices: {results: [{request: gpu, driver: gpu.example.com, pool: one, device: gpu-0, tolerations: [%2$s]}]}}
                  reservedFor: [{resource: pods, name: %1$s, uid: %3$s}]
                """.formatted(name, tolerations, pod.getMetadata().getUid());
        client.resource(claim).create();
        client.resource(claim).patchStatus();
    }

    private void awaitEvicted(String... names) {
        eventually()
                .untilAsserted(() -> assertThat(client.pods().list().getItems())
                        .filteredOn(HasMetadata::isMarkedForDeletion)
                        .allMatch(pod -> pod.getStatus().getConditions().stream()
                                .anyMatch(each -> "DeletionByDeviceTaintManager".equals(each.getReason())))
                        .extracting(pod -> pod.getMetadata().getName())
                        .containsExactly(names));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }
}
