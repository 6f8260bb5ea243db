package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The bundled charts with assigned UIDs as on OpenShift, default-deny NetworkPolicies, a proxy with a password, and a private CA. */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestrictedClusterIT {

    private static final String RESOURCES_DIRECTORY = "operators/e2e/src/test/resources/restricted-cluster/";

    private Node node;

    @BeforeAll
    void install(@TempDir Path directory) throws Exception {
        node = new Node(directory);
        node.start(System.getProperty("kubernetes.newest"));
        for (String image :
                List.of("davit", "davit-backup", "davit-etcd-snapshot", "davit-hpa", "davit-admission-webhooks")) {
            node.importImage(image);
        }
        Files.writeString(node.provisionVolume("shop").resolve("orders"), "42");
        node.run("kubectl apply -f " + RESOURCES_DIRECTORY + "cluster.yaml");
        node.run("""
                cd %1$s
                mkdir -p buckets/backups
                openssl req -x509 -newkey rsa:2048 -nodes -keyout s3.key -out s3.crt -subj /CN=s3 -addext subjectAltName=IP:%2$s
                ROOT_ACCESS_KEY=example ROOT_SECRET_KEY=example-secret \\
                  setsid versitygw --port %2$s:7443 --cert "$PWD/s3.crt" --key "$PWD/s3.key" --quiet posix "$PWD/buckets" >s3.log 2>&1 &
                command -v tinyproxy
                setsid tinyproxy -d -c %3$s >proxy.log 2>&1 &
                kubectl create configmap private-ca --namespace davit --from-file ca-bundle.crt=s3.crt
                """.formatted(
                        quote(directory),
                        Node.ADDRESS,
                        node.writeTempFile("Port 3128\nBasicAuth davit example\nLogLevel Connect\n")));
        helmInstall("davit charts/operators --values " + RESOURCES_DIRECTORY + "operators.yaml");
    }

    @AfterAll
    void stop() throws Exception {
        try {
            assertThat(new IncidentCollector(node).collect()).isEmpty();
        } finally {
            node.stop();
        }
    }

    @Test
    void backsUpAVolumeThroughTheProxy() throws Exception {
        node.run("kubectl wait --namespace shop pod/shop --for condition=Ready --timeout 3m");

        node.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: first, namespace: davit}, spec: {backupRef: {name: shop}}}");

        assertThat(node.awaitCondition("backuprun/first --namespace davit", "Verified")
                        .toString())
                .doesNotContain(VolumeCluster.FALLBACK_WARNING);
        assertThat(node.run("kubectl get events --namespace shop --field-selector reason=Started"))
                .contains("pod/davit-backup-");
        assertThat(Files.readAllLines(node.directory().resolve("proxy.log")))
                .filteredOn(line -> line.contains("Request"))
                .isNotEmpty()
                .allMatch(line -> line.contains("CONNECT " + Node.ADDRESS + ":7443"));
    }

    /** The node's CNI plugin does not enforce NetworkPolicies, so they are evaluated. */
    @Test
    void networkPoliciesAllowOnlyDataMoversToReachOperator() throws Exception {
        node.run("kubectl wait --namespace shop pod/mover pod/shop --for condition=Ready --timeout 3m");
        String operator = node.get("pods --namespace davit --selector app.kubernetes.io/name=backup")
                .at("/items/0/metadata/name")
                .asString();
        String explain = Checkout.DAVIT_COMMAND + " explain connection --kubeconfig \"$KUBECONFIG\" shop/";

        assertThat(node.run(explain + "mover davit/" + operator + ":8445 || true"))
                .contains("shop/davit-davit-backup-data-movers", "davit/davit-backup-data-movers")
                .doesNotContain("ends here");
        assertThat(node.run(explain + "shop davit/" + operator + ":8445 || true"))
                .contains("for egress, and no rule", "for ingress, and no rule");
    }

    @Test
    void runsAVirtualCluster() throws Exception {
        node.provisionVolume("blue");

        helmInstall("blue charts/control-plane --set persistence.size=1Gi");

        assertThat(node.get("pods --namespace davit").findValues("runAsUser"))
                .isNotEmpty()
                .allMatch(uid -> uid.asLong() >= 1_000_000_000);
        Node.eventually(() -> assertThat(node.get("secret/blue-kubeconfig --namespace davit")
                        .path("data")
                        .has("kubeconfig"))
                .isTrue());
    }

    private void helmInstall(String arguments) throws Exception {
        node.run("helm install %s --namespace davit --values %sglobal.yaml --wait"
                .formatted(arguments, RESOURCES_DIRECTORY));
    }
}
