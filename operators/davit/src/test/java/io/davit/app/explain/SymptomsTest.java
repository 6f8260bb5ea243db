package io.davit.app.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServerOptions;
import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.storage.compaction.CompactionSchedule;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What usually goes wrong in a cluster, made on purpose: Events and {@code davit explain} name the cause. */
@Tag("e2e")
class SymptomsTest {

    private static final String FAULTY_MANIFESTS = """
            apiVersion: v1
            kind: Pod
            metadata: {name: large}
            spec: {containers: [{name: app, image: app, resources: {requests: {cpu: 1k}}}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: picky}
            spec: {nodeSelector: {disk: fast}, containers: [{name: app, image: app}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: unbound}
            spec:
              containers: [{name: app, image: app}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: unknown}}]
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: unknown}
            spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: broken}
            provisioner: storage.example.com
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: stuck}
            spec: {storageClassName: broken, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: failing}
            spec: {containers: [{name: app, image: busybox, command: [sh, -c, "echo no configuration; exit 3"]}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: greedy, annotations: {simulated.davit.io/memory: 200Mi}}
            spec: {containers: [{name: app, image: app, resources: {limits: {memory: 100Mi}}}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web, labels: {app: web}}
            spec: {containers: [{name: app, image: app, ports: [{containerPort: 80}]}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: mislabelled}
            spec: {selector: {app: wbe}, ports: [{port: 80}]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: closed}
            spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
            """;

    @TempDir
    static Path temp;

    private static RunningServer runningServer;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws IOException {
        List<Controller> controllers = new ArrayList<>(ControlPlane.controllers());
        controllers.addAll(ControlPlane.workloads());
        controllers.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
        controllers.add(KubeletController.withTokens(KubeletController.defaultNodes(2), new SimulatedRuntime()));
        runningServer = RunningServer.launch(new RunningServer.StartupConfig(
                null,
                true,
                0,
                temp.resolve("kubeconfig"),
                CompactionSchedule.DEFAULT_KEEP,
                controllers,
                null,
                false,
                ServerAddresses.LOOPBACK,
                DavitServerOptions::withServiceAccounts,
                null));
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(Files.readString(runningServer.kubeconfig())))
                .build();
        // pods need an account, which a controller makes
        client.serviceAccounts()
                .inNamespace("default")
                .withName("default")
                .waitUntilCondition(Objects::nonNull, 60, TimeUnit.SECONDS);
        client.load(new ByteArrayInputStream(FAULTY_MANIFESTS.getBytes(StandardCharsets.UTF_8)))
                .inNamespace("default")
                .create();
    }

    @AfterAll
    static void stop() {
        if (runningServer != null) {
            client.close();
            runningServer.close();
        }
    }

    /** Until the cluster has come that far, the answer is another. */
    private static void awaitExplanation(String request, String... expected) {
        Await.atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(explain(request)).contains(expected));
    }

    private static String explain(String request) {
        StringWriter output = new StringWriter();
        CommandLine davit = Davit.commandLine("explain");
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        davit.execute(("explain " + request + " --kubeconfig " + runningServer.kubeconfig()).split(" "));
        return output.toString();
    }

    private static List<String> eventReasons(String name) {
        return client.v1().events().inAnyNamespace().list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getName().equals(name))
                .map(Event::getReason)
                .toList();
    }

    @Test
    void explainsAPendingPod() throws InterruptedException {
        awaitExplanation("pod large", "default/large: it has no node: 0/2 nodes are available:", "Insufficient cpu");
        awaitExplanation("pod picky", "node(s) didn't match Pod's node affinity/selector", "PodScheduled=False");
        awaitExplanation("pod unbound", "PVC unknown is not bound: there is no storage class none, only broken");
        awaitExplanation("schedule large", "Insufficient cpu");
        assertThat(eventReasons("large")).contains("FailedScheduling");
    }

    @Test
    void explainsACrashLoop() throws InterruptedException {
        awaitExplanation(
                "pod failing",
                "default/failing: container app fails with exit code 3, with the message: no configuration",
                "BackOff");
        awaitExplanation(
                "pod greedy",
                "default/greedy: container app was killed because it needs more memory than its limit of 100Mi",
                "BackOff");
        assertThat(client.pods()
                        .inNamespace("default")
                        .withName("failing")
                        .terminated()
                        .getLog())
                .isEqualTo("no configuration\n");
    }

    @Test
    void explainsAnUnreachableService() throws InterruptedException {
        awaitExplanation(
                "connection failing mislabelled:80",
                "the selector of Service default/mislabelled, app=wbe, matches no pod; the closest is default/web with app=web");
        awaitExplanation("connection failing web:8080", "default/web has no port 8080/TCP, only 80/TCP");
        awaitExplanation("connection failing web:80", "NetworkPolicy default/closed isolates the pod for ingress");
    }

    @Test
    void explainsANotReadyNode() throws InterruptedException {
        setSimulatedNodeFault("\"network\"");
        awaitExplanation(
                "node node2",
                "node node2: it is not ready: container runtime network not ready",
                "Ready=False",
                "KubeletNotReady");
        setSimulatedNodeFault("\"memory\"");
        awaitExplanation("node node2", "it is under resource pressure: kubelet has insufficient memory available");
        setSimulatedNodeFault("null");
        awaitExplanation("node node2", "node node2: nothing is wrong.");
    }

    /** A merge patch cannot conflict with the kubelet's status updates. */
    private void setSimulatedNodeFault(String json) {
        client.nodes()
                .withName("node2")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"simulated.davit.io/trouble\": " + json + "}}}");
    }

    @Test
    void explainsAPendingPvc() throws InterruptedException {
        awaitExplanation(
                "claim unknown", "default/unknown: there is no storage class none, only broken", "ProvisioningFailed");
        awaitExplanation(
                "claim stuck",
                "default/stuck: the provisioner storage.example.com has not provisioned its volume: is it running?",
                "ExternalProvisioning");
    }
}
