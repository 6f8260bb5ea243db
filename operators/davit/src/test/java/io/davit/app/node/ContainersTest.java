package io.davit.app.node;

import static io.davit.app.node.TestMachine.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.node.TestMachine.Daemon;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code davit up --runtime containerd} as its user sees it. The pods of all tests start together, and the last tests restart and remove the node. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("e2e")
class ContainersTest {

    private static final String TIMEOUT_FLAG = " --timeout=180s";
    private static final int LATE_ORDER = Order.DEFAULT + 1;

    /** Whether the first node uses iptables too; the second always does. */
    private static final boolean USES_IPTABLES = Boolean.getBoolean("davit.iptables");

    @TempDir
    static Path tempDir;

    private static TestMachine machine;
    private static @Nullable TestMachine secondMachine;
    private static Daemon serverProcess;

    @BeforeAll
    static void start() throws Exception {
        TestMachine.requireContainers();
        machine = new TestMachine(tempDir, "one");
        machine.createVethPair();
        if (USES_IPTABLES) {
            machine.hideNftables();
        }
        Files.writeString(Files.createDirectory(machine.file("static")).resolve("clock.yaml"), """
                \uFEFFapiVersion: v1\r
                kind: Pod\r
                metadata: {name: clock}\r
                spec: {hostNetwork: true, containers: [{name: c, image: "busybox:1"}]}\r
                """);
        serverProcess = startServer();
        machine.sh("gzip --keep images/docker.tar").requireSuccess();
        assertThat(machine.runDavit("image", "load", "images/docker.tar.gz").requireSuccess())
                .contains("Loaded image: docker.io/library/busybox:1");
        serverProcess.awaitLine("Node one is ready at 192.168.77.1");
        eventually(() -> machine.kubectl("get serviceaccount/default configmap/kube-root-ca.crt storageclass/local"));
        machine.apply(readResource("pods.yaml"));
        machine.apply(readResource("scenario.yaml"));
        machine.kubectl("wait --for=condition=Ready pod/client" + TIMEOUT_FLAG);
        machine.kubectl("patch configmap changing -p '{\"data\":{\"old\":null,\"new\":\"2\"}}'");
    }

    private static Daemon startServer() {
        return machine.startNode("up", "--runtime=containerd", "--pod-manifest-path=static");
    }

    @AfterAll
    static void stop() throws IOException {
        if (secondMachine != null) {
            secondMachine.close();
        }
        if (machine != null) {
            machine.close();
        }
    }

