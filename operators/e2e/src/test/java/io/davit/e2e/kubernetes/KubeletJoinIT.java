package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes' own kubelet joins {@code davit up} with the guide's commands, and runs a pod. */
@Tag("e2e")
class KubeletJoinIT {

    private static final String SERVER_ADDRESS = Node.ADDRESS + ":6443";

    @Test
    void kubeletJoinsWithBootstrapToken(@TempDir Path temp) throws Exception {
        Node node = new Node(temp);
        try {
            node.startWithoutControlPlane(System.getProperty("kubernetes.newest"));
            try (RunningCommand davit =
                    node.spawn("exec %s up --runtime none --bind-address 0.0.0.0 --data %s --kubeconfig \"$KUBECONFIG\""
                            .formatted(Checkout.DAVIT_COMMAND, quote(temp.resolve("davit"))))) {
                davit.awaitLine("Davit is ready");
                String join = node.run(Checkout.DAVIT_COMMAND + " node token").strip();
                List<String> token =
                        List.of(join.substring(join.lastIndexOf(' ') + 1).split("@"));

                writeBootstrapKubeconfig(node, token.getFirst());

                node.run("kubectl run hello --image busybox:1.37 -- sh -c 'echo hello from $HOSTNAME; sleep 600'");
                node.awaitCondition("pod/hello", "Ready");
                Node.eventually(() -> assertThat(node.run("kubectl logs hello")).contains("hello from hello"));
                assertThat(node.run(
                                "kubectl exec hello -- cat /var/run/secrets/kubernetes.io/serviceaccount/namespace"))
                        .isEqualTo("default");
                assertThat(node.get("node/node")
                                .at("/status/nodeInfo/containerRuntimeVersion")
                                .asString())
                        .startsWith("containerd://");
            }
        } finally {
            node.stop();
        }
    }

    /** The node starts its kubelet as soon as the file is complete. */
    private static void writeBootstrapKubeconfig(Node node, String token) throws Exception {
        List<String> commands = Guide.readPage("kubeadm.md").commands().stream()
                .filter(command -> command.startsWith("kubectl --kubeconfig bootstrap.conf"))
                .toList();
        assertThat(commands).isNotEmpty();
        node.run("cd %s; mkdir pki; cp davit/pki/ca.crt pki; SERVER=https://%s TOKEN=%s; %s"
                .formatted(quote(node.directory()), SERVER_ADDRESS, token, String.join("; ", commands)));
    }
}
