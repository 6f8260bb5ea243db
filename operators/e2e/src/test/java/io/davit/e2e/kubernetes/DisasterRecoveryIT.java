package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static io.davit.e2e.kubernetes.BundledOperatorsContract.atOffsite;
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

    private final Node lost;
    private final Node replacement;
    private final Path offsite;

    DisasterRecoveryIT(@TempDir Path lost, @TempDir Path replacement, @TempDir Path offsite) {
        this.lost = new Node(lost);
        this.replacement = new Node(replacement);
        this.offsite = offsite;
    }

    @AfterEach
    void stop() throws Exception {
        lost.stop();
        replacement.stop();
    }

    @Test
    void restoresAHelmReleaseWithItsFilesIntoAnotherCluster() throws Exception {
        Guide guide = Guide.page("backup.md");
        startWithOperator(lost, "10.96.0.0/16");
        ObjectStore.start(lost, offsite.resolve("buckets"));
        lost.run(offsite(guide.command("> backup.key")));
        Ledger original = Ledger.on(lost, "disk-a");
        original.install();
        String id = original.id();
        List<String> files = original.files();
        Map<String, JsonNode> objects = original.objects();
        lost.run("kubectl create rolebinding davit-edit --clusterrole=edit -n ledger"
                + " --serviceaccount=davit-backup:davit-backup");
        lost.apply(atOffsite(guide.yaml("kind: Backup\n"))
                .replaceFirst(
                        "source: shop.*",
                        "sources: [{namespaces: [ledger]}, {volume: {namespace: ledger, claimName: data-ledger-0}}]"));
        lost.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: last}, spec: {backupRef: {name: nightly}}}");
        lost.awaitCondition("backuprun/last", "Verified");
        assertThat(new Incidents(lost).collect()).isEmpty();
        lost.stop();

        startWithOperator(replacement, "172.20.0.0/16");
        replacement.run(offsite(guide.command("--from-file=key=backup.key")));
        ObjectStore.start(replacement, offsite.resolve("buckets"));
        Node.eventually(() -> assertThat(replacement.run("kubectl get storedruns"))
                .containsPattern("default/nightly .* last .* true"));
        Ledger restored = Ledger.on(replacement, "disk-b");
        replacement.run("kubectl create clusterrolebinding restore --clusterrole=cluster-admin"
                + " --serviceaccount=davit-backup:davit-backup");
        replacement.apply(atOffsite(Guide.page("restore.md").yaml("kind: Restore")));
        replacement.awaitCondition("restore/shop-again", "Ready");
        restored.awaitReady();

        assertThat(restored.id()).isEqualTo(id);
        assertThat(restored.files()).containsExactlyElementsOf(files);
        assertThat(String.join("\n", files))
                .contains("1000700000:1000700001 links=2", "user.checksum=0x00ff10", "./sparse is sparse");
        assertThat(restored.objects()).isEqualTo(objects).containsKey("Secret/sh.helm.release.v1.ledger.v1");
        assertThat(replacement
                        .get("service/ledger-public -n ledger")
                        .at("/spec/clusterIP")
                        .asString())
                .startsWith("172.20.");

        restored.upgrade("currency=CHF");

        assertThat(replacement
                        .get("configmap/ledger -n ledger")
                        .at("/data/currency")
                        .asString())
                .isEqualTo("CHF");
        assertThat(new Incidents(replacement).collect()).isEmpty();
    }

    private static void startWithOperator(Node node, String serviceCidr) throws IOException, InterruptedException {
        node.start(System.getProperty("kubernetes.newest"), serviceCidr);
        node.importImage("davit-backup");
        node.run(Guide.page("backup.md").command("helm install") + " --wait");
    }

    /** The command, run in the directory that outlives both clusters. */
    private String offsite(String command) {
        return "cd " + quote(offsite) + "\n" + command;
    }
}
