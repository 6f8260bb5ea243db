package io.davit.app.backup;

import static io.davit.app.backup.SimulatedCluster.TIMEOUT;
import static io.davit.app.backup.SimulatedCluster.deployment;
import static io.davit.app.backup.SimulatedCluster.deploymentOnNfs;
import static io.davit.app.backup.SimulatedCluster.dumpSource;
import static io.davit.app.backup.SimulatedCluster.failingDumpSource;
import static io.davit.app.backup.SimulatedCluster.helmRevision;
import static io.davit.app.backup.SimulatedCluster.pvc;
import static io.davit.app.backup.SimulatedCluster.staticPv;
import static io.davit.app.backup.SimulatedCluster.staticPvc;
import static io.davit.app.backup.SimulatedCluster.unavailableWebhook;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.backup.SimulatedCluster.Output;
import io.davit.await.Await;
import io.davit.backup.recovery.Recovery;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code davit backup recover} and {@code restore} from one cluster into another. Each test has its own namespace. */
@Tag("slow")
class RecoverCommandTest {

    private static final String WHOLE_CLUSTER = "{cluster: true, selector: {matchLabels: {case: NS}}, volumes: {}}";

    private static SimulatedCluster lost;
    private static SimulatedCluster cluster;

    @BeforeAll
    static void start(@TempDir Path temp) throws IOException {
        lost = new SimulatedCluster(temp, "lost");
        cluster = new SimulatedCluster(temp, "replacement");
    }

    @AfterAll
    static void stop() {
        lost.close();
        cluster.close();
    }

    private static Output run(String arguments, int exitCode) {
        Output output = cluster.davitBackup(arguments, _ -> {});
        assertThat(output.exitCode()).as(output.text()).isEqualTo(exitCode);
        return output;
    }

    private static void install(SimulatedCluster target, String namespace, String name, String row) {
        target.apply(namespace, pvc(name), deployment(name, true));
        target.write(namespace, name, row);
    }

