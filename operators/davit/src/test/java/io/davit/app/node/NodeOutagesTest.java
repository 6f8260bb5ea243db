package io.davit.app.node;

import static io.davit.app.node.TestMachine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.node.TestMachine.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A node on an ordinary machine: with podman, a small disk, and a user who starts Davit in the wrong directory. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("e2e")
class NodeOutagesTest {

    private static final int LATE_ORDER = Order.DEFAULT + 1;
    private static final String LIST_TASKS_COMMAND = "ctr -a containerd.sock -n k8s.io tasks list | sort";

    @TempDir
    static Path folder;

    private static TestMachine machine;
    private static Daemon serverProcess;

    @BeforeAll
    static void start() throws Exception {
        TestMachine.requireContainers();
        machine = new TestMachine(folder, "one");
        machine.createVethPair();
        configureBridge("87-podman-bridge", "podman", "10.88.0.0/16");
        machine.sh("mkdir .davit && mount -t tmpfs -o size=400m,mode=700 tmpfs .davit")
                .requireSuccess();
        serverProcess = machine.startNode("up", "--runtime=containerd", "--eviction-hard=nodefs.available<50%");
        serverProcess.awaitLine("Node one is ready");
        startPod("idle", "true");
    }

    @AfterAll
    static void stop() throws IOException {
        if (machine != null) {
            machine.close();
        }
    }

    private static void configureBridge(String file, String name, String subnet) throws IOException {
        Files.writeString(machine.file("cni/" + file + ".conflist"), """
                {"cniVersion": "0.4.0", "name": "%1$s", "plugins": [{"type": "bridge", "bridge": "cni-%1$s0", "isGateway": true,
                 "ipam": {"type": "host-local", "routes": [{"dst": "0.0.0.0/0"}], "ranges": [[{"subnet": "%2$s"}]]}}]}
                """.formatted(name, subnet));
    }

