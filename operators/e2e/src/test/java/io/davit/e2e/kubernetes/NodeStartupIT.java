package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code davit up --runtime containerd} on a machine whose router is 10.0.0.1. */
@Tag("e2e")
class NodeStartupIT {

    private static final String ROUTER_SETUP_SCRIPT = """
            ip netns add router
            ip link set nowhere netns router
            ip -n router address add 10.0.0.1/24 dev nowhere
            ip -n router link set nowhere up
            ip address add 10.0.0.5/24 dev eth0
            echo router >/run/index.html
            ip netns exec router busybox httpd -h /run
            """;

    private static final String WEBHOOK_YAML = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: down}
            webhooks:
            - name: down.example.com
              failurePolicy: Fail
              sideEffects: None
              admissionReviewVersions: [v1]
              clientConfig: {service: {namespace: default, name: absent}}
              rules: [{apiGroups: ["*"], apiVersions: ["*"], resources: ["*"], operations: ["*"]}]
            """;

    @Test
    void keepsTheGatewayReachableAndRestartsWhileAWebhookIsDown(@TempDir Path temp) throws Exception {
        Node node = new Node(temp);
        String runtime = " --container-runtime-endpoint " + quote(temp.resolve("containerd/containerd.sock"));
        String up = "%s up --runtime containerd --eviction-hard '' --data %s --kubeconfig \"$KUBECONFIG\""
                        .formatted(Checkout.DAVIT_COMMAND, quote(temp.resolve("davit")))
                + runtime;
        try {
            node.startWithoutControlPlane(System.getProperty("kubernetes.newest"));
            Files.delete(temp.resolve("containerd/cni/10-pods.conflist"));
            node.run(ROUTER_SETUP_SCRIPT);

            assertThat(node.run("! " + up + " --service-cluster-ip-range 10.0.0.0/16"))
                    .contains("network 10.0.0.0/24 on eth0", "--service-cluster-ip-range")
                    .hasLineCount(1);

            try (RunningCommand davit = node.spawn("exec " + up)) {
                davit.awaitLine("Node node is ready");
                assertThat(node.run("curl -sSm9 10.0.0.1")).contains("router");
                Node.eventually(() -> node.run("kubectl --server https://10.96.0.1 get node node"));
                assertThat(node.run("! " + Checkout.DAVIT_COMMAND + " node token --kubeadm"))
                        .contains("--bind-address 0.0.0.0");

                node.run("ip address add 10.244.200.5/24 dev eth0");
                String join = node.run(Checkout.DAVIT_COMMAND + " node token")
                        .lines()
                        .toList()
                        .getLast()
                        .replace("sudo ./davit", Checkout.DAVIT_COMMAND);
                // The running agent's lock on the runtime would stop the second one before it checks the network.
                Files.delete(temp.resolve("containerd/containerd.sock.davit.lock"));
                assertThat(node.run("! " + join + runtime + " --data " + quote(temp.resolve("other"))))
                        .contains("network 10.244.200.0/24 on eth0");

                node.apply(WEBHOOK_YAML);
            }

            Files.delete(temp.resolve("davit/node/kubeconfig")); // as if its certificate had expired
            try (RunningCommand davit = node.spawn("exec " + up)) {
                davit.awaitLine("Node node is ready");
                assertThat(davit.outputFile()).content().contains("Davit is ready", "network 10.244.200.0/24 on eth0");
            }
        } finally {
            node.stop();
        }
    }
}
