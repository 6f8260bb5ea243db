package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.kubelet.ContainerRuntime;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.LogConsumer;
import io.davit.kubelet.access.PodAccess;
import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.loadbalancer.IngressController;
import io.davit.loadbalancer.LoadBalancerController;
import io.davit.loadbalancer.LoopbackRange;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.test.DavitExtension;
import io.davit.test.kubectl.KubectlSession;
import io.davit.test.kubectl.KubectlSession.Output;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people type when a pod misbehaves, and programs that do the same. */
@Tag("e2e")
class PodDebuggingTest {

    private static final String MANIFESTS = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: colors}
            data: {sky: blue}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: web
              labels: {app: web}
              annotations: {simulated.davit.io/page: welcome}
            spec:
              containers:
              - name: web
                image: nginx
                ports: [{containerPort: 80}]
                env: [{name: SKY, valueFrom: {configMapKeyRef: {name: colors, key: sky}}}]
                volumeMounts: [{name: colors, mountPath: /colors}, {name: scratch, mountPath: /scratch}]
              volumes:
              - {name: colors, configMap: {name: colors}}
              - {name: scratch, emptyDir: {}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: 8080, targetPort: 80}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: broken}
            spec: {containers: [{name: app, image: busybox, command: [sh, -c, "echo no configuration; exit 3"]}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: nowhere}
            spec: {containers: [{name: app, image: nowhere.invalid/app}]}
            """;

    @RegisterExtension
    static final DavitExtension davit = new DavitExtension();

    @TempDir
    static Path folder;

    private static final CountingRuntime RUNTIME = new CountingRuntime();
    private static KubectlSession kubectl;
    private static ControlPlane controllers;

    /** Knows how many clients are served right now. */
    private static final class CountingRuntime implements ContainerRuntime {

        private final ContainerRuntime delegate = new SimulatedRuntime();
        private final AtomicInteger activeClients = new AtomicInteger();

        private interface Call<T> {
            T run() throws IOException, InterruptedException;
        }

        private <T> T trackClient(Call<T> call) throws IOException, InterruptedException {
            activeClients.incrementAndGet();
            try {
                return call.run();
            } finally {
                activeClients.decrementAndGet();
            }
        }

        @Override
        public PodAccess podAccess(ClusterView cluster) {
            PodAccess access = delegate.podAccess(cluster);
            return new PodAccess() {
                @Override
                public void streamLogs(ContainerInstance run, LogConsumer lines)
                        throws IOException, InterruptedException {
                    trackClient(() -> {
                        access.streamLogs(run, lines);
                        return 0;
                    });
                }

                @Override
                public ResourceUsage resourceUsage() {
                    return access.resourceUsage();
                }

                @Override
                public int exec(ContainerInstance run, List<String> command, ExecStreams streams)
                        throws IOException, InterruptedException {
                    return trackClient(() -> access.exec(run, command, streams));
                }

                @Override
                public void attach(ContainerInstance run, ExecStreams streams, LogConsumer printed)
                        throws IOException, InterruptedException {
                    access.attach(run, streams, printed);
                }

                @Override
                public void portForward(Pod pod, int port, InputStream in, OutputStream out)
                        throws IOException, InterruptedException {
                    trackClient(() -> {
                        access.portForward(pod, port, in, out);
                        return 0;
                    });
                }
            };
        }

        @Override
        public String version() {
            return delegate.version();
        }

        @Override
        public StartResult start(Pod pod, Container container, int attempt, Instant now) {
            return delegate.start(pod, container, attempt, now);
        }

        @Override
        public RuntimeState inspect(Pod pod, Container container, ContainerStatus reported, Instant now) {
            return delegate.inspect(pod, container, reported, now);
        }

        @Override
        public Exited stop(Pod pod, Container container, Instant requestedAt, Instant deadline) {
            return delegate.stop(pod, container, requestedAt, deadline);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        kubectl = KubectlSession.of(davit.running(), folder);
        List<Controller> all = new ArrayList<>(ControlPlane.controllers());
        all.addAll(ControlPlane.workloads());
        all.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
        all.add(KubeletController.withImpersonation(KubeletController.defaultNodes(1), RUNTIME));
        all.add(new LoadBalancerController(LoopbackRange.parse("127.8.0.0/24")));
        all.add(new IngressController(LoopbackRange.parse("127.8.0.0/24")));
        controllers = ControlPlane.start(davit.running().config("admin"), all);
        kubectl.runWithStdin(MANIFESTS, "apply", "-f", "-").assertSuccess();
        runKubectl("wait --for=condition=Ready pod/web --timeout=60s");
        runKubectl("wait --for=jsonpath={.status.containerStatuses[0].restartCount}=1 pod/broken --timeout=60s");
    }

    @AfterAll
    static void stop() {
        if (controllers != null) {
            controllers.close();
        }
    }

    private static String runKubectl(String command) {
        return kubectl.run(command.split(" ")).assertSuccess();
    }

    private static PodResource pod(String name) {
        return davit.client().pods().inNamespace("default").withName(name);
    }

    private static void awaitActiveClients(int clients) {
        Await.atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(RUNTIME.activeClients).hasValue(clients));
    }

    @Test
    void logsShowContainerOutput() {
        assertThat(runKubectl("logs web")).startsWith("started nginx\nlistening on port 80\n");
        assertThat(runKubectl("logs web --tail=1 --timestamps")).matches("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z .*\n");
        assertThat(runKubectl("logs web --limit-bytes=7")).isEqualTo("started");
        assertThat(runKubectl("logs -l app=web --all-containers --prefix --tail=-1"))
                .startsWith("[pod/web/web] started nginx\n");
        assertThat(runKubectl("logs broken --previous")).isEqualTo("no configuration\n");
        assertThat(kubectl.run("logs", "web", "--previous").stderr())
                .isEqualTo("Error from server (BadRequest): previous terminated container \"web\" in pod \"web\""
                        + " not found\n");
        assertThat(kubectl.run("logs", "nowhere").stderr())
                .startsWith(
                        "Error from server (BadRequest): container \"app\" in pod \"nowhere\" is waiting to start: ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commandsRunInContainers(boolean webSockets) throws IOException {
        Map<String, String> protocol = Map.of("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", Boolean.toString(webSockets));
        Output script = kubectl.run(
                protocol, "", "exec", "web", "--", "sh", "-c", "echo $SKY; cat /colors/sky; echo no >&2; exit 3");
        assertThat(script.exitCode()).isEqualTo(3);
        assertThat(script.stdout()).isEqualTo("blue\nblue");
        assertThat(script.stderr()).isEqualTo("no\ncommand terminated with exit code 3\n");
        assertThat(kubectl.run(protocol, "typed\n", "exec", "-i", "web", "--", "cat")
                        .assertSuccess())
                .isEqualTo("typed\n");
        assertThat(kubectl.run(protocol, "", "exec", "nowhere", "--", "ls").stderr())
                .contains("container not found (\"app\")");

        Path file = kubectl.writeFile("local-" + webSockets, "x".repeat(100_000));
        Path back = folder.resolve("back-" + webSockets);
        kubectl.run(protocol, "", "cp", file.toString(), "web:/scratch/copy").assertSuccess();
        kubectl.run(protocol, "", "cp", "web:/scratch/copy", back.toString()).assertSuccess();
        assertThat(back).hasSameTextualContentAs(file);
    }

    @Test
    void kubectlRunPrintsPodOutput() {
        Output page = kubectl.run(
                "run", "try", "--image=busybox", "-i", "--rm", "--restart=Never", "--", "wget", "-qO-", "web:8080");
        assertThat(page.assertSuccess()).contains("welcome\n");
        Output failure = kubectl.run(
                "run", "fail", "--image=busybox", "-i", "--rm", "--restart=Never", "--", "wget", "-qO-", "none:8080");
        assertThat(failure.exitCode()).isEqualTo(1);
        assertThat(failure.stdout() + failure.stderr()).contains("bad address 'none'");
    }

    @Test
    void kubectlDebugAddsEphemeralContainer() {
        runKubectl("run helped --image=nginx --annotations=simulated.davit.io/page=welcome");
        runKubectl("wait --for=condition=Ready pod/helped --timeout=60s");
        Output debugging = kubectl.runWithStdin(
                "wget -qO- localhost\nexit\n", "debug", "helped", "--image=busybox", "-i", "-c", "debugger");
        assertThat(debugging.assertSuccess()).contains("welcome\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void portsAreForwarded(boolean webSockets) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("kubectl", "port-forward", "service/web", ":8080");
        builder.environment().put("KUBECONFIG", folder.resolve("config").toString());
        builder.environment().put("KUBECTL_PORT_FORWARD_WEBSOCKETS", Boolean.toString(webSockets));
        Process forwarding =
                builder.redirectError(folder.resolve("forward").toFile()).start();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(forwarding.getInputStream(), StandardCharsets.UTF_8))) {
            String firstLine = String.valueOf(out.readLine());
            assertThat(firstLine)
                    .as(() -> read(folder.resolve("forward")))
                    .matches("Forwarding from 127.0.0.1:\\d+ -> 80");
            String port = firstLine.replaceAll(".*:(\\d+) .*", "$1");
            for (int i = 0; i < 3; i++) {
                assertThat(fetchPage(port)).isEqualTo("welcome\n");
            }
        } finally {
            forwarding.destroy();
            forwarding.waitFor(10, TimeUnit.SECONDS);
        }
        awaitActiveClients(0);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String fetchPage(String port) throws IOException {
        return fetchPage("127.0.0.1", port);
    }

    private static String fetchPage(String host, String port) throws IOException {
        URLConnection connection =
                URI.create("http://" + host + ":" + port + "/").toURL().openConnection();
        connection.setRequestProperty("Connection", "close");
        try (InputStream page = connection.getInputStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "others answer only at 127.0.0.1")
    void loadBalancersAndNodePortsAreReachableLocally() throws IOException, InterruptedException {
        runKubectl("expose pod web --name=public --type=LoadBalancer --port=8080 --target-port=80");
        runKubectl("wait --for=jsonpath={.status.loadBalancer.ingress[0].ip} service/public --timeout=60s");
        String address = runKubectl("get service public -o jsonpath={.status.loadBalancer.ingress[0].ip}");
        assertThat(address).startsWith("127.8.0.");
        assertThat(awaitPage(address, "8080")).isEqualTo("welcome\n");
        assertThat(awaitPage("127.0.0.1", runKubectl("get service public -o jsonpath={.spec.ports[0].nodePort}")))
                .isEqualTo("welcome\n");
        awaitActiveClients(0);

        runKubectl("patch service public -p {\"spec\":{\"type\":\"ClusterIP\"}}");

        awaitEvent("DeletedLoadBalancer");
        assertThat(runKubectl("get service public -o jsonpath={.status.loadBalancer}"))
                .isEqualTo("{}");
        assertThatThrownBy(() -> fetchPage(address, "8080")).isInstanceOf(ConnectException.class);
    }

    private static void awaitEvent(String reason) {
        Await.atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(davit.client()
                                .v1()
                                .events()
                                .inNamespace("default")
                                .list()
                                .getItems())
                        .extracting(Event::getReason)
                        .contains(reason));
    }

    /** Nodes learn of a Service a moment after its own client does. */
    private static String awaitPage(String host, String port) {
        return Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(SocketException.class)
                .until(() -> fetchPage(host, port), _ -> true);
    }

    @Test
    void proxiesRequestsToPodsAndServices() {
        assertThat(runKubectl("get --raw /api/v1/namespaces/default/pods/web:80/proxy/"))
                .isEqualTo("welcome\n");
        assertThat(runKubectl("get --raw /api/v1/namespaces/default/services/http:web:8080/proxy/x"))
                .isEqualTo("welcome\n");
        assertThat(kubectl.run("get", "--raw", "/api/v1/namespaces/default/pods/web:81/proxy/")
                        .stderr())
                .startsWith("Error from server (ServiceUnavailable): error trying to reach service: ")
                .endsWith("dial tcp4 127.0.0.1:81: connect: connection refused\n");
        assertThat(kubectl.run("get", "--raw", "/api/v1/namespaces/default/services/web:1/proxy/")
                        .stderr())
                .isEqualTo("Error from server (ServiceUnavailable): no service port 1 found for service \"web\"\n");
    }

    @Test
    void proxiedPagesDoNotShareTheOriginOfTheConsole() {
        String node = runKubectl("get pod web -o jsonpath={.spec.nodeName}");
        for (String path : List.of(
                "namespaces/default/pods/web:80/proxy/",
                "namespaces/default/services/web:8080/proxy/",
                "nodes/" + node + "/proxy/containerLogs/default/web/web")) {
            assertThat(kubectl.run("get", "--raw", "/api/v1/" + path, "-v=8").stderr())
                    .contains("Content-Security-Policy: sandbox ")
                    .doesNotContain("allow-same-origin");
        }
    }

    @Test
    void doesNotServeIngressWithUnsupportedAuthAnnotation() throws Exception {
        String addresses = "get ingress web -o jsonpath={.status.loadBalancer.ingress[*].ip}";
        runKubectl("create ingress web --class=davit --default-backend=web:8080");
        Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(runKubectl(addresses)).isEqualTo("127.8.0.1");
            assertThat(fetchThroughIngress()).isEqualTo("200 welcome\n");
        });

        runKubectl("annotate ingress web nginx.ingress.kubernetes.io/force-ssl-redirect=true");
        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(fetchThroughIngress()).startsWith("308 "));

        runKubectl("annotate ingress web nginx.ingress.kubernetes.io/auth-type=basic");

        Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(runKubectl(addresses)).isEmpty();
            assertThat(runKubectl("events --for ingress/web")).contains("UnsupportedAccessControl", "auth-type");
        });
        assertThat(fetchThroughIngress()).startsWith("503 Ingress default/web is not served");

        runKubectl("patch ingress web -p {\"spec\":{\"ingressClassName\":\"other\"}}");
        runKubectl(
                "patch ingress web --subresource=status -p {\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"127.8.0.9\"}]}}}");
        // The second Event shows that the reconciliation of the first has finished.
        for (String name : List.of("second", "third")) {
            runKubectl("patch ingress web -p {\"spec\":{\"ingressClassName\":\"" + name + "\"}}");
            Await.atMost(Duration.ofMinutes(1))
                    .until(() -> runKubectl("events --for ingress/web").contains("IngressClass " + name));
        }
        assertThat(runKubectl(addresses))
                .as("the address of another controller")
                .isEqualTo("127.8.0.9");
    }

    private static String fetchThroughIngress() throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.8.0.1/")).build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }

    @Test
    void networkPoliciesApplyInsidePods() {
        kubectl.runWithStdin("""
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: closed}
                spec: {podSelector: {matchLabels: {run: closed}}, policyTypes: [Ingress]}
                """, "apply", "-f", "-").assertSuccess();
        runKubectl("run closed --image=nginx");
        runKubectl("wait --for=condition=Ready pod/closed --timeout=60s");
        String address = runKubectl("get pod closed -o jsonpath={.status.podIP}");

        assertThat(runKubectl("exec closed -- wget -qO- localhost")).startsWith("nginx in pod closed");
        assertThat(kubectl.run("exec", "web", "--", "wget", "-qO-", address).stderr())
                .startsWith("wget: can't connect to remote host (" + address + "): Connection timed out");
    }

    @Test
    void supportsLogsExecAndPortForwardWithFabric8() throws Exception {
        assertThat(pod("web").tailingLines(1).getLog()).isNotEmpty();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ExecWatch command = pod("web").writingOutput(out).exec("sh", "-c", "hostname; exit 4")) {
            assertThat(command.exitCode().get(20, TimeUnit.SECONDS)).isEqualTo(4);
        }
        assertThat(out).hasToString("web\n");
        try (LocalPortForward forward = pod("web").portForward(80)) {
            assertThat(fetchPage(Integer.toString(forward.getLocalPort()))).isEqualTo("welcome\n");
        }
        awaitActiveClients(0);
    }

    @Test
    void releasesExecAndLogStreamsOnDisconnect() throws Exception {
        awaitActiveClients(0);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ExecWatch sleeping = pod("web").writingOutput(out).exec("sleep", "1000");
        LogWatch following = pod("web").watchLog(out);
        awaitActiveClients(2);

        sleeping.close();
        following.close();

        awaitActiveClients(0);
    }
}
