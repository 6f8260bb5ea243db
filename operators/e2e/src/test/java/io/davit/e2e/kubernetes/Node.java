package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real Kubernetes cluster of one node. It has its own network namespace, so clients run on the node. */
final class Node {

    static final String ADDRESS = "192.0.2.1";

    /** The guide's example registry. Images are imported under this name, so that its commands run unchanged. */
    static final String REGISTRY = "registry.example.com/davit";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Terminal terminal = Checkout.newTerminal();
    private final Path directory;

    /** @param directory for everything that the node stores; its path must be short enough for sockets */
    Node(Path directory) {
        this.directory = directory;
    }

    /** @param version a minor version, such as 1.34 */
    void start(String version) throws IOException, InterruptedException {
        terminal.run("export KUBERNETES_VERSION=" + version);
        terminal.run(clusterCommand("up"));
    }

    void start(String version, String serviceCidr) throws IOException, InterruptedException {
        terminal.run("export SERVICE_CIDR=" + serviceCidr);
        start(version);
    }

    /** Starts only containerd, and a kubelet that waits for {@code bootstrap.conf} in the node's directory. */
    void startWithoutControlPlane(String version) throws IOException, InterruptedException {
        terminal.run("export CONTROL_PLANE=none");
        start(version);
    }

    /** Starts a machine that is ready for {@code kubeadm join}. */
    void startForKubeadm(String version, String name, String address) throws IOException, InterruptedException {
        terminal.run("export CONTROL_PLANE=kubeadm");
        terminal.run("export NODE_NAME=" + name);
        terminal.run("export NODE_ADDRESS=" + address);
        start(version);
    }

    void linkTo(Node other) throws IOException, InterruptedException {
        terminal.run(clusterCommand("link") + " " + quote(other.directory));
    }

    void stop() throws IOException, InterruptedException {
        terminal.run(clusterCommand("down"));
    }

    /** Cuts the power, and starts the node again with its files. */
    void reboot() throws IOException, InterruptedException {
        stop();
        terminal.run(clusterCommand("up"));
    }

    Path directory() {
        return directory;
    }

    /** Imports one of the built images; with the backup operator's, also that of its data mover. */
    void importImage(String name) throws IOException, InterruptedException {
        String image = name + ":" + Checkout.VERSION;
        importArchive(Checkout.artifactPath(name, "tar"));
        run("ctr -a %s -n k8s.io images tag docker.io/library/%s %s/%s"
                .formatted(quote(directory.resolve("containerd/containerd.sock")), image, REGISTRY, image));
        if (name.equals("davit-backup")) {
            importImage("davit-backup-data-mover");
        }
    }

    void importArchive(String quotedFile) throws IOException, InterruptedException {
        terminal.run(clusterCommand("load") + " " + quotedFile);
    }

    /** Runs a shell command on the node, in the checkout. It must succeed; returns its output. */
    String run(String command) throws IOException, InterruptedException {
        return terminal.run(wrapInNodeShell(command));
    }

    /** Runs a shell command on the node until it is closed. */
    RunningCommand spawn(String command) throws IOException {
        return terminal.start(wrapInNodeShell(command));
    }

    /** Applies manifests; those without a namespace go to {@code default}. */
    String apply(String manifests) throws IOException, InterruptedException {
        // Older versions of kubectl parse a file that starts with a brace as JSON.
        return run("kubectl apply -f " + writeTempFile("---\n" + manifests));
    }

    /** Creates an empty local PersistentVolume, and returns its directory. */
    Path provisionVolume(String name) throws IOException, InterruptedException {
        return provisionVolume(name, "1Gi");
    }

    Path provisionVolume(String name, String capacity) throws IOException, InterruptedException {
        Path data = Files.createDirectory(directory.resolve(name));
        apply("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %s}
                spec:
                  storageClassName: local
                  capacity: {storage: %s}
                  accessModes: [ReadWriteOnce]
                  local: {path: %s}
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
                """.formatted(name, capacity, data));
        return data;
    }

    /** Returns a command that kills the containers of the selected pods with SIGKILL, unless they have exited. */
    String killContainersCommand(String pods) {
        return """
                for id in $(kubectl get pods %s -o jsonpath='{.items[*].status.containerStatuses[*].containerID}'); do
                  ctr -a %s -n k8s.io tasks kill --signal KILL "${id#containerd://}" || true
                done
                """.formatted(pods, quote(directory.resolve("containerd/containerd.sock")));
    }

    /** Writes a temporary file, and returns its quoted path. */
    String writeTempFile(String content) throws IOException {
        return quote(Files.writeString(Files.createTempFile(directory, "input", ".yaml"), content));
    }

    /** The result of {@code kubectl get}. */
    JsonNode get(String arguments) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(run("kubectl get -o json " + arguments));
    }

    /** Waits until a condition of the object is true, and returns its status. Fails at once if it is stalled. */
    JsonNode awaitCondition(String object, String type) throws IOException, InterruptedException {
        eventually(() -> {
            JsonNode status = get(object).path("status");
            if (isConditionTrue(status, "Stalled")) {
                throw new IllegalStateException(object + " is stalled: " + status);
            }
            assertThat(isConditionTrue(status, type))
                    .as("%s of %s: %s", type, object, status)
                    .isTrue();
        });
        return get(object).path("status");
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread()
                .untilAsserted(assertion);
    }

    static boolean isConditionTrue(JsonNode status, String type) {
        return status.path("conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asString().equals(type)
                        && condition.path("status").asString().equals("True"));
    }

    private String wrapInNodeShell(String command) {
        return clusterCommand("run") + " sh -ec " + quote(command);
    }

    private String clusterCommand(String verb) {
        return Checkout.scriptPath("cluster") + " " + verb + " " + quote(directory);
    }
}
