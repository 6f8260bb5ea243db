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

    private static final String OBJECT_SOURCES_YAML = "sources: [{resources: [pods]}], ";

    @TempDir
    private static Path folder;

    private TestCluster cluster;
    private KubernetesClient client;
    private Workload workload;

    @DynamicPropertySource
    static void registerLocationProperties(DynamicPropertyRegistry properties) {
        properties.add("davit.backup.directory", () -> folder.resolve("backups"));
        properties.add("davit.backup.key-file", () -> folder.resolve("key"));
    }

    @BeforeEach
    void start(TestCluster cluster, KubernetesClient client) {
        this.cluster = cluster;
        this.client = client;
        workload = new Workload(cluster, client);
        workload.grantRole("edit");
        for (String pod : new String[] {"a", "b"}) {
            workload.createPvcAndStartPod(pod, "", "accessModes: [ReadWriteOnce]");
            workload.exec(pod, "echo start > /data/log");
        }
    }

    private static String hookYaml(String name, String script, String extraFields) {
        return "{name: %1$s, podSelector: {matchLabels: {app: shop}}, command: [sh, -c, 'echo %1$s >> /data/log; %2$s'], %3$s}"
                .formatted(name, script, extraFields);
    }

    private static String hookYaml(String name) {
        return hookYaml(name, "true", "");
    }

    private String readHookLog(String pod) {
        return workload.exec(pod, "cat /data/log").replace('\n', ' ');
    }

    private void awaitLog(String pod, String expected) {
        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(readHookLog(pod)).isEqualTo(expected));
    }

    @Test
    void runsHooksInEveryPodAndWarnsAboutToleratedFailures() {
        String dump = "{command: {name: db, podSelector: {}, dump: [sh, -c, 'echo dump >> /data/log; echo rows']}}";
        BackupRun.Status status = workload.awaitFinished(workload.backUp(
                "good",
                "sources: [%s], hooks: {pre: [%s, %s], post: [%s]}"
                        .formatted(
                                dump,
                                hookYaml("flush", "echo busy >&2; exit 3 # password", "onError: Continue"),
                                hookYaml("freeze"),
                                hookYaml("thaw"))));

        assertThat(status.progress()).isEqualTo("verified");
        assertThat(readHookLog("a")).isEqualTo("start flush freeze dump thaw");
        assertThat(readHookLog("b")).isEqualTo("start flush freeze thaw");
        assertThat(status.warningCount()).isEqualTo(2);
        assertThat(status.warnings())
                .first(STRING)
                .contains("hook flush", "exit code 3: busy")
                .doesNotContain("password");
        assertThat(cluster.get(Backup.class, "good").getFinalizers()).isEmpty();
    }

    @Test
    void allPostHooksRunAfterAPreHookTimesOut() {
        BackupRun.Status status = workload.awaitFinished(workload.backUp(
                "slow",
                OBJECT_SOURCES_YAML
                        + "hooks: {pre: [{name: hang, podSelector: {}, command: [sleep, '600'], timeoutSeconds: 1}, %s], post: [%s, %s]}"
                                .formatted(hookYaml("never"), hookYaml("broken", "exit 1", ""), hookYaml("thaw"))));

        assertThat(status.progress()).contains("failed: hook hang", "did not finish within 1 seconds");
        assertThat(readHookLog("a")).isEqualTo("start broken thaw");
        assertThat(readHookLog("b")).isEqualTo("start broken thaw");
        assertThat(cluster.get(Backup.class, "slow").getFinalizers()).isEmpty();
    }

    @Test
    void failsRunWhenPostHookSelectsNoPod() {
        BackupRun.Status status = workload.awaitFinished(workload.backUp(
                "typo",
                OBJECT_SOURCES_YAML
                        + "hooks: {post: [{name: thaw, podSelector: {matchLabels: {app: shpo}}, command: [sync]}]}"));

        assertThat(status.progress()).contains("failed: hook thaw: no pod", "app=shpo");
    }

    @Test
    void postHooksRunWhenTheRunAndItsBackupAreDeleted() {
        BackupRun run = workload.backUp(
                "canceled",
                OBJECT_SOURCES_YAML
                        + "hooks: {pre: [%s], post: [%s]}"
                                .formatted(hookYaml("freeze", "sleep 600", "timeoutSeconds: 600"), hookYaml("thaw")));
        awaitLog("a", "start freeze");
        Backup backup = cluster.get(Backup.class, "canceled");
        assertThat(backup.getFinalizers())
                .containsExactly("post-hooks.davit.io/" + run.getMetadata().getUid());

        client.resource(backup).delete();
        client.resource(run).delete();

        cluster.awaitDeleted(backup);
        assertThat(readHookLog("a")).startsWith("start freeze thaw");
    }

    @Test
    void runsPendingPostHooksBeforeNextRun() {
        String spec =
                OBJECT_SOURCES_YAML + "hooks: {pre: [%s], post: [%s]}".formatted(hookYaml("freeze"), hookYaml("thaw"));
        Backup backup = workload.createBackup("killed", spec);
        client.resource(backup).patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"metadata": {"finalizers": ["post-hooks.davit.io/deleted-run"]}}""");
        BackupRun next = workload.backUp("killed", spec);

        new BackupHooks(client, ClusterClient.of(client)).runAbandonedPostHooks(_ -> true);

        assertThat(workload.awaitFinished(next).progress()).startsWith("verified");
        // The operator's own periodic cleanup may run them as well.
        assertThat(readHookLog("a")).startsWith("start thaw").contains("freeze thaw");
        assertThat(cluster.get(Backup.class, "killed").getFinalizers()).isEmpty();
    }
}
