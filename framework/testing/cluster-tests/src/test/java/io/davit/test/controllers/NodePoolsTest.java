package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.scheduler.Scheduler;
import io.davit.scheduler.autoscaler.CloudProvider;
import io.davit.scheduler.autoscaler.ClusterAutoscaler;
import io.davit.scheduler.autoscaler.NodeGroup;
import io.davit.scheduler.autoscaler.ScaleDownDelays;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A pool of simulated nodes grows for pods without room, and shrinks when they are gone. */
@Tag("e2e")
class NodePoolsTest {

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    private static final String NODE_POOL_YAML = """
            apiVersion: v1
            kind: Node
            metadata: {name: worker, annotations: {simulated.davit.io/count: 1-3}}
            status: {capacity: {cpu: 4}}
            """;

    private static final String DEPLOYMENT_YAML = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx, resources: {requests: {cpu: 3}}}]}
            """;

    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());

    @Test
    void scalesNodePoolUpAndDownWithPodDemand() throws InterruptedException {
        KubernetesClient client = davit.client();
        KubeletController controller = KubeletController.withImpersonation(
                KubeletController.parseNodes(NODE_POOL_YAML), new SimulatedRuntime());
        List<Controller> controllers = new ArrayList<>(ControlPlane.controllers());
        controllers.addAll(ControlPlane.workloads());
        controllers.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
        controllers.add(controller);
        controllers.add(new ClusterAutoscaler(
                controller.pools().stream()
                        .map(pool -> new NodeGroup(pool.name(), pool.minSize(), pool.nodes()))
                        .toList(),
                new CloudProvider() {
                    @Override
                    public void startNode(String node) {
                        controller.join(node);
                    }

                    @Override
                    public void stopNode(String node) {
                        controller.leave(node);
                    }
                },
                ScaleDownDelays.DEFAULT));
        try (ControlPlane plane = ControlPlane.start(davit.running().config("admin"), controllers, clock)) {
            assertThat(plane.running()).isNotEmpty();
            Deployment web = client.resource(
                            client.getKubernetesSerialization().unmarshal(DEPLOYMENT_YAML, Deployment.class))
                    .create();
            advanceUntil(Duration.ofSeconds(10), () -> availableReplicas(client) == 3);
            assertThat(nodeNames(client)).containsExactly("worker1", "worker2", "worker3");
            assertThat(events(client))
                    .anyMatch(event -> event.startsWith("TriggeredScaleUp pod triggered scale-up: [{worker "));

            client.resource(web).scale(0);
            advanceUntil(
                    Duration.ofMinutes(1),
                    () -> nodeNames(client).size() == 1
                            && events(client).contains("ScaleDown node removed by cluster autoscaler"));
        }
    }

    private void advanceUntil(Duration step, BooleanSupplier condition) {
        Await.atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(200)).until(() -> {
            boolean met = condition.getAsBoolean();
            if (!met) {
                clock.advance(step);
            }
            return met;
        });
    }

    private static int availableReplicas(KubernetesClient client) {
        Integer available =
                client.apps().deployments().withName("web").get().getStatus().getAvailableReplicas();
        return available == null ? 0 : available;
    }

    private static List<String> nodeNames(KubernetesClient client) {
        return client.nodes().list().getItems().stream()
                .map(node -> node.getMetadata().getName())
                .sorted()
                .toList();
    }

    private static List<String> events(KubernetesClient client) {
        return client.v1().events().inAnyNamespace().list().getItems().stream()
                .map(event -> event.getReason() + " " + event.getMessage())
                .distinct()
                .toList();
    }
}