    @Test
    void restoreStartsClientsAfterTheDumpAndWebhooksLast() {
        install(lost, "order", "db", "old");
        lost.apply("order", deployment("shop", false), settings("red"), unavailableWebhook());
        lost.backUp("order", "1", WHOLE_CLUSTER + ", " + dumpSource(true));
        cluster.apply("order");

        cluster.client
                .resource(
                        "---\n{apiVersion: davit.io/v1, kind: Restore, metadata: {name: order, namespace: default}, spec: {backup: order}}")
                .create();
        Await.atMost(TIMEOUT).until(() -> !cluster.pods("order", "shop").isEmpty());

        assertThat(cluster.rows("order", "db")).containsExactly("old");
        assertThat(cluster.pvs("order")).hasSize(1).doesNotContainAnyElementsOf(lost.pvs("order"));
        var webhook = cluster.client
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName("order");
        Await.atMost(TIMEOUT).until(() -> !webhook.delete().isEmpty());
        Await.atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> cluster.apply("order", settings("blue")));
    }

    /** Returns a dump whose restore command adds rows, as {@code psql} does. */
    private static String addingDump(String claimNames) {
        return dumpSource(false)
                .replace("cat >/data/rows']", "cat >>/data/rows'], claimNames: [%s]".formatted(claimNames));
    }

    private static BackupRun.Status statusOfRun(String name) {
        return lost.api.get(BackupRun.class, "default", name).orElseThrow().getStatus();
    }

    @Test
    void aDumpCoversTheOnlyPvcOfItsPodUnlessItCoversNone() {
        install(lost, "plain", "db", "old");
        lost.backUp("plain", "1", "{namespaces: [plain]}, " + addingDump(""));
        install(lost, "beside", "db", "old");
        lost.backUp(
                "beside",
                "1",
                "{namespaces: [beside]}, " + addingDump("none").replace(">>/data/rows", ">/data/loaded"));

        run("recover plain --yes", 0);
        run("recover beside --yes", 0);

        assertThat(statusOfRun("plain-1").progress()).isEqualTo("verified");
        assertThat(statusOfRun("plain-1").volumes()).isNull();
        assertThat(statusOfRun("plain-1").coveredVolumes()).containsExactly("volumes/plain/db");
        assertThat(statusOfRun("beside-1").coveredVolumes()).isNull();
        assertThat(statusOfRun("plain-1").warnings()).anyMatch(each -> each.contains("PVC plain/db are left out"));
        assertThat(cluster.rows("plain", "db")).containsExactly("old");
        assertThat(cluster.exec("beside", "db", "cat /data/rows /data/loaded").lines())
                .containsExactly("old", "old");
    }

    @Test
    void aDumpFailsWithTheCauseIfItsWorkloadIsRejectedAndTheNextRestoreLoadsIt() {
        install(lost, "rejected", "db", "old");
        lost.apply("rejected", deployment("shop", false));
        lost.backUp("rejected", "1", "{namespaces: [rejected]}, " + dumpSource(true));
        cluster.apply("rejected");
        Runnable allow = cluster.deny(
                "rejected",
                "deployments, replicasets, pods",
                "request.namespace == 'NS' && object.metadata.name.startsWith('db')",
                deployment("db", true).replaceFirst("name: db,", "name: db, namespace: NS,"));

        String overwrite = "conflictPolicies: {commands/rejected/rows: Update}";

        Restore.Status first = cluster.restore("rejected-1", "backup: rejected");

        assertThat(first.changes())
                .filteredOn(change -> change.object().equals("commands/rejected/rows"))
                .singleElement()
                .asString()
                .contains("deployments.apps/rejected/db was rejected", "denied by the test", overwrite);
        assertThat(cluster.replicas("rejected", "shop")).isZero();

        allow.run();

        assertThat(cluster.restore("rejected-2", "backup: rejected, " + overwrite)
                        .failed())
                .isZero();
        assertThat(cluster.rows("rejected", "db")).containsExactly("old");
        assertThat(cluster.replicas("rejected", "shop")).isOne();
        assertThat(statusOfRun("rejected-1").coveredVolumes()).containsExactly("volumes/rejected/db");
        assertThat(statusOfRun("rejected-1").warnings()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "StatefulSet"})
    void aRestoreSaysWhyThePodOfItsDatabaseIsRejectedAndGoesOnWhenItIsAdmitted(String kind) {
        String namespace = "denied-" + kind.toLowerCase(Locale.ROOT);
        lost.apply(namespace, pvc("db"), deployment("db", true).replace("Deployment", kind));
        lost.write(namespace, "db", "old");
        lost.backUp(namespace, "1", "{namespaces: [NS]}, " + dumpSource(true));
        cluster.apply(namespace);
        Runnable allow = cluster.deny(
                namespace,
                "pods",
                "request.namespace == 'NS'",
                "{apiVersion: v1, kind: Pod, metadata: {name: probe, namespace: NS}, spec: {containers: [{name: app, image: app}]}}");

        var restore = CompletableFuture.supplyAsync(
                () -> cluster.restore(namespace, "backup: " + namespace), Thread::startVirtualThread);

        Await.atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(cluster.api
                                .get(Restore.class, "default", namespace)
                                .orElseThrow()
                                .getStatus()
                                .progress())
                        .contains("its pod cannot be created", "denied by the test"));
        allow.run();
        assertThat(restore.join().failed()).isZero();
        assertThat(cluster.rows(namespace, "db")).containsExactly("old");
    }

    @Test
    void aDumpThatNamesNoExistingPvcCoversThatOfItsPod() {
        install(lost, "misspelled", "db", "old");
        lost.backUp("misspelled", "1", "{namespaces: [misspelled]}, " + addingDump("bd"));

        run("recover misspelled --yes", 0);

        assertThat(statusOfRun("misspelled-1").warnings()).anyMatch(each -> each.contains("claimNames: [db]"));
        assertThat(cluster.rows("misspelled", "db")).containsExactly("old");
    }

    /** Such a run is like those of earlier releases, which copied the files unless the dump named the PVC. */
    @Test
    void restoresEitherTheDumpOrTheFilesOfARunThatHasBoth() {
        install(lost, "both", "db", "old");
        lost.backUp("both", "1", "{namespaces: [both]}, {volume: {namespace: both, claimName: db}}, " + addingDump(""));
        assertThat(statusOfRun("both-1").volumes()).isOne();

        assertThat(run("recover both --yes", 0).text()).contains("the files of volumes/both/db are not restored");
        Restore.Status dump = cluster.restore("both-dump", "backup: both, namespaceMapping: {both: both-dump}");
        String files = "backup: both, namespaceMapping: {both: both-files}, ";
        cluster.restore("both-files", files + "excludedResources: [commands]");
        cluster.awaitReady("both-files", "db");
        String overwrite = files + "conflictPolicies: {commands: Update}";
        Restore.Status onTop = cluster.restore("both-on-top", overwrite);

        assertThat(dump.failed()).isZero();
        assertThat(dump.warnings()).anyMatch(each -> each.contains("commands/both/rows covers them"));
        assertThat(String.valueOf(onTop.changes())).contains("have the files of this run");
        assertThat(List.of("both", "both-dump", "both-files"))
                .allSatisfy(
                        namespace -> assertThat(cluster.rows(namespace, "db")).containsExactly("old"));

        cluster.restore("both-named", overwrite + ", objects: [commands/both/rows]");
        assertThat(cluster.rows("both-files", "db")).containsExactly("old", "old");
    }

    @Test
    void asksWhichOfSeveralPvcsADumpCovers() {
        lost.apply(
                "several",
                pvc("db"),
                pvc("uploads"),
                deployment("db", true)
                        .replace(
                                "volumes: [",
                                "volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}, ")
                        .replace("volumeMounts: [", "volumeMounts: [{name: uploads, mountPath: /uploads}, "));
        lost.write("several", "db", "old");
        lost.exec("several", "db", "echo photo >/uploads/file");
        lost.backUp("several", "1", "{namespaces: [several]}, " + addingDump(""));

        assertThat(statusOfRun("several-1").missing())
                .singleElement()
                .asString()
                .contains("claimNames", "[db, uploads]");
        assertThat(cluster.restore("several", "backup: several").failure())
                .asString()
                .contains("Ambiguous", "stages.coveredVolumes");
        assertThat(run("recover several --yes --exclude volumes/several/uploads", 1)
                        .text())
                .as("an exclusion does not say where the database is")
                .contains("--covered-volume");
        assertThat(run("recover several --yes --covered-volume volumes/several/bd", 1)
                        .text())
                .contains("no dump of the run can cover volumes/several/bd");
        assertThat(run("recover several --yes", 1).text()).contains("[volumes/several/db, volumes/several/uploads]");
        assertThat(cluster.replicas("several", "db")).isZero();

        run("recover several --yes --covered-volume volumes/several/db", 0);
        assertThat(cluster.exec("several", "db", "cat /data/rows /uploads/file").lines())
                .containsExactly("old", "photo");
    }

    private static String settings(String color) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, labels: {case: NS}}, data: {color: %s}}"
                .formatted(color);
    }

    @Test
    void holdsBackClientsAndTheirWebhookIfTheDumpFails() {
        install(lost, "failing", "db", "old");
        lost.apply("failing", deployment("shop", false), unavailableWebhook());
        lost.backUp("failing", "1", WHOLE_CLUSTER + ", " + dumpSource(true).replace("rows']", "rows; exit 3']"));

        Output output = run("recover failing --yes", 1);

        assertThat(output.text())
                .containsSubsequence(
                        "\n\nNot recovered commands/failing/rows",
                        "deployments.apps/failing/shop",
                        "Held validatingwebhookconfigurations",
                        "The recovery is incomplete. Next")
                .doesNotContain("100%", "Failed ", "conflictPolicies");
        assertThat(cluster.replicas("failing", "shop")).isZero();

        cluster.write("failing", "db", "new");
        run("recover failing --yes", 1);
        run("recover failing --yes --exclude commands/failing/rows", 0);
        assertThat(cluster.rows("failing", "db")).contains("new");
        assertThat(cluster.replicas("failing", "shop")).isOne();
    }

    @Test
    void restoresNoDumpWhileGitOpsRunsAClient() {
        install(lost, "gitops", "db", "old");
        lost.apply("gitops", deployment("shop", false));
        lost.backUp("gitops", "1", WHOLE_CLUSTER + ", " + dumpSource(true));
        cluster.apply("gitops", deployment("shop", false));

        Output output = cluster.davitBackup("recover gitops --overwrite --yes", line -> {
            if (line.contains("running its command")) {
                cluster.scale("gitops", "shop", 1);
                cluster.write("gitops", "db", "new");
            }
        });

        assertThat(output.exitCode()).isOne();
        assertThat(output.text())
                .contains("Stop and restart Deployment gitops/shop", "Running without its data Deployment gitops/shop")
                .doesNotContain("Still stopped");
        assertThat(cluster.rows("gitops", "db")).containsExactly("new");
    }

    @Test
    void startsOnAnEmptyVolumeOrTheOldDiskOnlyOnRequest() {
        install(lost, "empty", "cache", "old");
        install(lost, "empty", "disk", "old");
        lost.backUp("empty", "1", "{cluster: true, selector: {matchLabels: {case: NS}}, excludedResources: [volumes]}");
        String pv = lost.client
                .persistentVolumeClaims()
                .inNamespace("empty")
                .withName("disk")
                .get()
                .getSpec()
                .getVolumeName();

        assertThat(run("recover empty --dry-run", 0).text())
                .contains("Cannot restore volumes/empty/cache", "Cannot restore volumes/empty/disk");
        assertThat(run("recover empty --yes --reuse-pv " + pv, 1).lastLine()).endsWith("--exclude volumes/empty/cache");
        assertThat(cluster.replicas("empty", "cache")).isZero();
        assertThat(run("recover empty --yes --exclude volumes/empty/cache", 0).text())
                .contains("Leave out volumes/empty/cache")
                .doesNotContain("this cluster wrote the backup");

        assertThat(cluster.rows("empty", "cache")).isEmpty();
        assertThat(cluster.pvs("empty")).filteredOn(lost.pvs("empty")::contains).containsExactly(pv);
        assertThat(cluster.api
                        .get(PersistentVolume.class, null, pv)
                        .orElseThrow()
                        .getSpec()
                        .getPersistentVolumeReclaimPolicy())
                .isEqualTo("Retain");
    }

    @Test
    void recoversObjectsAndVolumesFromTwoBackups() {
        install(lost, "split", "app", "old");
        lost.backUp("split", "1", "{namespaces: [split], excludedResources: [volumes]}");
        lost.backUp("split-data", "1", "{volume: {namespace: split, claimName: app}}");

        run("recover split --yes", 1);
        run("recover split-data --yes", 0);
        run("recover split --yes", 0);

        assertThat(cluster.rows("split", "app")).containsExactly("old");
    }

    @Test
    void overwritesARebuiltReleaseWithoutKubeSystemAndLeavesItToHelm() {
        String password = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %s}}";
        install(lost, "helm", "app", "old");
        lost.apply(
                "helm",
                password.formatted("old"),
                helmRevision(1, "superseded", "first"),
                helmRevision(2, "deployed", "lost"));
        lost.backUp("helm", "1", "{namespaces: [helm], volumes: {}}");
        install(cluster, "helm", "app", "rebuilt");
        cluster.apply("helm", password.formatted("generated"), helmRevision(1, "deployed", "rebuilt"));

        Runnable allow = denyConfigMapsIn("default");
        assertThat(run("recover helm --overwrite --dry-run", 1).lastLine()).contains("denied by the test");
        run("recover helm --overwrite --yes", 1);
        assertThat(cluster.replicas("helm", "app")).isOne();
        allow.run();

        allow = denyConfigMapsIn("kube-system");
        run("recover helm --overwrite --dry-run", 0);
        run(run("recover helm --overwrite --yes", 1).nextCommand(), 0);
        run("recover helm --yes", 0);
        allow.run();

        assertThat(cluster.rows("helm", "app")).containsExactly("old");
        assertThat(cluster.client
                        .secrets()
                        .inNamespace("helm")
                        .withLabel("owner", "helm")
                        .list()
                        .getItems())
                .hasSize(1);
        cluster.apply("helm", deployment("app", true).replace("replicas: 1", "replicas: 2"));
    }

    private static Runnable denyConfigMapsIn(String namespace) {
        return cluster.deny(
                "helm",
                "configmaps",
                "request.namespace == '%s'".formatted(namespace),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: probe, namespace: %s}}".formatted(namespace));
    }

    @Test
    void replacesTheDataMoverOfAKilledAttempt() {
        install(lost, "mover", "app", "old");
        lost.backUp("mover", "1", "{namespaces: [mover], volumes: {}}");
        cluster.apply("mover", pvc("app"));
        new ExecPods(cluster.client, Recovery.nameFor(new RunId("default/mover", "mover-1")))
                .start(HelperPodSpecs.buildVolumePod("mover", "busybox", "app", false, null), TIMEOUT);

        run("recover mover --yes", 0);

        assertThat(cluster.rows("mover", "app")).containsExactly("old");
    }

    @Test
    void staysWithItsRunUntilAnotherIsNamed() {
        install(lost, "runs", "app", "monday");
        lost.backUp("runs", "monday", "{namespaces: [runs], volumes: {}}");
        run("recover runs --overwrite --yes", 0);
        cluster.write("runs", "app", "new");
        lost.write("runs", "app", "tuesday");
        lost.backUp("runs", "tuesday", "{namespaces: [runs], volumes: {}}");

        run("recover runs --overwrite --yes", 0);
        run("recover runs runs-tuesday --yes", 1);
        assertThat(cluster.rows("runs", "app")).containsExactly("monday", "new");

        run("recover runs --overwrite --yes", 0);
        assertThat(cluster.rows("runs", "app")).containsExactly("monday", "tuesday");
    }

    @Test
    void bringsBackStatusBeforeAnyWorkloadAndAnOperatedDumpBeforeItsClients() {
        lost.apply("status", """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: disks.example.com, labels: {case: NS}},
                 spec: {group: example.com, scope: Namespaced, names: {kind: Disk, plural: disks}, versions: [{name: v1, served: true, storage: true,
                  subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
                """);
        Await.atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> lost.apply(
                        "status",
                        "{apiVersion: example.com/v1, kind: Disk, metadata: {name: one, labels: {case: NS}}}"));
        var disk = lost.client
                .genericKubernetesResources("example.com/v1", "Disk")
                .inNamespace("status")
                .withName("one");
        disk.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"id\": \"vol-123\"}}");
        lost.apply(
                "status",
                pvc("db"),
                deployment("db", true)
                        .replaceFirst(
                                "labels:",
                                "ownerReferences: [{apiVersion: example.com/v1, kind: Disk, name: one, uid: %s}], labels:"
                                        .formatted(disk.get().getMetadata().getUid())),
                deployment("shop", false));
        lost.write("status", "db", "old");
        lost.backUp("status", "1", WHOLE_CLUSTER + ", " + dumpSource(true));

        List<Integer> clientsDuringDump = new ArrayList<>();
        Output output = cluster.davitBackup("recover status --yes --status-of disks.example.com", line -> {
            if (line.contains("running its command")) {
                clientsDuringDump.add(cluster.pods("status", "shop").size());
            }
        });

        assertThat(output.exitCode()).as(output.text()).isZero();
        assertThat(output.text().indexOf("restoring disks.example.com"))
                .isBetween(0, output.text().indexOf("restoring pods"));
        assertThat(clientsDuringDump).containsExactly(0);
        assertThat(cluster.rows("status", "db")).containsExactly("old");
        assertThat(cluster.client
                        .genericKubernetesResources("example.com/v1", "Disk")
                        .inNamespace("status")
                        .withName("one")
                        .get()
                        .<String>get("status", "id"))
                .isEqualTo("vol-123");
    }

    private static void backUpOperatedDatabase(String namespace, String dump) {
        lost.installOperatedDatabase(namespace);
        lost.installWithRole(namespace, namespace, "reader", "apiGroups: [''], resources: [configmaps]");
        lost.apply(namespace + "-far", deployment("billing", false));
        lost.write(namespace, "db", "old");
        lost.backUp(namespace, "1", WHOLE_CLUSTER + ", {namespaces: [NS-system, NS-far]}, " + dump);
    }

    private static Output recoverWithOnlyTheOperatorBeforeTheDump(String namespace, String command) {
        List<Integer> replicas = new ArrayList<>();
        Output output = cluster.davitBackup(command, line -> {
            if (line.contains("running its command")) {
                replicas.addAll(List.of(
                        cluster.replicas(namespace + "-system", "operator"),
                        cluster.replicas(namespace, "reader"),
                        cluster.replicas(namespace + "-far", "billing")));
            }
        });
        assertThat(output.exitCode()).as(output.text()).isZero();
        assertThat(replicas).containsExactly(1, 0, 0);
        assertThat(cluster.rows(namespace, "db")).containsExactly("old");
        assertThat(cluster.replicas(namespace + "-far", "billing")).isOne();
        return output;
    }

    @Test
    void asksForTheOperatorOfADatabaseAndStartsNothingElseBeforeTheDump() {
        backUpOperatedDatabase("ask", dumpSource(true));
        assertThat(lost.api
                        .get(BackupRun.class, "default", "ask-1")
                        .orElseThrow()
                        .getStatus()
                        .warnings())
                .anyMatch(warning -> warning.contains("the Database db owns its database"));

        Output question = run("recover ask --dry-run", 0);
        assertThat(question.text())
                .contains("Candidates for --prerequisite: deployments.apps/ask-system/operator\n")
                .doesNotContain("--approve");
        assertThat(run(question.nextCommand().replace("NAME", "deployments/ask-system/operator"), 1)
                        .lastLine())
                .contains("the nearest match is deployments.apps/ask-system/operator");
        Output plan = run(question.nextCommand().replace("NAME", "namespaces/ask-system"), 0);

        assertThat(plan.text()).contains("Start deployments.apps/ask-system/operator before the dumps");
        assertThat(recoverWithOnlyTheOperatorBeforeTheDump("ask", plan.nextCommand())
                        .text())
                .containsOnlyOnce("Objects: ")
                .doesNotContainPattern("restored \\d+ of")
                .doesNotContain("ran before the dump");
    }

    @Test
    void reportsWhatRanBeforeTheDumpIfAScriptNamesNoPrerequisite() {
        backUpOperatedDatabase("script", dumpSource(true));

        assertThat(recoverWithOnlyTheOperatorBeforeTheDump("script", "recover --overwrite script --yes")
                        .text())
                .contains("may have erased their writes: deployments.apps/script-system/operator;");
    }

    @Test
    void everyRestoreHoldsTheClientsOfADatabaseThatLacksItsDump() {
        install(lost, "held", "db", "old");
        lost.apply("held", deployment("shop", false));
        lost.apply("held-far", deployment("billing", false));
        lost.backUp("held", "1", "{namespaces: [held, held-far]}, " + failingDumpSource(true));
        lost.backUp("held-objects", "1", "{namespaces: [held], excludedResources: [volumes]}");

        assertThat(cluster.restore("first", "backup: held").failed()).isPositive();
        cluster.letDumpSucceed("held", true);
        assertThat(cluster.restore("second", "backup: held").changes())
                .anyMatch(change -> String.valueOf(change.detail()).contains("{commands/held/rows: Update}"));
        assertThat(cluster.restore("part", "backup: held, namespaces: [held-far]")
                        .failed())
                .isPositive();
        assertThat(cluster.restore("other", "backup: held-objects").failed()).isPositive();
        assertThat(cluster.pods("held", "shop")).isEmpty();
        assertThat(cluster.pods("held-far", "billing")).isEmpty();

        assertThat(cluster.restore("last", "backup: held, conflictPolicies: {commands/held/rows: Update}")
                        .failed())
                .isZero();
        assertThat(cluster.rows("held", "db")).containsExactly("old");
        assertThat(cluster.replicas("held-far", "billing")).isOne();
    }

    @Test
    void anApprovalErasesOnlyWhatItsPlanListedAndOnlyInItsCluster() {
        for (String name : List.of("cache", "ledger")) {
            install(lost, "plan", name, "old");
        }
        lost.backUp("plan", "1", "{namespaces: [plan], volumes: {}}");
        install(cluster, "plan", "cache", "new");
        String stale = run("recover plan --overwrite --dry-run", 0).nextCommand();
        install(cluster, "plan", "ledger", "new");

        assertThat(lost.davitBackup(stale, _ -> {}).lastLine()).contains("approved for another cluster");
        assertThat(run(stale, 1).lastLine()).contains("have changed since this plan");
        String command = run(stale + " --dry-run", 0).nextCommand();
        assertThat(run(command + " --overwrite", 1).lastLine()).contains("have changed since this plan");
        assertThat(cluster.rows("plan", "cache")).containsExactly("new");

        run(command, 1);
        Output repeated = run(command + " --overwrite", 1);
        assertThat(cluster.rows("plan", "cache")).containsExactly("old");
        assertThat(cluster.rows("plan", "ledger")).containsExactly("new");

        assertThat(repeated.lastLine()).contains("in place of volumes/plan/ledger:");
        run(repeated.nextCommand(), 0);
        assertThat(cluster.rows("plan", "ledger")).containsExactly("old");
    }

    @Test
    void aNameThatMatchesNothingOverwritesNothing() {
        install(lost, "typo", "uploads", "old");
        lost.apply("typo", settings("red"));
        lost.backUp("typo", "1", "{namespaces: [typo], volumes: {}}");
        install(cluster, "typo", "uploads", "new");
        cluster.apply("typo", settings("blue"));

        Map.of(
                        "--exclude volumes/typo/upload",
                        "volumes/typo/uploads",
                        "--overwrite=volumes/typo/upload",
                        "volumes/typo/uploads",
                        "--status-of deployments",
                        "deployments.apps",
                        "--namespace tpyo",
                        "typo",
                        "--map-registry docker.com=example.com",
                        "docker.io")
                .forEach((option, nearest) -> assertThat(run("recover typo --overwrite --yes " + option, 1)
                                .lastLine())
                        .contains("matches nothing; the nearest match is " + nearest + "."));
        Map.of(
                        "policy",
                        "conflictPolicies: {configmaps/typo/settings: Skip}",
                        "mapping",
                        "namespaceMapping: {tpyo: copy}",
                        "exclusion",
                        "excludedResources: [configmap]")
                .forEach((name, field) -> assertThat(
                                cluster.restore(name, "backup: typo, conflictPolicy: Update, " + field)
                                        .progress())
                        .contains("matches nothing", "Nothing was changed"));

        assertThat(cluster.rows("typo", "uploads")).containsExactly("new");
        assertThat(cluster.api
                        .get(ConfigMap.class, "typo", "settings")
                        .orElseThrow()
                        .getData())
                .containsEntry("color", "blue");
    }

    @Test
    void excludingANamespaceOrAPvcDoesNotEndWithItsDataOverwritten() {
        for (String name : List.of("uploads", "db")) {
            install(lost, "holder", name, "old");
            install(cluster, "holder", name, "new");
        }
        lost.backUp("holder", "1", "{namespaces: [holder], volumes: {}}, " + dumpSource(true));

        Map.of(
                        "namespaces/holder", "volumes/holder/uploads",
                        "persistentvolumeclaims/holder/uploads", "volumes/holder/uploads",
                        "persistentvolumeclaims/holder/db", "commands/holder/rows")
                .forEach((object, data) -> assertThat(run("recover holder --overwrite --yes --exclude " + object, 1)
                                .lastLine())
                        .contains("add --exclude %s to keep the data".formatted(data)));

        assertThat(cluster.rows("holder", "uploads")).containsExactly("new");
        assertThat(cluster.rows("holder", "db")).containsExactly("new");
        assertThat(run("recover holder --exclude namespaces/holder --overwrite=volumes/holder/uploads --dry-run", 0)
                        .text())
                .contains("Overwrite volumes/holder/uploads");
    }

    @Test
    void aRehearsalNamesWhatCannotWorkAndSharesNoVolumeUnasked() {
        lost.apply(
                "spare",
                staticPv("archive"),
                staticPvc("archive"),
                deployment("archive", true),
                deploymentOnNfs("gallery"));
        lost.write("spare", "archive", "old");
        lost.backUp("spare", "1", "{namespaces: [spare], volumes: {}}");
        assertThat(lost.davitBackup("recover spare --rehearsal --yes", _ -> {}).lastLine())
                .contains("rehearse in another one");

        Output plan = run("recover spare --rehearsal --dry-run", 0);
        assertThat(plan.text())
                .contains(
                        "Cannot restore volumes/spare/archive: its PVC cannot be bound, because PV spare-archive",
                        "Leave out deployments.apps/spare/gallery, which would write to nfs files.example.com:/gallery");
        run(plan.nextCommand(), 1);
        assertThat(cluster.api.list(Pod.class, "spare")).isEmpty();

        cluster.apply("spare", staticPv("archive"));
        run("recover spare --rehearsal --share-volumes-of deployments.apps/spare/gallery --yes", 0);
        assertThat(cluster.rows("spare", "archive")).containsExactly("old");
        assertThat(cluster.replicas("spare", "gallery")).isOne();
    }

    @Test
    void promisesNoDumpUntilThePvcOfItsDatabaseCanBeBound() {
        lost.apply("unbound", staticPv("db"), staticPvc("db"), deployment("db", true));
        lost.write("unbound", "db", "old");
        lost.backUp("unbound", "1", "{namespaces: [unbound], excludedResources: [volumes]}, " + dumpSource(true));

        assertThat(run("recover unbound --dry-run", 0).text())
                .contains(
                        "Cannot restore commands/unbound/rows: its database cannot start without volumes/unbound/db",
                        "replace the StorageClass '' with --map-storage-class");

        String storageClass = cluster.client
                .storage()
                .v1()
                .storageClasses()
                .list()
                .getItems()
                .getFirst()
                .getMetadata()
                .getName();
        Output plan = run("recover unbound --dry-run --map-storage-class =" + storageClass, 0);
        assertThat(plan.text()).contains("  Restore commands/unbound/rows");
        run(plan.nextCommand(), 0);
        assertThat(cluster.rows("unbound", "db")).containsExactly("old");
    }

    @Test
    void namesAWorkloadThatCannotStart() {
        lost.client
                .nodes()
                .withName("node1")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"labels\": {\"pool\": \"lost\"}}}");
        lost.apply(
                "stuck",
                deployment("portal", false)
                        .replace("terminationGrace", "nodeSelector: {pool: lost}, terminationGrace"));
        lost.awaitReady("stuck", "portal");
        lost.backUp("stuck", "1", "{namespaces: [stuck]}");

        assertThat(run("recover stuck --yes --ready-timeout 0s", 1).text())
                .contains("Not ready deployments.apps/stuck/portal: ");
    }

    @Test
    void ignoresATenantsConfigMapWithTheNameOfThePlan() {
        lost.apply("tenant", settings("red"));
        lost.backUp("tenant", "1", "{namespaces: [tenant]}");
        String name =
                run("recover tenant --dry-run", 0).text().replaceFirst("(?s).*(davit-recovery-plan-\\w+).*", "$1");
        cluster.apply("tenant", settings("red").replace("settings", name));

        run("recover tenant --yes", 0);
    }
}
