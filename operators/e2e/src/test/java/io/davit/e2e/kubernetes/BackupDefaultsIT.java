package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Which volumes a Backup copies if its sources name none. */
@Tag("e2e")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupDefaultsIT {

    private static final String PVC =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: %s},"
                    + " spec: {storageClassName: dynamic, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";

    private static Node node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Checkout.newTerminal()
                .run(Checkout.scriptPath("postgres-image") + " " + quote(directory.resolve("postgres.tar")));
        node = new Node(directory);
        node.start(System.getProperty("kubernetes.newest"));
        node.importImage("davit-backup");
        node.importArchive(quote(directory.resolve("postgres.tar")));
        node.run("setsid %s %s >%2$s/provisioner.log 2>&1 &"
                .formatted(Checkout.scriptPath("provisioner"), quote(directory)));
        node.run("kubectl create namespace davit-backup");
        node.apply(PVC.formatted("backups", "davit-backup"));
        node.run(Guide.readPage("backup.md").commandContaining("helm install").strip()
                + " --set configuration.davit.backup.directory=/backups"
                + " --set-json 'volumes=[{\"name\": \"backups\", \"persistentVolumeClaim\": {\"claimName\": \"backups\"}}]'"
                + " --set-json 'volumeMounts=[{\"name\": \"backups\", \"mountPath\": \"/backups\"}]'");
        node.run(
                "kubectl create clusterrolebinding backup --clusterrole=cluster-admin --serviceaccount=davit-backup:davit-backup");
        S3Server.start(node);
    }

    @AfterAll
    static void stop() throws Exception {
        node.stop();
    }

    @Test
    @Order(1)
    void restoresPostgresqlFromTheFirstSourcesOfTheGuide() throws Exception {
        PostgresApplication shop = new PostgresApplication(node, "shop");
        shop.install();
        shop.query("create table orders as select id, md5(random()::text) as item from generate_series(1, 20000) id");
        String before = shop.checksum();
        node.apply(
                "apiVersion: davit.io/v1\nkind: Backup\nmetadata: {name: nightly}\nspec:\n  locationRef: {name: offsite}\n"
                        + Guide.readPage("backup-volumes.md")
                                .yamlContaining("pg_dump")
                                .indent(2));

        JsonNode run = backUp("nightly", "first");
        assertThat(run.path("progress").asString()).isEqualTo("verified");
        assertThat(run.has("volumes")).isFalse();
        assertThat(run.path("warnings").toString()).contains("PVC shop/data-postgres-0 are left out");

        node.run("kubectl delete namespace shop --timeout 5m");
        node.apply(
                "{apiVersion: davit.io/v1, kind: Restore, metadata: {name: shop}, spec: {backup: nightly, locationRef: {name: offsite}}}");
        node.awaitCondition("restore/shop", "Ready");

        assertThat(shop.checksum()).startsWith("20000|").isEqualTo(before);
    }

    @Test
    @Order(2)
    void skipsTheVolumeOfItsOwnLocationButNotOfAnother() throws Exception {
        createBackup("local", "source: davit-backup");
        createBackup("remote", "source: davit-backup, locationRef: {name: offsite}");

        JsonNode local = backUp("local", "local");

        assertThat(local.path("progress").asString()).isEqualTo("verified");
        assertThat(local.has("volumes")).isFalse();
        assertThat(local.path("warnings").toString()).contains("PVC davit-backup/backups are left out");
        assertThat(backUp("remote", "remote").path("volumes").asInt()).isOne();
    }

    @Test
    @Order(3)
    void copiesNoFilesForAnAuthorWhomOnlyAnEarlierPolicyHasChecked() throws Exception {
        createBackup("old", "source: davit-backup, locationRef: {name: offsite}");
        node.awaitCondition("backup/old", "Ready");
        // The times of both objects have whole seconds.
        node.run("sleep 1; kubectl patch validatingadmissionpolicy backups.davit.io --type json"
                + " --patch '[{op: add, path: /spec/validations/-, value: {expression: \"true\"}}]'");

        JsonNode unchecked = backUp("old", "unchecked");
        assertThat(unchecked.has("volumes")).isFalse();
        assertThat(unchecked.path("missing").toString()).contains("volumes/davit-backup/backups", "volumes: {}");
        assertThat(backUp("remote", "known").path("volumes").asInt()).isOne();

        createBackup("old", "source: davit-backup, locationRef: {name: offsite}, retention: 7");
        assertThat(backUp("old", "edited").path("volumes").asInt()).isOne();
    }

    private static void createBackup(String name, String spec) throws Exception {
        node.apply("{apiVersion: davit.io/v1, kind: Backup, metadata: {name: %s}, spec: {%s}}".formatted(name, spec));
    }

    private static JsonNode backUp(String backup, String run) throws Exception {
        node.apply("{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: %s}, spec: {backupRef: {name: %s}}}"
                .formatted(run, backup));
        node.awaitCondition("backuprun/" + run, "Verified");
        return node.get("backuprun/" + run).path("status");
    }
}
