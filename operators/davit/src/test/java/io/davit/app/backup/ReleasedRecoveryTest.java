package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.app.up.flags.ControllerNames;
import io.davit.await.Await;
import io.davit.kubelet.KubeletController;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.RunningCommand;
import io.davit.repository.RepositoryFixture;
import io.davit.scheduler.autoscaler.ScaleDownDelays;
import io.davit.storage.Store;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.embedded.EmbeddedStore;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code davit backup recover} continues where that of an earlier release was interrupted. */
@Tag("slow")
class ReleasedRecoveryTest {

    private static final Path FIXTURE = Path.of("src/test/resources/releases/b3a1efd1");

    @TempDir
    Path temp;

    @Test
    void finishesAnApprovedOverwriteAndRestartsItsWorkload() throws IOException {
        try (Cluster cluster = new Cluster("b3a1efd1/overwriting")) {
            // That release requires the user to delete the data mover of a command that was killed.
            cluster.client.pods().inNamespace("files").withGracePeriod(0).delete();

            cluster.recover("--namespace=files");

            assertThat(cluster.exec("files", "web", "cat /data/note")).isEqualTo("backed up");
        }
    }

    @Test
    void restoresOnlyTheRemainingDump() throws IOException {
        try (Cluster cluster = new Cluster("b3a1efd1/dumps")) {
            cluster.exec("shop", "orders", "echo written after the recovery > /data/rows");

            cluster.recover("--namespace=shop", "--overwrite");

            assertThat(cluster.exec("shop", "orders", "cat /data/rows")).isEqualTo("written after the recovery");
            assertThat(cluster.exec("shop", "users", "cat /data/rows")).isEqualTo("backed up users");
        }
    }

    @Test
    void continuesAStoredPlanWithItsApprovalAndItsMapping() throws IOException {
        try (Cluster cluster = new Cluster("c958256b/plan")) {
            cluster.recover();

            assertThat(cluster.exec("files", "web", "cat /data/note")).isEqualTo("backed up");
            assertThat(cluster.exec("shop", "users", "cat /data/rows")).isEqualTo("backed up users");
            assertThat(cluster.client.pods().inNamespace("shop").list().getItems())
                    .allMatch(pod ->
                            pod.getSpec().getContainers().getFirst().getImage().startsWith("mirror.example.com/"));
        }
    }

    @Test
    void restoresAwaitedDumpsIntoRunningDatabasesOnlyWithANewApproval() throws IOException {
        try (Cluster cluster = new Cluster("aad822a5/awaited-dumps")) {
            SimulatedCluster.Output repeated = cluster.tryToRecover("--namespace=shop");

            assertThat(repeated.exitCode()).as(repeated.text()).isOne();
            assertThat(repeated.text()).contains("Earlier attempts used run default/nightly/last");
            assertThat(cluster.dumpStates("shop")).containsExactly("Awaited", "Awaited");

            cluster.recover("--namespace=shop", "--overwrite");

            assertThat(cluster.dumpStates("shop")).containsExactly("Done", "Done");
            assertThat(cluster.exec("shop", "orders", "cat /data/rows")).isEqualTo("backed up orders");
            assertThat(cluster.exec("shop", "users", "cat /data/rows")).isEqualTo("backed up users");
        }
    }

    private final class Cluster implements AutoCloseable {
        private final Path location = RepositoryFixture.extract(FIXTURE, temp.resolve("fixture"));
        private final RunningServer server;
        private final KubernetesClient client;

        Cluster(String state) throws IOException {
            ObjectMapper json = new ObjectMapper();
            try (Store store = EmbeddedStore.open(temp.resolve("store"));
                    InputStream objects =
                            new GZIPInputStream(Files.newInputStream(FIXTURE.resolveSibling(state + ".json.gz")))) {
                for (var object : json.readTree(objects).properties()) {
                    store.compareAndSet(object.getKey(), 0, json.writeValueAsBytes(object.getValue()));
                }
            }
            server = RunningServer.launch(new RunningServer.StartupConfig(
                    temp,
                    false,
                    0,
                    null,
                    CompactionSchedule.DEFAULT_KEEP,
                    ControllerNames.withSimulatedNodes(
                            ControllerNames.availableControllers(),
                            KubeletController.defaultNodes(1),
                            ScaleDownDelays.DEFAULT),
                    null,
                    false,
                    ServerAddresses.LOOPBACK,
                    UnaryOperator.identity(),
                    null));
            assertThat(server.awaitReady()).isEmpty();
            client = new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(Files.readString(server.kubeconfig())))
                    .build();
        }

        void recover(String... flags) {
            SimulatedCluster.Output output = tryToRecover(flags);
            assertThat(output.exitCode()).as(output.text()).isZero();
        }

        SimulatedCluster.Output tryToRecover(String... flags) {
            List<String> arguments = new ArrayList<>(List.of(
                    "backup",
                    "recover",
                    "--yes",
                    "--location=" + location,
                    "--key-file=" + FIXTURE.resolve("backup.key"),
                    "--kubeconfig=" + server.kubeconfig()));
            arguments.addAll(List.of(flags));
            StringWriter output = new StringWriter();
            PrintWriter writer = new PrintWriter(output, true);
            int exitCode =
                    Davit.commandLine("backup").setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
            return new SimulatedCluster.Output(exitCode, output.toString());
        }

        List<String> dumpStates(String namespace) {
            return client.leases().inNamespace(namespace).list().getItems().stream()
                    .map(lease -> lease.getMetadata().getLabels().get("davit.io/dump-state"))
                    .toList();
        }

        /** Waits until a pod of the Deployment accepts the command. */
        String exec(String namespace, String deployment, String script) {
            return Await.atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> execOnce(namespace, deployment, script), Objects::nonNull);
        }

        private String execOnce(String namespace, String deployment, String script) throws IOException {
            Pod pod = client.pods().inNamespace(namespace).withLabel("app", deployment).list().getItems().stream()
                    .filter(each -> Readiness.isPodReady(each) && !each.isMarkedForDeletion())
                    .findFirst()
                    .orElseThrow();
            PodContainer container =
                    new PodContainer(namespace, pod.getMetadata().getName(), "app");
            try (RunningCommand command = RunningCommand.start(client, container, List.of("sh", "-c", script), false)) {
                return new String(command.output().readAllBytes(), UTF_8).strip();
            }
        }

        @Override
        public void close() {
            client.close();
            server.close();
        }
    }
}
