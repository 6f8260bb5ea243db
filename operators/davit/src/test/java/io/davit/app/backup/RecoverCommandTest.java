package io.davit.app.backup;

import static io.davit.app.backup.SimulatedCluster.TIMEOUT;
import static io.davit.app.backup.SimulatedCluster.deployment;
import static io.davit.app.backup.SimulatedCluster.dumpSource;
import static io.davit.app.backup.SimulatedCluster.helmRevision;
import static io.davit.app.backup.SimulatedCluster.pvc;
import static io.davit.app.backup.SimulatedCluster.unavailableWebhook;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.backup.SimulatedCluster.Output;
import io.davit.await.Await;
import io.davit.backup.recovery.Recovery;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                        "Failed validatingwebhookconfigurations",
                        "The recovery is incomplete. Next")
                .doesNotContain("100%");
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
        lost.backUp("empty", "1", "{cluster: true, selector: {matchLabels: {case: NS}}}");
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
        lost.backUp("split", "1", "{namespaces: [split]}");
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
        String nextStep = run("recover helm --overwrite --yes", 1).lastLine();
        run(nextStep.substring(nextStep.indexOf("restore default/helm")), 0);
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
}
