package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Follows the runbook from one cluster into a second. Of three databases, {@code shop} is lost with
 * its namespace, GitOps has rebuilt {@code billing}, and {@code mail} has an operator, clients and only a dump.
 */
@Tag("e2e")
class ClusterRecoveryIT {

    private static final List<String> NAMESPACES = List.of("shop", "billing", "mail");
    private static final String HOOKS = """
  hooks:
    pre:
    - {name: shop, namespace: shop, podSelector: {matchLabels: {app: postgres}}, command: [psql, -c, checkpoint]}
    - {name: billing, namespace: billing, podSelector: {matchLabels: {app: postgres}}, command: [psql, -c, checkpoint]}
""";

    private static final String CHECKSUM =
            "select count(*), md5(string_agg(item, '' order by id)) from orders where id <= 20000";

    private final Node lost;
    private final Node replacement;
    private final Path offsite;
    private final Guide runbook;
    private final String backup;
    private final Map<String, String> checksums = new HashMap<>();
    private final List<String> lostPvs = new ArrayList<>();

    ClusterRecoveryIT(@TempDir Path first, @TempDir Path second, @TempDir Path offsite) throws IOException {
        this.lost = new Node(first);
        this.replacement = new Node(second);
        this.offsite = offsite;
        this.runbook = Guide.readPage("runbook-disaster.md").section("Recover a lost cluster");
        this.backup = runbook.yamlContaining("cluster: true")
                        .replace("namespace: shop", "namespace: mail")
                        .replace("[kube-*]", "[kube-*]\n    volumes: {runAsWorkloadUser: true}")
                + HOOKS;
    }

    @AfterEach
    void stop() throws Exception {
        lost.stop();
        replacement.stop();
    }

    @Test
    void recoversPostgresInAnotherCluster() throws Exception {
        Checkout.newTerminal()
                .run(Checkout.scriptPath("postgres-image") + " " + quote(offsite.resolve("postgres.tar")));
        start(lost, "10.96.0.0/16");
        backUp();
        assertThat(new IncidentCollector(lost).collect()).isEmpty();
        lost.get("pv")
                .path("items")
                .forEach(pv -> lostPvs.add(pv.at("/metadata/name").asString()));
        lost.stop();

        start(replacement, "172.20.0.0/16");
        S3Server.startWithoutLocation(replacement, offsite.resolve("buckets"));
        String listBucket = atOffsite("find buckets/backups -type f | sort");
        String bucket = replacement.run(listBucket);
        recoverAtTheFirstAttempt();
        recoverAgainWithAnInterruptionAndAnotherPassword();
        assertThat(replacement.run(listBucket)).isEqualTo(bucket);
        resumeBackups();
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
        for (String namespace : NAMESPACES) {
            PostgresApplication database = new PostgresApplication(lost, namespace);
            database.install();
            database.query(
                    "create table orders (id serial primary key, item text); insert into orders (item) select md5(random()::text) from generate_series(1, 20000)");
            checksums.put(namespace, database.query(CHECKSUM));
            lost.run(
                    "kubectl create rolebinding davit-edit --clusterrole=edit --serviceaccount=davit-backup:davit-backup -n "
                            + namespace);
        }
        lost.run("kubectl create secret generic db -n billing --from-literal password=old");
        OperatedPostgres mail = new OperatedPostgres(lost, "mail");
        mail.install();
        mail.assertNoWriteIsLost();
        lost.apply(backup);
        lost.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: last}, spec: {backupRef: {name: nightly}}}");
        JsonNode status = lost.awaitCondition("backuprun/last", "Verified");
        assertThat(status.path("progress").asString()).as("%s", status).isEqualTo("verified");
    }

    private void recoverAtTheFirstAttempt() throws Exception {
        rebuildBilling("old");
        String plan = reviewPlan();
        assertThat(plan)
                .contains(
                        "Restore volumes/shop/data-postgres-0",
                        "Overwrite volumes/billing/data-postgres-0",
                        "Start " + OperatedPostgres.OPERATOR,
                        "Grant cluster-admin");

        assertThat(replacement.run(printedCommand(plan)))
                .contains("The recovery is complete")
                .doesNotContain("ran before the dump")
                .doesNotContainPattern("restored \\d+ of");
        assertDataIsBack();
    }

    private void rebuildBilling(String password) throws Exception {
        PostgresApplication billing = new PostgresApplication(replacement, "billing");
        billing.install();
        replacement.run("kubectl create secret generic db -n billing --from-literal password=" + password);
        assertThat(billing.query("select to_regclass('orders')")).isEmpty();
    }

    private String reviewPlan() throws Exception {
        return replacement.run(atOffsite(runbook.commandContaining("--dry-run")));
    }

    private String printedCommand(String output) {
        return atOffsite("./"
                + output.substring(output.lastIndexOf("davit backup recover")).strip());
    }

    private void assertDataIsBack() throws Exception {
        for (String namespace : NAMESPACES) {
            assertThat(new PostgresApplication(replacement, namespace).query(CHECKSUM))
                    .startsWith("20000|")
                    .isEqualTo(checksums.get(namespace));
        }
        new OperatedPostgres(replacement, "mail").assertNoWriteIsLost();
    }

    private void recoverAgainWithAnInterruptionAndAnotherPassword() throws Exception {
        replacement.run("kubectl delete namespace billing");
        rebuildBilling("generated");
        String command = printedCommand(reviewPlan());
        assertThat(
                        replacement.run(
                                command
                                        + " >interrupted 2>&1 &\nwhile kill -0 $! && ! grep -q 'restoring volumes/' interrupted; do sleep 0.2; done; kill $!; wait; cat interrupted"))
                .contains(
                        "Still stopped StatefulSet billing/postgres",
                        "Still running Restore",
                        "Run this command again");
        String continued = replacement.run(command + " && exit 1 || true");
        assertThat(continued)
                .contains("Continuing with", "Recovered commands/mail/orders", "Not recovered secrets/billing/db")
                .doesNotContain(VolumeCluster.FALLBACK_WARNING);
        PostgresApplication billing = new PostgresApplication(replacement, "billing");
        billing.query("insert into orders (item) values ('after the recovery')");
        assertThat(replacement.run(printedCommand(continued))).contains("The recovery is complete");

        assertDataIsBack();
        assertThat(billing.checksum()).startsWith("20001|");
        assertThat(replacement.run("kubectl get namespace shop --show-labels")).contains("enforce=restricted");
        assertThat(replacement.run("kubectl get clusterrolebindings,secrets,backuplocations -A"))
                .doesNotContain("davit-recovery");
        assertThat(replacement.run("kubectl get pv")).doesNotContain(lostPvs.toArray(String[]::new));
    }

    private void resumeBackups() throws Exception {
        List<String> commands = runbook.commands();
        for (String command :
                commands.subList(commands.indexOf(runbook.commandContaining("davit-backup-key")), commands.size())) {
            replacement.run(atOffsite(command));
        }
        assertThat(replacement.run("kubectl get backupruns")).contains("verified");
    }

    /** Returns a command of the guide, run beside the saved key and with the bucket's credentials. */
    private String atOffsite(String command) {
        return S3Server.exportCredentialsCommand() + "cd " + quote(offsite) + "\n"
                + command.replace("./davit", Checkout.DAVIT_COMMAND)
                        .replace("https://s3.example.com", S3Server.ENDPOINT);
    }
}
