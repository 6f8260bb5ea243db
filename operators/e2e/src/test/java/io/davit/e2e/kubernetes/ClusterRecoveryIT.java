package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Follows the guide's drill in one cluster, and the runbook into a second. Of three databases, {@code shop} is lost with
 * its namespace, GitOps has rebuilt {@code billing}, and {@code mail} has only a dump.
 */
@Tag("e2e")
class ClusterRecoveryIT {

    private static final List<String> NAMESPACES = List.of("shop", "billing", "mail");
    private static final String BACKUP = """
apiVersion: davit.io/v1
kind: Backup
metadata: {name: nightly}
spec:
  locationRef: {name: offsite}
  sources:
  - {namespaces: [shop, billing, mail], volumes: {runAsWorkloadUser: true}}
  - command:
      name: orders
      namespace: mail
      podSelector: {matchLabels: {app: postgres}}
      dump: [pg_dump, -Fc]
      restore: [pg_restore, -d, postgres, --clean, --if-exists]
      claimNames: [data-postgres-0]
  hooks:
    pre:
    - {name: shop, namespace: shop, podSelector: {matchLabels: {app: postgres}}, command: [psql, -c, checkpoint]}
    - {name: billing, namespace: billing, podSelector: {matchLabels: {app: postgres}}, command: [psql, -c, checkpoint]}
""";

    private final Node lost;
    private final Node replacement;
    private final Path offsite;
    private final Guide runbook;
    private final Map<String, String> checksums = new HashMap<>();

    ClusterRecoveryIT(@TempDir Path first, @TempDir Path second, @TempDir Path offsite) throws IOException {
        this.lost = new Node(first);
        this.replacement = new Node(second);
        this.offsite = offsite;
        this.runbook = Guide.readPage("runbook-disaster.md").section("Recover a lost cluster");
    }

    @AfterEach
    void stop() throws Exception {
        lost.stop();
        replacement.stop();
    }

    @Test
    void drillsPostgresAndRecoversItInAnotherCluster() throws Exception {
        Checkout.newTerminal()
                .run(Checkout.scriptPath("postgres-image") + " " + quote(offsite.resolve("postgres.tar")));
        start(lost, "10.96.0.0/16");
        backUp();
        drill();
        assertThat(new IncidentCollector(lost).collect()).isEmpty();
        lost.stop();

        start(replacement, "172.20.0.0/16");
        S3Server.startWithoutLocation(replacement, offsite.resolve("buckets"));
        recover();
        assertThat(new IncidentCollector(replacement).collect()).isEmpty();
    }

    private void start(Node node, String serviceCidr) throws Exception {
        node.start(System.getProperty("kubernetes.newest"), serviceCidr);
        node.importImage("davit-backup");
        node.importArchive(quote(offsite.resolve("postgres.tar")));
        node.run("setsid %s %s >%2$s/provisioner.log 2>&1 &"
                .formatted(Checkout.scriptPath("provisioner"), quote(node.directory())));
        node.run(runbook.commandContaining("helm install"));
    }

    private void backUp() throws Exception {
        S3Server.start(lost, offsite.resolve("buckets"));
        lost.run(atOffsite(Guide.readPage("backup.md").commandContaining("> backup.key")));
        for (String namespace : NAMESPACES) {
            PostgresApplication database = new PostgresApplication(lost, namespace);
            database.install();
            database.query(
                    "create table orders (id serial primary key, item text); insert into orders (item) select md5(random()::text) from generate_series(1, 20000)");
            checksums.put(namespace, database.checksum());
            lost.run(
                    "kubectl create rolebinding davit-edit --clusterrole=edit --serviceaccount=davit-backup:davit-backup -n "
                            + namespace);
        }
        lost.apply(BACKUP);
        lost.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: last}, spec: {backupRef: {name: nightly}}}");
        JsonNode status = lost.awaitCondition("backuprun/last", "Verified");
        assertThat(status.path("progress").asString()).as("%s", status).isEqualTo("verified");
    }

    private void drill() throws Exception {
        Guide guide = Guide.readPage("backup-drills.md");
        lost.run(String.join("\n", guide.commands()));
        lost.apply(BACKUP
                + guide.yamlContaining("scratchNamespace")
                        .replace("0 6 * * 0", "@every 5s")
                        .indent(2));
        Node.eventually(() -> assertThat(lost.get("restores").path("items")).isNotEmpty());
        lost.run("kubectl patch backup nightly --type merge --patch 'spec: {suspend: true}'");

        JsonNode status =
                lost.awaitCondition(lost.run("kubectl get restores -o name").strip(), "Ready");

        assertThat(status.path("progress").asString()).endsWith("restored 1 volumes, passed 1 checks");
        assertThat(lost.awaitCondition("backup/nightly", "Drilled")
                        .at("/drill/lastSuccessSeconds")
                        .asLong())
                .isPositive();
        assertThat(lost.get("all,pvc,networkpolicies -n drills").path("items")).isEmpty();
        assertThat(lost.get("pv").path("items")).hasSameSizeAs(NAMESPACES);
    }

    private void recover() throws Exception {
        PostgresApplication billing = new PostgresApplication(replacement, "billing");
        billing.install();
        assertThat(billing.query("select to_regclass('orders')")).isEmpty();
        String listBucket = atOffsite("find buckets -type f | sort");
        String bucket = replacement.run(listBucket);
        assertThat(replacement.run(atOffsite(runbook.commandContaining("--dry-run"))))
                .contains("Restore volumes/shop/data-postgres-0", "To overwrite, stop", "Grant cluster-admin");

        String command = atOffsite(runbook.commandContaining("--overwrite"));
        try (RunningCommand interrupted = replacement.spawn(command)) {
            interrupted.awaitLine("restoring volumes/");
        }
        assertThat(replacement.run(command))
                .contains("Continuing with", "Recovered commands/mail/orders", "The recovery is complete")
                .doesNotContain(VolumeCluster.FALLBACK_WARNING);

        for (String namespace : NAMESPACES) {
            PostgresApplication database = new PostgresApplication(replacement, namespace);
            assertThat(database.checksum()).startsWith("20000|").isEqualTo(checksums.get(namespace));
            database.query("insert into orders (item) values ('after the recovery')");
        }
        replacement.run(command);
        for (String namespace : NAMESPACES) {
            assertThat(new PostgresApplication(replacement, namespace).checksum())
                    .startsWith("20001|");
        }
        assertThat(replacement.run("kubectl get namespace shop --show-labels")).contains("enforce=restricted");
        assertThat(replacement.run("kubectl get clusterrolebindings,secrets,backuplocations -A"))
                .doesNotContain("davit-recovery");
        assertThat(replacement.run(listBucket)).isEqualTo(bucket);
    }

    /** Returns a command of the guide, run beside the saved key and with the bucket's credentials. */
    private String atOffsite(String command) {
        return S3Server.exportCredentialsCommand() + "cd " + quote(offsite) + "\n"
                + command.replace("./davit", Checkout.DAVIT_COMMAND)
                        .replace("https://s3.example.com", S3Server.ENDPOINT);
    }
}
