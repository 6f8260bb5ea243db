package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.davit.await.Await;
import io.davit.backup.hook.BackupHooks;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.operator.client.ClusterClient;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The hooks of Backups on simulated nodes. Each writes its name to a log in the pod. */
@OperatorTest
@Tag("slow")
class BackupHooksTest {

    private static final String OBJECTS = "sources: [{resources: [pods]}], ";

    @TempDir
    private static Path folder;

    private TestCluster cluster;
    private KubernetesClient client;
    private Workload shop;

    @DynamicPropertySource
    static void location(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder.resolve("backups"));
        properties.add("davit.backup.key-file", () -> folder.resolve("key"));
    }

    @BeforeEach
    void start(TestCluster cluster, KubernetesClient client) {
        this.cluster = cluster;
        this.client = client;
        shop = new Workload(cluster, client);
        shop.grantRole("edit");
        for (String pod : new String[] {"a", "b"}) {
            shop.start(pod, "", "accessModes: [ReadWriteOnce]");
            shop.run(pod, "echo start > /data/log");
        }
    }

    private static String hook(String name, String script, String more) {
        return "{name: %1$s, podSelector: {matchLabels: {app: shop}}, command: [sh, -c, 'echo %1$s >> /data/log; %2$s'], %3$s}"
                .formatted(name, script, more);
    }

    private static String hook(String name) {
        return hook(name, "true", "");
    }

    private String log(String pod) {
        return shop.run(pod, "cat /data/log").replace('\n', ' ');
    }

    private void awaitLog(String pod, String expected) {
        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(log(pod)).isEqualTo(expected));
    }

    @Test
    void hooksRunInEveryPodAroundTheDataAndToleratedFailuresAreWarnings() {
        String dump = "{command: {name: db, podSelector: {}, dump: [sh, -c, 'echo dump >> /data/log; echo rows']}}";
        BackupRun.Status status = shop.awaitFinished(shop.backUp(
                "good",
                "sources: [%s], hooks: {pre: [%s, %s], post: [%s]}"
                        .formatted(
                                dump,
                                hook("flush", "echo busy >&2; exit 3 # password", "onError: Continue"),
                                hook("freeze"),
                                hook("thaw"))));

        assertThat(status.progress()).isEqualTo("verified");
        assertThat(log("a")).isEqualTo("start flush freeze dump thaw");
        assertThat(log("b")).isEqualTo("start flush freeze thaw");
        assertThat(status.warningCount()).isEqualTo(2);
        assertThat(status.warnings())
                .first(STRING)
                .contains("hook flush", "exit code 3: busy")
                .doesNotContain("password");
        assertThat(cluster.get(Backup.class, "good").getFinalizers()).isEmpty();
    }

    @Test
    void allPostHooksRunAfterAPreHookTimesOut() {
        BackupRun.Status status = shop.awaitFinished(shop.backUp(
                "slow",
                OBJECTS
                        + "hooks: {pre: [{name: hang, podSelector: {}, command: [sleep, '600'], timeoutSeconds: 1}, %s], post: [%s, %s]}"
                                .formatted(hook("never"), hook("broken", "exit 1", ""), hook("thaw"))));

        assertThat(status.progress()).contains("failed: hook hang", "did not finish within 1 seconds");
        assertThat(log("a")).isEqualTo("start broken thaw");
        assertThat(log("b")).isEqualTo("start broken thaw");
        assertThat(cluster.get(Backup.class, "slow").getFinalizers()).isEmpty();
    }

    @Test
    void aPostHookThatFailsOrFindsNoPodFailsTheRun() {
        BackupRun.Status status = shop.awaitFinished(shop.backUp(
                "typo",
                OBJECTS + "hooks: {post: [{name: thaw, podSelector: {matchLabels: {app: shpo}}, command: [sync]}]}"));

        assertThat(status.progress()).contains("failed: hook thaw: no pod", "app=shpo");
    }

    @Test
    void postHooksRunWhenTheRunAndItsBackupAreDeleted() {
        BackupRun run = shop.backUp(
                "canceled",
                OBJECTS
                        + "hooks: {pre: [%s], post: [%s]}"
                                .formatted(hook("freeze", "sleep 600", "timeoutSeconds: 600"), hook("thaw")));
        awaitLog("a", "start freeze");
        Backup backup = cluster.get(Backup.class, "canceled");
        assertThat(backup.getFinalizers())
                .containsExactly("post-hooks.davit.io/" + run.getMetadata().getUid());

        client.resource(backup).delete();
        client.resource(run).delete();

        cluster.awaitDeleted(backup);
        assertThat(log("a")).startsWith("start freeze thaw");
    }

    @Test
    void pendingPostHooksOfAKilledOperatorRunFirst() {
        String spec = OBJECTS + "hooks: {pre: [%s], post: [%s]}".formatted(hook("freeze"), hook("thaw"));
        Backup backup = shop.createBackup("killed", spec);
        client.resource(backup).patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"metadata": {"finalizers": ["post-hooks.davit.io/deleted-run"]}}""");
        BackupRun next = shop.backUp("killed", spec);

        new BackupHooks(client, ClusterClient.of(client)).runAbandoned(_ -> true);

        assertThat(shop.awaitFinished(next).progress()).startsWith("verified");
        // The operator's own periodic cleanup may run them as well.
        assertThat(log("a")).startsWith("start thaw").contains("freeze thaw");
        assertThat(cluster.get(Backup.class, "killed").getFinalizers()).isEmpty();
    }
}
