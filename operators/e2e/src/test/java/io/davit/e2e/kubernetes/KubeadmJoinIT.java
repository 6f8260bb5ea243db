package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two machines join {@code davit up} with kubeadm and the guide's commands, and run the real kubelet, kube-proxy and
 * CoreDNS. The first also runs the server. Their subnet lies in the default Service range.
 */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmJoinIT {

    private static final String FIRST_NODE_IP = "10.0.0.1";
    private static final String SECOND_NODE_IP = "10.0.0.2";
    private static final String CLIENT_CERTIFICATE_PATH = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    private Guide guide;
    private Node firstNode;
    private Node secondNode;
    private RunningCommand davit;

    @BeforeAll
    void joinNodes(@TempDir Path temp) throws Exception {
        guide = Guide.readPage("kubeadm.md");
        firstNode = new Node(temp.resolve("first"));
        secondNode = new Node(temp.resolve("second"));
        firstNode.startForKubeadm(System.getProperty("kubernetes.newest"), "first", FIRST_NODE_IP);
        secondNode.startForKubeadm(System.getProperty("kubernetes.newest"), "second", SECOND_NODE_IP);
        firstNode.linkTo(secondNode);
        davit = startServer();

        String printed = firstNode
                .run(guideCommand("node token --kubeadm"))
                .lines()
                .toList()
                .getLast();
        for (Node node : List.of(firstNode, secondNode)) {
            // That check is about the kernel of the machine that runs the test.
            node.run(printed.replace("sudo ", "") + " --ignore-preflight-errors SystemVerification");
            tagStandInImage(node, "docker.io/stand-in/kube-proxy:latest", "daemonset/kube-proxy");
            tagStandInImage(node, "docker.io/stand-in/coredns:latest", "deployment/coredns");
        }
        installPodNetwork(firstNode, podCidr("first"), podCidr("second"), SECOND_NODE_IP);
        installPodNetwork(secondNode, podCidr("second"), podCidr("first"), FIRST_NODE_IP);
        firstNode.awaitCondition("node/first", "Ready");
        firstNode.awaitCondition("node/second", "Ready");
        awaitRollout("-n kube-system daemonset/kube-proxy");
        awaitRollout("-n kube-system deployment/coredns");
    }

    @AfterAll
    void stop() throws Exception {
        try (RunningCommand _ = davit) {
            secondNode.stop();
        } finally {
            firstNode.stop();
        }
    }

    @Test
    @Order(1)
    void servicesAndDnsWorkAcrossNodes() throws Exception {
        for (String node : List.of("first", "second")) {
            firstNode.run(
                    "kubectl run on-%s --image nginx:1.19 --port 80 --overrides '{\"spec\": {\"nodeName\": \"%s\"}}'"
                            .formatted(node, node));
            firstNode.run("kubectl expose pod on-" + node + " --type NodePort");
        }
        awaitOutput("kubectl exec on-first -- timeout 5 wget -qO- on-second", "on-second");
        awaitOutput("kubectl exec on-second -- timeout 5 wget -qO- on-first.default.svc.cluster.local", "on-first");
        int port =
                firstNode.get("service/on-first").at("/spec/ports/0/nodePort").asInt();
        awaitOutput("curl -sSm5 " + SECOND_NODE_IP + ":" + port, "on-first");
        assertThat(firstNode.get("service/kubernetes").at("/spec/clusterIP").asString())
                .isEqualTo("10.96.0.1");
    }

    @Test
    @Order(2)
    void kubectlReachesPodsThroughTheKubelet() throws Exception {
        firstNode.run("echo hello | kubectl exec -i on-second -- sh -c 'cat >/proc/1/fd/1'");
        awaitOutput("kubectl logs on-second", "hello");
        assertThat(firstNode.run("kubectl exec on-second -- sh -c 'exit 7' || echo code $?"))
                .contains("code 7");
        assertThat(firstNode.run("kubectl get --raw /api/v1/namespaces/default/services/on-second:80/proxy/"))
                .contains("on-second");
        try (RunningCommand _ = firstNode.spawn("exec kubectl port-forward on-second 8000:80")) {
            awaitOutput("curl -sSm5 127.0.0.1:8000", "on-second");
        }
        awaitOutput("kubectl top pod on-second", "Mi");
        assertThat(firstNode.run("curl -sk https://" + SECOND_NODE_IP + ":10250/pods"))
                .isEqualTo("Unauthorized");
        assertThat(secondNode.run("kubectl --kubeconfig /etc/kubernetes/kubelet.conf get pods || true"))
                .contains("Forbidden");
    }

    @Test
    @Order(3)
    void runsSampleManifests() throws Exception {
        for (Node node : List.of(firstNode, secondNode)) {
            node.run(
                    "ctr -n k8s.io images tag docker.io/library/nginx:1.19 quay.io/fluentd_elasticsearch/fluentd:v2.5.2");
        }
        Path folder = Checkout.ROOT.resolve("framework/testing/conformance/src/test/resources/manifests");
        for (String name : List.of(
                "crd",
                "configmap",
                "secret",
                "rbac",
                "service",
                "pod",
                "deployment",
                "daemonset",
                "statefulset",
                "pv-pvc",
                "resource-limits",
                "security-context",
                "custom-scheduler",
                "hpa",
                "ingress",
                "network-policy",
                "custom-resource")) {
            // An image without a tag is always pulled.
            firstNode.apply(Files.readString(folder.resolve(name + "-example.yaml"))
                    .replaceAll("(?m)image: (nginx|busybox)$", "image: nginx:1.19"));
        }
        for (String workload :
                List.of("deployment/nginx-deployment", "daemonset/fluentd-elasticsearch", "statefulset/web")) {
            awaitRollout(workload);
        }
        firstNode.run(
                "kubectl wait --for condition=Ready --timeout 3m pod nginx-pod resource-demo security-context-demo");

        assertThat(firstNode.run("kubectl exec nginx-pod -- cat /etc/nginx/conf.d/nginx.conf"))
                .contains("server_name example.com");
        assertThat(firstNode.run("kubectl exec security-context-demo -- id")).contains("uid=1000 gid=3000", "2000");
        awaitOutput("kubectl exec on-first -- timeout 5 wget -qO- nginx-service", "nginx-deployment-");
        firstNode.run("kubectl exec web-0 -- sh -c 'echo kept >/usr/share/nginx/html/data'; kubectl delete pod web-0");
        awaitOutput("kubectl exec web-0 -- cat /usr/share/nginx/html/data", "kept");
        assertThat(firstNode.get("pv").path("items")).hasSize(4).allSatisfy(volume -> {
            assertThat(volume.at("/status/phase").asString()).isEqualTo("Bound");
            assertThat(volume.at("/spec/persistentVolumeReclaimPolicy").asString())
                    .isEqualTo("Retain");
        });
        firstNode.run(
                "kubectl delete --now statefulset/web deployment/nginx-deployment pod/nginx-pod pod/resource-demo pod/security-context-demo");
    }

    @Test
    @Order(4)
    void rotatesKubeletClientCertificate() throws Exception {
        // The same key and subject, in a certificate that is near the end of its lifetime.
        secondNode.run("""
                cd %s; pki=../first/davit/pki; current=%s; touch index
                printf '%%s\\n' [ca] default_ca=ca database=index serial=serial default_md=sha256 policy=names [names] O=supplied CN=supplied >ca.cnf
                openssl x509 -x509toreq -in $current -key $current -out aged.csr
                openssl ca -batch -notext -config ca.cnf -outdir . -rand_serial -cert $pki/ca.crt -keyfile $pki/ca.key \\
                  -startdate 20200101000000Z -days 1 -in aged.csr -out aged.pem
                openssl pkey -in $current >>aged.pem
                cat aged.pem >$current
                systemctl restart kubelet
                """.formatted(quote(secondNode.directory()), CLIENT_CERTIFICATE_PATH));

        awaitOutput("kubectl get csr | grep system:node:second", "Approved,Issued");
        Node.eventually(() -> secondNode.run("openssl x509 -checkend 30000000 -in " + CLIENT_CERTIFICATE_PATH));
        secondNode.run("kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node second");
    }

    @Test
    @Order(5)
    void nodesSurviveAnApiServerRestart() throws Exception {
        assertThat(davit.outputFile()).content().doesNotContain("ERROR", "\tat ");
        davit.close();
        davit = startServer();

        firstNode.run("kubectl expose pod on-second --name after-restart");
        awaitOutput("kubectl exec on-first -- timeout 5 wget -qO- after-restart", "on-second");
        assertThat(davit.outputFile()).content().doesNotContain("overlaps", "Not updating", "Skipping");
        assertThat(firstNode
                        .get("-n kube-system daemonset/kube-proxy")
                        .at("/metadata/generation")
                        .asInt())
                .isOne();
    }

    @Test
    @Order(6)
    void drainMovesPodsWithinTheirDisruptionBudget() throws Exception {
        firstNode.run("kubectl delete pod on-second");
        deployOnSecondNode("drained");
        firstNode.run("kubectl create pdb drained --selector app=drained --min-available 1");

        assertThat(firstNode.run(guideCommand("kubectl drain").replace("NAME", "second") + " --timeout 3m"))
                .contains("would violate the pod's disruption budget", "node/second drained");

        awaitEndpoints("drained", "first");
        secondNode.run(guideCommand("kubeadm upgrade node"));
        firstNode.run("kubectl uncordon second");
    }

    @Test
    @Order(7)
    void podsOfALostNodeAreReplaced() throws Exception {
        deployOnSecondNode("survivor");

        secondNode.run("ip address flush dev eth0");

        awaitOutput("kubectl get node second", "NotReady");
        awaitEndpoints("survivor", "first");
        awaitOutput("kubectl exec on-first -- timeout 5 wget -qO- survivor", "survivor-");
        firstNode.run(guideCommand("kubectl delete node").replace("NAME", "second"));
        Node.eventually(() -> assertThat(firstNode
                        .get("pods -A --field-selector spec.nodeName=second")
                        .path("items"))
                .isEmpty());
    }

    private RunningCommand startServer() throws Exception {
        RunningCommand started = firstNode.spawn("exec %s --data %s --kubeconfig \"$KUBECONFIG\""
                .formatted(guideCommand("davit up"), quote(firstNode.directory().resolve("davit"))));
        assertThat(started.awaitLine("Davit is ready")).endsWith(FIRST_NODE_IP + ":6443");
        return started;
    }

    private String guideCommand(String part) {
        return guide.commandContaining(part).replaceAll("sudo | +#.*", "").replace("./davit", Checkout.DAVIT_COMMAND);
    }

    private void tagStandInImage(Node node, String standIn, String workload) {
        Node.eventually(() -> node.run("ctr -n k8s.io images tag %s %s"
                .formatted(
                        standIn,
                        firstNode
                                .get("-n kube-system " + workload)
                                .at("/spec/template/spec/containers/0/image")
                                .asString())));
    }

    private String podCidr(String node) throws Exception {
        String command = "kubectl get node " + node + " -o jsonpath={.spec.podCIDR}";
        awaitOutput(command, "/24");
        return firstNode.run(command);
    }

    /** Does what the DaemonSet of a routed pod network does on each node. */
    private static void installPodNetwork(Node node, String podCidr, String otherCidr, String otherNode)
            throws Exception {
        node.run("ip route add " + otherCidr + " via " + otherNode);
        Files.writeString(node.directory().resolve("containerd/cni/10-pods.conflist"), """
                {"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "isDefaultGateway": true, "hairpinMode": true,
                  "ipam": {"type": "host-local", "subnet": "%s"}}]}
                """.formatted(podCidr));
    }

    private void deployOnSecondNode(String name) throws Exception {
        firstNode.run("kubectl cordon first");
        firstNode.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      containers: [{name: web, image: "nginx:1.19"}]
                      tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 1}]
                """.formatted(name));
        firstNode.run("kubectl expose deployment " + name + " --port 80");
        awaitEndpoints(name, "second");
        firstNode.run("kubectl uncordon first");
    }

    private void awaitEndpoints(String service, String node) {
        Node.eventually(() -> assertThat(firstNode
                        .get("endpointslices -l kubernetes.io/service-name=" + service)
                        .at("/items/0/endpoints"))
                .filteredOn(endpoint -> endpoint.at("/conditions/ready").asBoolean())
                .extracting(endpoint -> endpoint.path("nodeName").asString())
                .containsExactly(node, node));
    }

    private void awaitRollout(String workload) throws Exception {
        firstNode.run("kubectl rollout status --timeout 4m " + workload);
    }

    private void awaitOutput(String command, String expected) {
        Node.eventually(() -> assertThat(firstNode.run(command)).contains(expected));
    }
}
