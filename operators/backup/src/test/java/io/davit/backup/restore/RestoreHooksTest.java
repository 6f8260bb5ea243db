package io.davit.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.backup.BackupFixtures;
import io.davit.backup.TestSpecs;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.RestoreHooks;
import io.davit.crds.backup.RestoreHooks.Phase;
import io.davit.crds.backup.Transfer;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.RunningCommand;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;

/** Hooks after a restore, in running pods. */
@OperatorTest
@ContextConfiguration(classes = ClusterRestorerTest.Application.class)
@Tag("slow")
class RestoreHooksTest {

    private static final String STATEFUL_SET_TEMPLATE = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: %d
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {terminationGracePeriodSeconds: 0, containers: [{name: db, image: 'busybox:1.37', command: [sleep, '3600']}]}
            """;

    private static final String NAMESPACE_MAPPING_YAML = "namespaceMapping: {SOURCE: COPY}\n";

    private RestoreScenario scenario;
    private KubernetesClient client;

    @BeforeEach
    void connect(TestCluster cluster, KubernetesClient kubernetes) {
        client = kubernetes;
        scenario = new RestoreScenario(cluster, kubernetes);
    }

    private void backUp(int replicas, Backup.Source... data) {
        scenario.cluster.apply(STATEFUL_SET_TEMPLATE.formatted(replicas));
        if (data.length > 0) {
            scenario.cluster.await(Pod.class, "db-0", Readiness::isPodReady);
        }
        scenario.backUp(List.of("statefulsets.apps"), data);
    }

    private static String hookYaml(String name, String namespace, String script, String extraFields) {
        return "{name: %s, namespace: %s, podSelector: {matchLabels: {app: db}}, command: [sh, -c, '%s'], timeoutSeconds: 120, %s}"
                .formatted(name, namespace, script, extraFields);
    }

    private static String loggingHook(String name, String namespace) {
        return hookYaml(name, namespace, "echo %s >> /tmp/log".formatted(name), "");
    }

    private static String hooksYaml(String... hooks) {
        return "hooks: {waitTimeoutSeconds: 120, post: %s}\n".formatted(List.of(hooks));
    }

    private List<String> readHookLog(String namespace, String pod) throws IOException {
        List<String> command = List.of("sh", "-c", "touch /tmp/log; cat /tmp/log");
        try (RunningCommand cat =
                RunningCommand.start(client, new PodContainer(namespace, pod, "db"), command, false)) {
            return new String(cat.output().readAllBytes(), UTF_8).lines().toList();
        }
    }

    @Test
    void waitsForEveryReplicaAndResumesWithoutRepeatingACommand() throws IOException {
        backUp(2);
        Restore restore = scenario.newRestore(NAMESPACE_MAPPING_YAML + "conflictPolicy: Recreate\n"
                + hooksYaml(loggingHook("a", "COPY"), loggingHook("b", "COPY")));

        Restore.Status status = scenario.restore(restore);

        assertThat(status.failure()).isNull();
        assertThat(status.progress()).startsWith("restored ").endsWith("; 2 of 2 hooks succeeded");
        assertThat(status.hooks())
                .containsExactly(
                        new RestoreHooks.Status("a", Phase.Succeeded, List.of("db-0", "db-1"), null, null),
                        new RestoreHooks.Status("b", Phase.Succeeded, List.of("db-0", "db-1"), null, null));
        assertThat(readHookLog(scenario.targetNamespace, "db-1")).containsExactly("a", "b");

        restore.setStatus(scenario.reportedStatuses.stream()
                .filter(report -> requireNonNull(report.progress()).endsWith("running hook b in pod db-1"))
                .findFirst()
                .orElseThrow());
        assertThat(scenario.restore(restore)).isEqualTo(status);
        assertThat(readHookLog(scenario.targetNamespace, "db-0")).containsExactly("a", "b");
        assertThat(readHookLog(scenario.targetNamespace, "db-1")).containsExactly("a", "b", "b");
    }

    @Test
    void skipsRemainingHooksAfterRequiredHookFails() throws IOException {
        backUp(1);

        Restore.Status status = scenario.restore(hooksYaml(
                hookYaml("optional", "SOURCE", "echo no cache >&2; exit 3", "onError: Continue"),
                hookYaml("typo", "SOURCE", "true", "container: bd, onError: Continue"),
                loggingHook("first", "SOURCE"),
                hookYaml("slow", "SOURCE", "sleep 600", "").replace("timeoutSeconds: 120", "timeoutSeconds: 1"),
                loggingHook("last", "SOURCE")));

        assertThat(status.hooks())
                .extracting(RestoreHooks.Status::phase)
                .containsExactly(Phase.Failed, Phase.Failed, Phase.Succeeded, Phase.Failed, Phase.Skipped);
        assertThat(requireNonNull(status.hooks()).getFirst().failedPods()).containsExactly("db-0");
        assertThat(status.warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("hook optional", "exit code 3", "no cache"),
                        second -> assertThat(second).contains("hook typo", "db-0 has no container bd"));
        assertThat(requireNonNull(status.failure()).reason()).isEqualTo("HookFailed");
        assertThat(requireNonNull(status.failure()).message()).contains("hook slow", "timeoutSeconds");
        assertThat(readHookLog(scenario.sourceNamespace, "db-0")).containsExactly("first");
    }

    @Test
    void hookWithoutPodsFailsExceptInDryRun() {
        backUp(0);
        String spec = hooksYaml(loggingHook("a", "SOURCE")).replace("waitTimeoutSeconds: 120", "waitTimeoutSeconds: 1");

        Restore.Status planned = scenario.restore(spec + "dryRun: true");
        assertThat(planned.failure()).isNull();
        assertThat(planned.hooks()).extracting(RestoreHooks.Status::phase).containsExactly(Phase.Skipped);

        Restore.Status status = scenario.restore(spec);
        assertThat(status.hooks()).extracting(RestoreHooks.Status::phase).containsExactly(Phase.Failed);
        assertThat(requireNonNull(status.failure()).message())
                .contains("no pod in namespace", "app=db", "waitTimeoutSeconds");
    }

    @Test
    void rejectsHooksOutsideTheTargetNamespacesBeforeChangingAnything() {
        backUp(0);
        String original = NAMESPACE_MAPPING_YAML + hooksYaml(loggingHook("a", "SOURCE"));
        Restore resumed = scenario.newRestore(original + "namespaces: [SOURCE]");
        resumed.setStatus(new Restore.Status("", "run", null, null, null, null, null, null).withHooks("", List.of()));

        for (Restore restore : List.of(scenario.newRestore(original), resumed)) {
            assertThatThrownBy(() -> scenario.restore(restore))
                    .hasMessageContaining("hook a: nothing is restored into namespace " + scenario.sourceNamespace);
        }
        assertThatThrownBy(() -> scenario.restore(
                        NAMESPACE_MAPPING_YAML + hooksYaml(loggingHook("a", "COPY"), loggingHook("a", "COPY"))))
                .hasMessageContaining("two hooks are named a");
        assertThat(client.namespaces().withName(scenario.targetNamespace).get()).isNull();
    }

    @Test
    void reportsBytesAndSkipsHooksWhenDataRestoreFails() throws IOException {
        backUp(
                1,
                dumpSource("orders", List.of("sh", "-c", "cat > /tmp/orders; exit 1")),
                dumpSource("unused", List.of()));

        Restore.Status status =
                scenario.restore("conflictPolicies: {commands: Update}\n" + hooksYaml(loggingHook("a", "SOURCE")));

        assertThat(scenario.reportedStatuses)
                .extracting(Restore.Status::transfer)
                .contains(new Transfer(6, 12L, null, null));
        assertThat(status.transfer()).isEqualTo(new Transfer(6, 6L, null, null));
        assertThat(status.hooks()).extracting(RestoreHooks.Status::phase).containsExactly(Phase.Skipped);
        assertThat(requireNonNull(status.failure()).message())
                .contains("hook a was skipped", "/orders was not restored");
        assertThat(readHookLog(scenario.sourceNamespace, "db-0")).isEmpty();
    }

    private Backup.Source dumpSource(String name, List<String> restore) {
        LabelSelector pods = new LabelSelector(List.of(), Map.of("app", "db"));
        return BackupFixtures.commandSource(TestSpecs.command(
                name, scenario.sourceNamespace, pods, null, null, null, List.of("echo", "12345"), restore));
    }

    @Test
    void aNewProcessDoesNotRepeatADumpThatItsStatusHasMissed() {
        backUp(1, dumpSource("orders", List.of("sh", "-c", "cat >> /tmp/orders")));
        Restore restore = scenario.newRestore("conflictPolicies: {commands: Update}");
        restore.getMetadata().setUid("resumed");
        scenario.restore(restore);
        assertThat(scenario.reportedStatuses)
                .anyMatch(status -> String.valueOf(status.progress()).contains("running its command"));
        scenario.reportedStatuses.clear();

        assertThat(scenario.restore(restore).changes())
                .anyMatch(change -> change.action().equals("Restored"));
        assertThat(scenario.reportedStatuses)
                .noneMatch(status -> String.valueOf(status.progress()).contains("running its command"));
    }
}
