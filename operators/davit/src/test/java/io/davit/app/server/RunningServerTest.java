package io.davit.app.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.discovery.Health;
import io.davit.apiserver.files.UnusableFileException;
import io.davit.app.cli.CommandException;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.davit.storage.compaction.CompactionSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class RunningServerTest {

    @TempDir
    Path temp;

    @Test
    void writesAKubeconfigForItsAddress() {
        try (RunningServer runningServer = RunningServer.launch(onDiskConfig())) {
            assertThat(runningServer.kubeconfig()).isEqualTo(temp.resolve("data/kubeconfig"));
            assertThat(runningServer.kubeconfig()).content().contains("server: " + runningServer.address() + "\n");
        }
    }

    @Test
    void rejectsSecondServerOnSameDataDirectory() {
        try (RunningServer first = RunningServer.launch(onDiskConfig())) {
            assertThat(first.address().getPort()).isPositive();
            assertThatThrownBy(() -> RunningServer.launch(onDiskConfig()))
                    .isInstanceOf(UnusableFileException.class)
                    .hasMessageContaining("is in use by another Davit");
        }
        RunningServer.launch(onDiskConfig()).close();
    }

    @Test
    void reportsAPortInUseAndReleasesTheDataDirectory() {
        try (RunningServer first = RunningServer.launch(inMemoryConfig(0, "first"))) {
            int port = first.address().getPort();
            RunningServer.StartupConfig second = startupConfig(temp.resolve("data"), port, null);

            assertThatThrownBy(() -> RunningServer.launch(second))
                    .isInstanceOf(CommandException.class)
                    .hasMessage(
                            "port " + port
                                    + " is in use: stop the process that is listening on it, or choose another port with --port");
        }
        RunningServer.launch(onDiskConfig()).close();
    }

    @Test
    void inMemoryServersWriteOnlyTheirKubeconfigs() throws IOException {
        try (RunningServer first = RunningServer.launch(inMemoryConfig(0, "first"));
                RunningServer second = RunningServer.launch(inMemoryConfig(0, "second"))) {
            assertThat(first.address()).isNotEqualTo(second.address());
        }
        try (var files = Files.list(temp)) {
            assertThat(files).containsExactlyInAnyOrder(temp.resolve("first"), temp.resolve("second"));
        }
    }

    @Test
    void failsStartupInsteadOfOverwritingForeignKubeconfig() throws IOException {
        Path foreignKubeconfig =
                Files.writeString(temp.resolve("config"), "kind: Config\ncontexts:\n- name: production\n");

        assertThatThrownBy(() -> RunningServer.launch(inMemoryConfig(0, "config")))
                .hasMessageContaining(foreignKubeconfig + " has entries that Davit did not write");
    }

    @Test
    void isNotReadyUntilTheStartupChecksOfControllersPass() {
        AtomicBoolean created = new AtomicBoolean();
        Controller slow = new Controller() {
            @Override
            public String name() {
                return "slow";
            }

            @Override
            public Reconciler start(Cluster cluster) {
                ControlPlaneCluster.of(cluster)
                        .addStartupCheck(() -> created.get() ? Optional.empty() : Optional.of("an object"));
                return key -> Result.done();
            }
        };
        RunningServer.StartupConfig config = new RunningServer.StartupConfig(
                null,
                true,
                0,
                temp.resolve("kubeconfig"),
                CompactionSchedule.DEFAULT_KEEP,
                List.of(slow),
                null,
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null);
        try (RunningServer runningServer = RunningServer.launch(config)) {
            assertThat(runningServer.server().health().results())
                    .filteredOn(result -> !result.healthy())
                    .containsExactly(new Health.Result("poststarthook/start-controllers", "readyz", false));

            created.set(true);

            assertThat(runningServer.awaitReady()).isEmpty();
            assertThat(runningServer.server().health().results()).allMatch(Health.Result::healthy);
        }
    }

    private RunningServer.StartupConfig onDiskConfig() {
        return startupConfig(temp.resolve("data"), 0, null);
    }

    private RunningServer.StartupConfig inMemoryConfig(int port, String kubeconfig) {
        return startupConfig(null, port, temp.resolve(kubeconfig));
    }

    public static RunningServer.StartupConfig startupConfig(@Nullable Path data, int port, @Nullable Path kubeconfig) {
        return new RunningServer.StartupConfig(
                data,
                data == null,
                port,
                kubeconfig,
                CompactionSchedule.DEFAULT_KEEP,
                List.of(),
                null,
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null);
    }
}
