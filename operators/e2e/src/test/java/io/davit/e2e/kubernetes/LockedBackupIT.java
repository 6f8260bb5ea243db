package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Backs up one PostgreSQL as a dump and another as files into a bucket with Object Lock, drills both, and recovers them. */
@Tag("e2e")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LockedBackupIT {

    private static final String BACKUP = """
apiVersion: davit.io/v1
kind: Backup
metadata: {name: nightly}
spec:
  locationRef: {name: offsite}
  sources:
  - {namespaces: [shop, billing], volumes: {runAsWorkloadUser: true}}
  - command:
      name: orders
      namespace: shop
      podSelector: {matchLabels: {app: postgres}}
      dump: [pg_dump, -Fc]
      restore: [pg_restore, -d, postgres, --clean, --if-exists]
      claimNames: [data-postgres-0]
  hooks:
    pre: [{name: billing, namespace: billing, podSelector: {matchLabels: {app: postgres}}, command: [psql, -c, checkpoint]}]
""";

    /** The test cluster enforces no NetworkPolicy, so this rule stands for the drill's. */
    private static final String FIREWALL_RULE = "FORWARD -p tcp --dport 18081 -j DROP";

    private static Node node;
    private static S3Server store;
    private static PostgresApplication shop;
    private static PostgresApplication billing;

    @BeforeAll
    static void backUp(@TempDir Path directory) throws Exception {
        Checkout.newTerminal()
                .run(Checkout.scriptPath("postgres-image") + " " + quote(directory.resolve("postgres.tar")));
        node = new Node(directory);
        node.start(System.getProperty("kubernetes.newest"));
        node.importImage("davit-backup");
        node.importArchive(quote(directory.resolve("postgres.tar")));
        node.run("setsid %s %s >%2$s/provisioner.log 2>&1 &"
                .formatted(Checkout.scriptPath("provisioner"), quote(directory)));
        node.run(Guide.readPage("runbook-disaster.md").commandContaining("helm install"));
        store = S3Server.start(node);
        node.run(S3Server.requestCommand(
                "PUT",
                "backups?versioning=",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"));
        node.run(S3Server.requestCommand(
                "PUT",
                "backups?object-lock=",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                        + "<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>"));
        node.run("kubectl patch backuplocation offsite --type merge --patch 'spec: {s3: {forcePathStyle: true}}'");
        shop = new PostgresApplication(node, "shop");
        billing = new PostgresApplication(node, "billing");
        shop.install();
        billing.install();
        for (PostgresApplication database : new PostgresApplication[] {shop, billing}) {
            database.query(
                    "create table orders as select id, md5(random()::text) as item from generate_series(1, 20000) id");
            node.run(
                    "kubectl create rolebinding davit-edit --clusterrole=edit --serviceaccount=davit-backup:davit-backup -n "
                            + database.namespace());
        }
        node.apply(BACKUP);
        node.apply(
                "{apiVersion: davit.io/v1, kind: BackupRun, metadata: {name: last}, spec: {backupRef: {name: nightly}}}");
        node.awaitCondition("backuprun/last", "Verified");
    }

    @AfterAll
    static void stop() throws Exception {
        node.stop();
    }

    @Test
    @Order(1)
    void reportsTheLockAndKeepsTheRun() throws Exception {
        Node.eventually(() -> assertThat(
                        node.get("backuplocation/offsite").path("status").toString())
                .contains("\"deletesDenied\":true", "\"versioned\":true", "\"objectLock\":\"Compliance\""));

        node.apply("{apiVersion: davit.io/v1, kind: BackupRunDeletion, metadata: {name: last},"
                + " spec: {backup: nightly, run: last, locationRef: {name: offsite}, allowLastVerified: true}}");

        assertThat(awaitFailure("backuprundeletion/last")).contains("Denied", "is locked until");
        assertThat(store.runDavit("backup list")).contains("last");
    }

    @Test
    @Order(2)
    void startsChecksOnlyOnceTheirNetworkIsClosed() throws Exception {
        Guide guide = Guide.readPage("backup-monitoring.md");
        node.run(guide.commandContaining("kubectl create namespace drills"));
        node.run(guide.commandContaining("kubectl label namespace drills"));
        node.run(guide.commandContaining("kubectl create rolebinding davit-drills"));
        node.run("kubectl label namespace drills pod-security.kubernetes.io/enforce=restricted");
        String dumpCheck = guide.yamlContaining("dumps: [orders]").replaceFirst("(?s).*?(  checks:)", "$1");

        drill("open", "shop", dumpCheck);
        assertThat(awaitFailure("restore/open")).contains("NotIsolated", "was still open");

        drill("dump", "shop", dumpCheck);
        Node.eventually(() -> assertThat(node.run("kubectl get pods -n drills -o jsonpath='{..initContainerStatuses}'"))
                .contains("running"));
        node.run("iptables -I " + FIREWALL_RULE);
        assertThat(node.awaitCondition("restore/dump", "Ready").path("progress").asString())
                .endsWith("and 1 dumps, passed 1 checks");

        drill("files", "billing", guide.yamlContaining("pg_amcheck").indent(2));
        assertThat(node.awaitCondition("restore/files", "Ready")
                        .path("progress")
                        .asString())
                .endsWith("restored 1 volumes, passed 1 checks");

        drill(
                "hung",
                "shop",
                "  checks: [{name: slow, image: 'postgres:15', runAsUser: 999, dumps: [orders], timeoutSeconds: 5,"
                        + " command: [sh, -c, 'echo waiting for a lock; sleep 999']}]");
        assertThat(awaitFailure("restore/hung")).contains("check slow did not finish", "waiting for a lock");
        assertThat(node.get("all,pvc,networkpolicies -n drills").path("items")).isEmpty();
        assertThat(node.get("pv").path("items")).hasSize(2);
    }

    @Test
    @Order(3)
    void recoversAfterEveryFileWasDeletedOrOverwritten() throws Exception {
        String dumped = shop.checksum();
        String copied = billing.checksum();
        Instant intact = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        node.run(
                "kubectl delete backup/nightly backuplocation/offsite; kubectl delete namespace shop billing --timeout 5m");
        Node.eventually(() -> assertThat(node.get("pv").path("items")).isEmpty());
        node.run("""
                cd %s
                for file in $(find backups/clusters -type f | grep -E '/(keys|packs|data)/'); do %s; done
                for file in $(find backups/clusters -type f | grep -vE '/(keys|packs|data)/'); do %s; done
                """.formatted(
                        quote(node.directory().resolve("buckets")),
                        S3Server.requestCommand("PUT", "$file", "ransom"),
                        S3Server.requestCommand("DELETE", "$file", "")));
        String recover = "backup recover --yes --namespace shop,billing";
        assertThat(store.runDavit(recover + " --dry-run --as-of " + intact)).contains("cluster-admin");

        store.runDavit(recover + " --as-of " + intact);

        assertThat(shop.checksum()).startsWith("20000|").isEqualTo(dumped);
        assertThat(billing.checksum()).isEqualTo(copied);
    }

    private static void drill(String name, String namespace, String checks) throws Exception {
        node.apply("""
apiVersion: davit.io/v1
kind: Restore
metadata: {name: %s}
spec:
  backup: nightly
  locationRef: {name: offsite}
  dryRun: true
  namespaces: [%2$s]
  namespaceMapping: {%2$s: drills}
  drill:
""".formatted(name, namespace) + checks.indent(2));
    }

    private static String awaitFailure(String object) throws Exception {
        node.run("kubectl wait --for jsonpath='{.status.failure.reason}' --timeout 5m " + object);
        JsonNode status = node.get(object).path("status");
        return status.path("failure").toString();
    }
}
