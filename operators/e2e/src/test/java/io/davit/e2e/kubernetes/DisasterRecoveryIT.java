package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Guide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One cluster is lost. Another one, with a different Service CIDR, has only the S3 bucket and the saved key. */
@Tag("e2e")
class DisasterRecoveryIT {

    private final Node lostNode;
    private final Node replacementNode;
    private final Path offsiteDirectory;

    DisasterRecoveryIT(@TempDir Path lost, @TempDir Path replacement, @TempDir Path offsiteDirectory) {
        this.lostNode = new Node(lost);
        this.replacementNode = new Node(replacement);
        this.offsiteDirectory = offsiteDirectory;
    }

    @AfterEach
    void stop() throws Exception {
        lostNode.stop();
        replacementNode.stop();
    }

    @Test
    void restoresAHelmReleaseWithItsFilesIntoAnotherCluster() throws Exception {
        Guide guide = Guide.readPage("backup.md");
        startWithOperator(lostNode, "10.96.0.0/16");
        S3Server.start(lostNode, offsiteDirectory.resolve("buckets"));
        LedgerApplication original = LedgerApplication.provision(lostNode, "disk-a");
        original.install();
        String id = original.readInstanceId();
        List<String> files = original.describeFiles();
        Map<String, JsonNode> objects = original.normalizedObjects();
        lostNode.run("kubectl create rolebinding davit-edit --clusterrole=edit -n ledger"
                + " --serviceaccount=davit-backup:davit-backup");
        lostNode.apply(guide.yamlContaining("kind: Backup\n")
                .replaceFirst(
                        "source: shop.*",
                        "sources: [{namespaces: [ledger]}, {volume: {namespace: ledger, claimName: data-ledger-0}}]"));
        lostNode.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: last}, spec: {backupRef: {name: nightly}}}");
        lostNode.awaitCondition("backuprun/last", "Verified");
        assertThat(new IncidentCollector(lostNode).collect()).isEmpty();
        lostNode.stop();

        startWithOperator(replacementNode, "172.20.0.0/16");
        S3Server.start(replacementNode, offsiteDirectory.resolve("buckets"));
        Node.eventually(() -> assertThat(replacementNode.run("kubectl get storedruns"))
                .containsPattern("default/nightly .* last .* true"));
        LedgerApplication restored = LedgerApplication.provision(replacementNode, "disk-b");
        replacementNode.run("kubectl create clusterrolebinding restore --clusterrole=cluster-admin"
                + " --serviceaccount=davit-backup:davit-backup");
        replacementNode.apply(Guide.readPage("restore.md").yamlContaining("kind: Restore"));
        replacementNode.awaitCondition("restore/shop-again", "Ready");
        restored.awaitReady();

        assertThat(restored.readInstanceId()).isEqualTo(id);
        assertThat(restored.describeFiles()).containsExactlyElementsOf(files);
        assertThat(String.join("\n", files))
                .contains("1000700000:1000700001 links=2", "user.checksum=0x00ff10", "./sparse is sparse");
        assertThat(restored.normalizedObjects()).isEqualTo(objects).containsKey("Secret/sh.helm.release.v1.ledger.v1");
        assertThat(replacementNode
                        .get("service/ledger-public -n ledger")
                        .at("/spec/clusterIP")
                        .asString())
                .startsWith("172.20.");

        restored.upgrade("currency=CHF");

        assertThat(replacementNode
                        .get("configmap/ledger -n ledger")
                        .at("/data/currency")
                        .asString())
                .isEqualTo("CHF");
        assertThat(new IncidentCollector(replacementNode).collect()).isEmpty();
    }

    private static void startWithOperator(Node node, String serviceCidr) throws IOException, InterruptedException {
        node.start(System.getProperty("kubernetes.newest"), serviceCidr);
        node.importImage("davit-backup");
        node.run(Guide.readPage("backup.md").commandContaining("helm install"));
    }
}
