package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Guide;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The private directories of a control plane on a volume with an {@code fsGroup}. */
@Tag("e2e")
class PrivateDataIT {

    private static final String ROLLOUT_COMMAND =
            "kubectl --namespace clusters rollout status statefulset/blue --timeout 4m";

    @Test
    void startsWithItsStoreAndKeysAfterTheUidChanges(@TempDir Path directory) throws Exception {
        Node node = new Node(directory);
        node.start(System.getProperty("kubernetes.newest"));
        try {
            node.importImage("davit");
            Path data = node.provisionVolume("blue").resolve(".davit");
            node.run(Guide.readPage("install.md").commandContaining("helm install blue")
                    + " --set persistence.size=1Gi");
            node.run(ROLLOUT_COMMAND);
            for (String name : List.of(".", "store", "pki")) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(name))))
                        .as(name)
                        .isEqualTo("rwx------");
            }
            String ca = Files.readString(data.resolve("pki/ca.crt"));
            node.run(kubectl(node, data) + "create configmap settings --namespace kube-public");

            node.run("helm upgrade blue charts/control-plane --namespace clusters --reuse-values"
                    + " --set podSecurityContext.runAsUser=2000");

            node.run(ROLLOUT_COMMAND);
            assertThat(node.get("pod/blue-0 --namespace clusters")
                            .at("/spec/securityContext/runAsUser")
                            .asInt())
                    .isEqualTo(2000);
            assertThat(data.resolve("pki/ca.crt")).hasContent(ca);
            node.run(kubectl(node, data) + "label configmap settings --namespace kube-public written=true");
        } finally {
            node.stop();
        }
    }

    private static String kubectl(Node node, Path data) throws Exception {
        return "kubectl --kubeconfig %s --server https://%s:6443 --tls-server-name blue.clusters.svc "
                .formatted(
                        quote(data.resolve("kubeconfig")),
                        node.get("pod/blue-0 --namespace clusters")
                                .at("/status/podIP")
                                .asString());
    }
}
