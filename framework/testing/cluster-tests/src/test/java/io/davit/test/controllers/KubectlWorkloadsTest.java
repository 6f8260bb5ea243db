package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.ControlPlane;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.test.DavitExtension;
import io.davit.test.kubectl.KubectlSession;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Everyday manifests come to life on three nodes, and the kubectl on the PATH tells of it as on any cluster. */
@Tag("e2e")
class KubectlWorkloadsTest {

    private static final List<String> MANIFEST_NAMES = List.of(
            "configmap-example",
            "secret-example",
            "service-example",
            "pod-example",
            "custom-scheduler-example",
            "resource-limits-example",
            "security-context-example",
            "deployment-example",
            "daemonset-example",
            "statefulset-example",
            "pv-pvc-example");

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static KubectlSession kubectl;
    private static ControlPlane controllers;

    @BeforeAll
    static void start() throws IOException {
        kubectl = KubectlSession.of(davit.running(), folder);
        List<Controller> all = new ArrayList<>(ControlPlane.controllers());
        all.addAll(ControlPlane.workloads());
        all.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
        all.add(KubeletController.withImpersonation(KubeletController.defaultNodes(3), new SimulatedRuntime()));
        all.add(new LocalVolumeProvisioner());
        controllers = ControlPlane.start(davit.running().config("admin"), all);
        for (String manifest : MANIFEST_NAMES) {
            kubectl.runWithStdin(readManifest(manifest), "apply", "-f", "-").assertSuccess();
        }
    }

    @AfterAll
    static void stop() {
        if (controllers != null) {
            controllers.close();
        }
    }

    private static String readManifest(String manifest) throws IOException {
        try (InputStream in = KubectlSession.class.getResourceAsStream("/manifests/" + manifest + ".yaml")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String runKubectl(String command) {
        return kubectl.run(command.split(" ")).assertSuccess();
    }

    @Test
    void workloadsBecomeReadyAndCanBeManagedWithKubectl() {
        assertThat(runKubectl("rollout status deployment/nginx-deployment --timeout=60s"))
                .endsWith("deployment \"nginx-deployment\" successfully rolled out\n");
        assertThat(runKubectl("rollout status daemonset/fluentd-elasticsearch --timeout=60s"))
                .endsWith("daemon set \"fluentd-elasticsearch\" successfully rolled out\n");
        assertThat(runKubectl("rollout status statefulset/web --timeout=60s"))
                .contains("partitioned roll out complete: 3 new pods have been updated...");
        runKubectl(
                "wait --for=condition=Ready pod/nginx-pod pod/resource-demo pod/security-context-demo --timeout=60s");
        runKubectl("wait --for=jsonpath={.status.phase}=Bound pvc/pvc-example pvc/www-web-2 --timeout=60s");
        assertThat(runKubectl("get pod custom-scheduled-pod -o jsonpath={.status.phase}"))
                .as("its scheduler does not exist")
                .isEqualTo("Pending");

        runKubectl("set image deployment/nginx-deployment nginx=nginx:1.21");
        runKubectl("rollout status deployment/nginx-deployment --timeout=60s");
        runKubectl("rollout undo deployment/nginx-deployment");
        runKubectl("rollout status deployment/nginx-deployment --timeout=60s");
        assertThat(runKubectl("rollout history deployment/nginx-deployment").lines())
                .as("revision 1 is back as 3")
                .contains("2         <none>", "3         <none>")
                .noneMatch(line -> line.startsWith("1 "));

        runKubectl("rollout pause deployment/nginx-deployment");
        runKubectl("rollout restart statefulset/web");
        runKubectl("scale deployment/nginx-deployment --replicas=5");
        runKubectl("wait --for=jsonpath={.status.availableReplicas}=5 deployment/nginx-deployment --timeout=60s");
        runKubectl("rollout resume deployment/nginx-deployment");
        runKubectl("rollout status statefulset/web --timeout=60s");

        assertThat(runKubectl("drain node2 --ignore-daemonsets --force --timeout=60s"))
                .startsWith("node/node2 cordoned\n")
                .endsWith("node/node2 drained\n");
        runKubectl("wait --for=jsonpath={.status.availableReplicas}=5 deployment/nginx-deployment --timeout=60s");
        assertThat(runKubectl("get pods --field-selector=spec.nodeName=node2 -o name")
                        .lines())
                .singleElement()
                .asString()
                .startsWith("pod/fluentd-elasticsearch-");
        assertThat(runKubectl("get events --field-selector=involvedObject.name=nginx-deployment"))
                .containsPattern("Normal +ScalingReplicaSet +deployment/nginx-deployment +Scaled up replica set"
                        + " nginx-deployment-\\w+ from 0 to 3");
    }
}