    static String readResource(String name) throws IOException {
        try (InputStream in = ContainersTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static String execInClient(String script) {
        return machine.run("kubectl", "exec", "client", "-c", "main", "--", "sh", "-c", script)
                .requireSuccess();
    }

    private static String getJsonPath(String object, String path) {
        return machine.kubectl("get " + object + " -o 'jsonpath=" + path + "'");
    }

    private static String podEvents(String pod) {
        return machine.kubectl("get events --field-selector involvedObject.name=" + pod
                + " -o 'jsonpath={range .items[*]}{.reason}: {.message}{\"\\n\"}{end}'");
    }

    @Test
    void containersGetTheirVariablesVolumesAndSecurityContext() {
        assertThat(execInClient("""
                id; echo $GREETING $OWN_IP; cat /shared/from-init /secret/password /one-key; echo
                touch /file 2>&1; grep -E 'CapEff|NoNewPrivs|Seccomp:' /proc/1/status; stat -f -c %T /secret; stat -c %g /shared/from-init
                cat /sys/fs/cgroup/memory/memory.limit_in_bytes /sys/fs/cgroup/memory.max 2>/dev/null; true""").lines())
                .containsExactly(
                        "uid=1000 gid=3000 groups=2000,3000",
                        "hello-blue " + getJsonPath("pod/client", "{.status.podIP}"),
                        "initialized",
                        "swordfishblue",
                        "touch: /file: Read-only file system",
                        "CapEff:\t0000000000000000",
                        "NoNewPrivs:\t1",
                        "Seccomp:\t2",
                        "tmpfs",
                        "2000",
                        "67108864");
    }

    @Test
    void updatesVolumeWhenConfigMapChanges() {
        eventually(
                () -> assertThat(execInClient("ls /changing; cat /changing/*")).isEqualTo("new\n2"));
    }

    @Test
    void execPassesStreamsAndTheExitCode() {
        assertThat(machine.sh(
                                "head -c 3000000 /dev/urandom >sent; kubectl exec -i client -c main -- cat <sent | cmp - sent")
                        .requireSuccess())
                .isEmpty();
        assertThat(machine.sh("kubectl exec client -c main -- sh -c 'exit 7'").exitCode())
                .isEqualTo(7);
        assertThat(machine.sh("kubectl exec client -c main -- absent").output()).contains("executable file not found");
        assertThat(machine.sh(
                                "kubectl cp -c main images/layer.tar client:/shared/copy && kubectl cp -c main client:/shared/copy back && cmp back images/layer.tar")
                        .exitCode())
                .isZero();
    }

    @Test
    void attachedStdinAppearsInFollowedLogs() {
        machine.kubectl("wait --for=condition=Ready pod/echo" + TIMEOUT_FLAG);
        Daemon following = machine.start("logs", List.of("kubectl", "logs", "-f", "echo"));
        following.awaitLine("waiting");
        machine.sh("echo typed | kubectl attach -i echo").requireSuccess();
        following.awaitLine("got typed");
        assertThat(following.nsenter().onExit().join().exitValue()).isZero();
        assertThat(machine.kubectl("logs echo --tail=1")).isEqualTo("got typed");
    }

    @Test
    void serviceIsReachableByDnsNameAndExternally() {
        machine.kubectl("rollout status deployment/web" + TIMEOUT_FLAG);
        eventually(() -> assertThat(execInClient("for i in $(seq 30); do wget -qO- web:8080/name; done | sort -u")
                        .lines())
                .hasSize(2));
        assertThat(execInClient("for i in $(seq 15); do wget -qO- sticky/name; done | sort -u")
                        .lines())
                .hasSize(1);
        assertThat(execInClient("wget -qO- nobody 2>&1; true")).contains("Connection refused");
        assertThat(machine.sh(
                                "curl -s 192.168.77.1:30080; curl -s 192.168.77.1:8080; curl -s -H 'Host: shop.example' 192.168.77.1")
                        .requireSuccess()
                        .lines())
                .containsExactly("it works", "it works", "it works");
        assertThat(getJsonPath("service/web", "{.status.loadBalancer.ingress[0].ip}"))
                .isEqualTo("192.168.77.1");

        Daemon forwarding = machine.start("forward", List.of("kubectl", "port-forward", "deployment/web", "9000:80"));
        forwarding.awaitLine("Forwarding from");
        assertThat(machine.sh("curl -s 127.0.0.1:9000").requireSuccess()).isEqualTo("it works");
        forwarding.stop();
    }

    @Test
    void podsReachTheApiServerWithTheirToken() {
        // busybox has no usable TLS, so the machine's curl joins the pod's network.
        String address = execInClient("echo $KUBERNETES_SERVICE_HOST");
        String response = machine.sh("""
                pid=$(pgrep -f '^sleep 1000000$'); account=/proc/$pid/root/var/run/secrets/kubernetes.io/serviceaccount
                nsenter -t $pid -n curl -s --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" https://%s/api/v1/secrets""".formatted(address)).requireSuccess();
        assertThat(response).contains("system:serviceaccount:default:default").contains("cannot list");
        assertThat(getJsonPath("endpointslice/kubernetes", "{.endpoints[*].addresses[*]}"))
                .isEqualTo("10.244.0.1");
    }

    @Test
    void topShowsContainerUsage() {
        eventually(() -> assertThat(
                        machine.kubectl("get --raw /apis/metrics.k8s.io/v1beta1/namespaces/default/pods/client"))
                .containsPattern("\"memory\": ?\"[1-9]"));
        assertThat(machine.kubectl("top nodes --no-headers")).startsWith("one");
        assertThat(machine.kubectl("get --raw /api/v1/nodes/one/proxy/metrics/resource"))
                .containsPattern("\nnode_cpu_usage_seconds_total \\S+ \\d{13}\n")
                .contains(
                        "container_cpu_usage_seconds_total{container=\"main\",namespace=\"default\",pod=\"client\"} ");
    }

    @Test
    void failuresShowInStatusesAndEvents() {
        eventually(() -> assertThat(getJsonPath(
                                "pod/failing",
                                "{range .status.containerStatuses[*]}{.name} {.state.*.reason} {.state.terminated.exitCode}{\"\\n\"}{end}")
                        .lines()
                        .map(String::strip))
                .containsExactlyInAnyOrder(
                        "absent ImagePullBackOff",
                        "never ErrImageNeverPull",
                        "root CreateContainerConfigError",
                        "escape CreateContainerConfigError",
                        "command StartError 128",
                        "greedy OOMKilled 137",
                        "message Error 3",
                        "private Completed 0"));
        assertThat(getJsonPath("pod/failing", "{.status.containerStatuses[*].state.*.message}"))
                .contains("last words", "leads out of the volume", "image will run as root");
        eventually(() -> assertThat(getJsonPath("pod/late", "{.status.phase} {.status.reason}"))
                .isEqualTo("Failed DeadlineExceeded"));
    }

    @Test
    void restartsContainerAfterPreStopHookOnLivenessFailure() {
        eventually(() -> assertThat(getJsonPath(
                        "pod/unhealthy",
                        "{.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready}"))
                .isEqualTo("1 true"));
        assertThat(machine.kubectl("logs unhealthy --previous")).isEqualTo("stopped after hooks: post pre");
        assertThat(podEvents("unhealthy"))
                .contains(
                        "Unhealthy: Liveness probe failed",
                        "Killing: Container c failed liveness probe, will be restarted");
    }

    @Test
    void hostPortIsReachableOnNode() {
        eventually(() ->
                assertThat(machine.sh("curl -s 192.168.77.1:8181").output()).contains("it works"));
    }

    @Test
    void retriesFailedJobWithBackoff() {
        machine.kubectl("wait --for=condition=Failed job/retried" + TIMEOUT_FLAG);
        List<Instant> created = Stream.of(
                        getJsonPath("pods -l job-name=retried", "{.items[*].metadata.creationTimestamp}")
                                .split(" "))
                .map(Instant::parse)
                .sorted()
                .toList();
        assertThat(created).hasSize(2);
        assertThat(Duration.between(created.getFirst(), created.getLast()))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void runsSampleManifests() {
        Path samples = Path.of("../../framework/testing/conformance/src/test/resources/manifests")
                .toAbsolutePath();
        machine.kubectl("create namespace samples");
        eventually(() -> machine.kubectl("-n samples get serviceaccount/default"));
        Stream.of(
                        "configmap",
                        "pod",
                        "deployment",
                        "service",
                        "ingress",
                        "statefulset",
                        "security-context",
                        "resource-limits")
                .forEach(name -> machine.kubectl(
                        "-n samples apply --validate=false -f " + samples.resolve(name + "-example.yaml")));
        machine.kubectl("-n samples rollout status deployment/nginx-deployment" + TIMEOUT_FLAG);
        machine.kubectl(
                "-n samples wait --for=condition=Ready pod/nginx-pod pod/security-context-demo pod/resource-demo"
                        + TIMEOUT_FLAG);
        eventually(() -> assertThat(getJsonPath("-n samples statefulset/web", "{.status.readyReplicas}"))
                .isEqualTo("3"));
        assertThat(machine.kubectl("-n samples exec security-context-demo -- id"))
                .startsWith("uid=1000 gid=3000");
        eventually(() -> assertThat(machine.sh("kubectl -n samples exec resource-demo -- wget -qO- nginx-service")
                        .output())
                .contains("it works"));
        eventually(() -> assertThat(machine.sh("curl -s -H 'Host: example.com' 192.168.77.1")
                        .output())
                .contains("it works"));
        machine.kubectl("delete namespace samples" + TIMEOUT_FLAG);
    }

    @Test
    void createsMirrorPodForStaticPod() {
        eventually(() -> assertThat(getJsonPath("pod/clock-one", "{.status.phase} {.status.podIP}"))
                .isEqualTo("Running 192.168.77.1"));
    }

    @Test
    void keepsStatefulSetVolumeAcrossPodDeletion() {
        machine.kubectl("rollout status statefulset/db" + TIMEOUT_FLAG);
        machine.kubectl("exec db-0 -- sh -c 'echo kept >/data/file'");
        machine.kubectl("delete pod db-0" + TIMEOUT_FLAG);
        eventually(
                () -> assertThat(machine.kubectl("exec db-0 -- cat /data/file")).isEqualTo("kept"));
        machine.kubectl("delete statefulset/db pvc/data-db-0" + TIMEOUT_FLAG);
        eventually(() -> assertThat(machine.file(".davit/node/volumes")).isEmptyDirectory());
    }

    @Test
    void realAndSimulatedNodesBehaveAlike() throws IOException {
        Daemon simulated = machine.startDavit(
                "up", "--port=0", "--in-memory", "--kubeconfig=simulated", "--load-balancer-range=none");
        simulated.awaitLine("export KUBECONFIG");
        eventually(() -> machine.kubectl("--kubeconfig=simulated get serviceaccount/default"));
        machine.apply(readResource("scenario.yaml"), "--kubeconfig=simulated");
        eventually(() -> {
            String real = describeScenarioState("");
            assertThat(real).contains("Succeeded", "BackoffLimitExceeded", "CreateContainerConfigError", "FailedMount");
            String withoutHint =
                    describeScenarioState("--kubeconfig=simulated ").replaceFirst("\\. This pod is simulated.*", "");
            assertThat(withoutHint).isEqualTo(real);
        });
        simulated.kill();
    }

    /** Everything but times, addresses and ids. */
    private static String describeScenarioState(String flags) {
        String containers =
                "{.name} {.ready} {.started} {.restartCount} {.state.*.reason} {.state.*.message} {.state.terminated.exitCode}; ";
        String pods =
                "{range .items[*]}{.metadata.labels.case}: {.status.phase} {range .status.conditions[*]}{.type}={.status} {.reason} {.message}; {end}"
                        + "{range .status.initContainerStatuses[*]}" + containers
                        + "{end}{range .status.containerStatuses[*]}" + containers + "{end}{\"\\n\"}{end}";
        String events =
                "{range .items[?(@.source.component==\"kubelet\")]}{.involvedObject.name} {.type} {.reason} {.message}{\"\\n\"}{end}";
        return machine.sh("""
                kubectl %s get pods -l case -o 'jsonpath=%s' | sort
                kubectl %s get job same-job -o 'jsonpath={.status.failed} {.status.conditions[*].reason}{"\\n"}'
                kubectl %s get events -o 'jsonpath=%s' | grep '^same-' | sed 's/^same-job-[a-z0-9]*/same-job/' | sort -u""".formatted(flags, pods, flags, flags, events)).requireSuccess();
    }

    @Test
    @Order(LATE_ORDER)
    void rollingUpdateDropsNoRequests() {
        machine.kubectl("rollout status deployment/web" + TIMEOUT_FLAG);
        Daemon loop = machine.start(
                "loop",
                List.of(
                        "kubectl",
                        "exec",
                        "client",
                        "-c",
                        "main",
                        "--",
                        "sh",
                        "-c",
                        "until [ -e /shared/stop ]; do wget -qO- web:8080/name || echo lost; sleep 0.02; done"));
        loop.awaitLine("web-");
        machine.kubectl("rollout restart deployment/web");
        machine.kubectl("rollout status deployment/web" + TIMEOUT_FLAG);
        eventually(
                () -> assertThat(machine.kubectl("get pods -l app=web -o name").lines())
                        .hasSize(2));
        execInClient("touch /shared/stop");
        loop.nsenter().onExit().join();
        assertThat(loop.output().lines().distinct())
                .allMatch(line -> line.startsWith("web-"))
                .hasSizeGreaterThan(2);
    }

    @Test
    @Order(LATE_ORDER + 1)
    void enforcesNetworkPoliciesAcrossJoinedNodes() throws IOException {
        String transitions = "{.status.conditions[*].lastTransitionTime}";
        String readySince = getJsonPath("node/one", transitions);
        serverProcess.kill();
        String before = machine.sh("pgrep -f '^sleep 1000000$'").requireSuccess();
        serverProcess =
                machine.startNode("up", "--runtime=containerd", "--pod-manifest-path=static", "--bind-address=0.0.0.0");
        TestMachine second = new TestMachine(tempDir, "two");
        ContainersTest.secondMachine = second; // its end takes the first machine's cable along
        second.connectTo(machine);
        second.hideNftables();
        serverProcess.awaitLine("Node one is ready");
        assertThat(getJsonPath("node/one", transitions))
                .as("the node has stayed ready during the restart")
                .isEqualTo(readySince);
        List<String> line = List.of(machine.runDavit("node", "token")
                .requireSuccess()
                .lines()
                .toList()
                .getLast()
                .split(" "));
        second.startNode(line.subList(2, line.size()).toArray(String[]::new))
                .awaitLine("Node two is ready at 192.168.77.2");
        machine.apply(
                "{apiVersion: v1, kind: Pod, metadata: {name: far, labels: {role: far}}, spec: {nodeName: two, containers: [{name: c, image: 'busybox:1'}]}}");
        machine.kubectl("wait --for=condition=Ready pod/far" + TIMEOUT_FLAG);
        assertThat(getJsonPath("pod/far", "{.status.podIP}")).startsWith("10.244.1.");
        Supplier<Boolean> fromFar = () -> machine.sh("kubectl exec far -- timeout 2 wget -qO- web:8080")
                .output()
                .contains("it works");
        eventually(() -> assertThat(fromFar.get()).isTrue());
        assertThat(second.sh("iptables-save").requireSuccess()).contains("DAVIT-SVC-");

        machine.apply("""
                    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web},
                     spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {role: client}}}], ports: [{port: http}]}]}}""");
        eventually(() -> assertThat(fromFar.get()).isFalse());
        assertThat(execInClient("wget -qO- web:8080")).isEqualTo("it works");
        machine.kubectl("label pod far role=client --overwrite");
        eventually(() -> assertThat(fromFar.get()).isTrue());
        machine.apply("""
                    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed},
                     spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.244.0.0/24]}}]}]}}""");
        eventually(() -> assertThat(fromFar.get()).isFalse());
        machine.kubectl("delete pod far" + TIMEOUT_FLAG);

        assertThat(machine.sh("pgrep -f '^sleep 1000000$'").requireSuccess())
                .as("the agent's restart has stopped no pod")
                .isEqualTo(before);
        assertThat(getJsonPath("pod/client", "{.status.containerStatuses[*].restartCount}"))
                .isEqualTo("0");
    }

    @Test
    @Order(LATE_ORDER + 2)
    void initContainersRunAgainInANewSandbox() {
        machine.sh(
                        "ctr -a containerd.sock -n k8s.io tasks kill -s KILL $(ctr -a containerd.sock -n k8s.io containers list -q"
                                + " 'labels.\"io.kubernetes.pod.name\"==client,labels.\"io.cri-containerd.kind\"==sandbox')")
                .requireSuccess();
        eventually(() -> assertThat(
                        getJsonPath(
                                "pod/client",
                                "{.status.initContainerStatuses[0].restartCount} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready}"))
                .isEqualTo("1 1 true"));
        assertThat(execInClient("cat /shared/from-init").lines()).hasSize(2);
    }

    @Test
    @Order(LATE_ORDER + 3)
    void nodeResetKeepsUnrelatedFirewallRulesAndRoutes() {
        String nft = USES_IPTABLES ? "./nft" : "nft";
        machine.sh(
                        nft
                                + " add table ip other && iptables -A INPUT -p tcp --dport 7 -j DROP && ip route add blackhole 10.99.0.0/24")
                .requireSuccess();
        serverProcess.stop();
        assertThat(machine.listLeakedResources()).isNotEmpty();
        assertThat(machine.runDavit("node", "reset").requireSuccess()).startsWith("Removed");
        eventually(() -> assertThat(machine.listLeakedResources()).isEmpty());
        assertThat(machine.sh(nft + " list tables; iptables-save; ip route; ip -o address; ls cni")
                        .requireSuccess())
                .contains("table ip other", "--dport 7", "10.99.0.0/24")
                .doesNotContain("davit", "DAVIT", "10.244.");
    }
}