    private static void createPod(String name, String script, String containerFields) {
        machine.apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s, labels: {app: %1$s}}, spec: {terminationGracePeriodSeconds: 1, volumes: [{name: v}],
                 containers: [{name: c, image: 'busybox:1', command: [sh, -c, '%2$s; sleep 3000'], volumeMounts: [{name: v, mountPath: /v}], %3$s}]}}
                """.formatted(name, script, containerFields));
    }

    private static void startPod(String name, String script) {
        createPod(name, script, "");
        machine.kubectl("wait --for=condition=Ready --timeout=180s pod/" + name);
    }

    private static String podStatusField(String pod, String field) {
        return machine.kubectl("get pod %s -o 'jsonpath={.status.%s}'".formatted(pod, field));
    }

    private static void assertResolvesNames(String pod) {
        assertThat(machine.kubectl("exec " + pod + " -- nslookup -type=a kubernetes.default.svc.cluster.local"))
                .contains("Name:");
    }

    @Test
    void podsDoNotUsePodmansNetwork() {
        assertThat(podStatusField("idle", "podIP")).startsWith("10.244.");
        assertResolvesNames("idle");
    }

    @Test
    void reroutesExistingUdpFlowToNewEndpoint() {
        startPod("old", "true");
        startPod("new", "true");
        machine.kubectl("expose pod old --name statsd --protocol UDP --port 8125");
        String address = machine.kubectl("get service statsd -o 'jsonpath={.spec.clusterIP}'");
        Daemon client = machine.start(
                "client",
                List.of(
                        "bash",
                        "-c",
                        "exec >/dev/udp/" + address + "/8125; for i in {1..400}; do echo count; sleep 1; done"));
        awaitDatagram("old");
        machine.kubectl("set selector service statsd app=new");
        awaitDatagram("new");
        client.kill();
    }

    /** busybox has no UDP server, but the kernel counts the datagrams for closed ports. */
    private static void awaitDatagram(String pod) {
        eventually(() -> assertThat(machine.kubectl("exec " + pod + " -- cat /proc/net/snmp"))
                .containsPattern("\nUdp: \\d+ [1-9]"));
    }

    @Test
    void podProxyRewritesHtmlLinks() {
        startPod("page", "echo \"<a href=/next>\" >/v/index.html; httpd -h /v");
        String proxy = "/api/v1/namespaces/default/pods/page:80/proxy/";
        eventually(() -> assertThat(machine.kubectl("get --raw " + proxy)).isEqualTo("<a href=" + proxy + "next>"));
    }

    @Test
    void refusesPodWithUnsupportedField() {
        createPod("rules", "true", "restartPolicy: Never");
        eventually(() -> assertThat(machine.kubectl("get events --field-selector reason=UnsupportedFeature"))
                .contains("pod/rules", "does not support spec.containers[0].restartPolicy=Never"));
        assertThat(podStatusField("rules", "phase")).isEqualTo("Pending");
    }

    private static void createPodWithPvc(String name, int fsGroup, boolean readOnly) {
        machine.apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {terminationGracePeriodSeconds: 1, securityContext: {fsGroup: %d},
                 volumes: [{name: v, persistentVolumeClaim: {claimName: data, readOnly: %s}}],
                 containers: [{name: c, image: 'busybox:1', command: [sleep, '3000'], volumeMounts: [{name: v, mountPath: /v}]}]}}
                """.formatted(name, fsGroup, readOnly));
    }

    private static String ownershipSeenBy(String pod) {
        machine.kubectl("wait --for=condition=Ready --timeout=180s pod/" + pod);
        return machine.kubectl("exec " + pod + " -- stat -c %g:%a /v/key");
    }

    @Test
    void appliesFsGroupOnlyToAWritableVolumeThatNoOtherPodUses() {
        machine.apply("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}""");
        createPodWithPvc("owner", 1000, false);
        machine.kubectl("wait --for=condition=Ready --timeout=180s pod/owner");
        machine.kubectl("exec owner -- sh -c 'umask 077; touch /v/key'");
        createPodWithPvc("guest", 2000, false);
        assertThat(ownershipSeenBy("guest")).isEqualTo("1000:600");

        machine.kubectl("delete pod owner guest");
        createPodWithPvc("reader", 2000, true);
        assertThat(ownershipSeenBy("reader")).isEqualTo("1000:600");

        machine.kubectl("delete pod reader");
        String volume = machine.kubectl("get pvc data -o 'jsonpath={.spec.volumeName}'");
        machine.kubectl("patch pv " + volume + " -p '{\"spec\":{\"mountOptions\":[\"noexec\"]}}'");
        createPodWithPvc("successor", 1000, false);
        createPodWithPvc("replica", 1000, false);
        eventually(() -> assertThat(machine.kubectl("get events --field-selector reason=FailedMount"))
                .contains("pod/successor", "pod/replica", "does not support spec.mountOptions"));
        machine.kubectl("patch pv " + volume + " -p '{\"spec\":{\"mountOptions\":null}}'");
        assertThat(ownershipSeenBy("successor")).isEqualTo("1000:660");
        assertThat(ownershipSeenBy("replica")).isEqualTo("1000:660");
    }

    private static boolean connects(String pod, String hostAndPort) {
        return machine.sh("kubectl exec %s -- sh -c 'timeout 3 nc %s -e /bin/true'".formatted(pod, hostAndPort))
                        .exitCode()
                == 0;
    }

    private static void applyPolicy(String app, String rules) {
        machine.apply("""
                {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: %1$s},
                 spec: {podSelector: {matchLabels: {app: %1$s}}, %2$s}}""".formatted(app, rules));
    }

    @Test
    void egressPolicyCoversTheNodeExceptForDns() {
        String apiServer = "$KUBERNETES_SERVICE_HOST 443";
        startPod("closed", "true");
        eventually(() -> assertThat(connects("closed", apiServer)).isTrue());

        applyPolicy("closed", "policyTypes: [Egress]");
        eventually(() -> assertThat(connects("closed", apiServer)).isFalse());
        assertResolvesNames("closed");

        applyPolicy("closed", "policyTypes: [Egress], egress: [{ports: [{port: 6443}]}]");
        eventually(() -> assertThat(connects("closed", apiServer)).isTrue());
    }

    @Test
    @Order(LATE_ORDER)
    void podsOfAnotherCniPluginGetDnsAndNetworkPolicies() throws IOException {
        configureBridge("05-other", "other", "10.89.0.0/16");
        machine.sh("echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables").requireSuccess();
        startPod("bridged", "httpd -h /v");
        assertThat(podStatusField("bridged", "podIP")).startsWith("10.89.");
        assertResolvesNames("bridged");

        startPod("neighbor", "true");
        String server = podStatusField("bridged", "podIP") + " 80";
        eventually(() -> assertThat(connects("neighbor", server)).isTrue());
        applyPolicy("bridged", "policyTypes: [Ingress]");
        eventually(() -> assertThat(connects("neighbor", server)).isFalse());
    }

    @Test
    @Order(LATE_ORDER + 1)
    void evictsOnlyPodsThatExhaustEphemeralStorage() {
        createPod(
                "limited", "dd if=/dev/zero of=/tmp/f bs=1M count=6", "resources: {limits: {ephemeral-storage: 5Mi}}");
        eventually(() ->
                assertThat(podStatusField("limited", "message")).contains("exceeds the total limit of containers 5Mi"));
        createPod("writer", "dd if=/dev/zero of=/v/f bs=1M count=210", "");
        eventually(() -> assertThat(podStatusField("writer", "message"))
                .startsWith("The node was low on resource: ephemeral-storage."));
        eventually(() -> assertThat(machine.listLeakedResources()).doesNotContain("writer", "limited"));
        assertThat(machine.kubectl("get pods --field-selector status.phase=Failed -o name")
                        .lines())
                .containsExactly("pod/limited", "pod/writer");
    }

    @Test
    @Order(LATE_ORDER + 2)
    void doesNotTouchPodsOfAnotherDataDirectory() {
        serverProcess.stop();
        String before = machine.sh(LIST_TASKS_COMMAND).requireSuccess();

        assertThat(machine.runDavit("up", "--runtime=containerd", "--data=other")
                        .output())
                .contains("use --data " + machine.file(".davit"));
        assertThat(machine.runDavit("node", "reset", "--data=other", "--force").output())
                .contains("pods of another data directory");
        machine.sh("umount --recursive .davit").requireSuccess();
        assertThat(machine.runDavit("up", "--runtime=containerd").output()).contains("davit node reset --force");
        assertThat(machine.sh(LIST_TASKS_COMMAND).requireSuccess())
                .contains("RUNNING")
                .isEqualTo(before);

        assertThat(machine.runDavit("node", "reset", "--force").requireSuccess())
                .startsWith("Removed");
        assertThat(machine.sh(LIST_TASKS_COMMAND).requireSuccess()).doesNotContain("RUNNING");
        assertThat(machine.file("other")).doesNotExist();
        machine.startNode("up", "--runtime=containerd").awaitLine("Node one is ready");
    }
}
