package io.davit.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.storage.Outcome;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SnapshotCommandTest {

    private static final String KEY = "/registry/configmaps/default/kept";
    private static final byte[] VALUE =
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"kept\"}}"
                    .getBytes(StandardCharsets.UTF_8);

    private final StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @Test
    void savesFromARunningServerAndRestores() throws IOException {
        Path data = temp.resolve("data");
        Path snapshot = temp.resolve("snapshot");
        seedStore(data);
        try (RunningServer runningServer = RunningServer.launch(startupConfig(data, false))) {
            String kubeconfig = runningServer.kubeconfig().toString();
            assertThat(run("snapshot", "save", snapshot.toString(), "--kubeconfig", kubeconfig))
                    .as(output.toString())
                    .isZero();
            assertThat(output.toString()).startsWith("Saved revision ").contains(" into " + snapshot);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(snapshot)))
                    .isEqualTo("rwx------");
            assertThat(run("snapshot", "save", snapshot.toString(), "--kubeconfig", kubeconfig))
                    .isEqualTo(1);
            assertThat(run("snapshot", "restore", snapshot.toString(), "--data", data.toString()))
                    .isEqualTo(1);
            assertThat(output.toString())
                    .contains("already exists: specify a new directory", "is in use by another Davit");
        }
        Path fresh = temp.resolve("fresh");
        assertThat(run(
                        "snapshot",
                        "restore",
                        snapshot.toString(),
                        "--data",
                        fresh.toString(),
                        "--bump-revision",
                        "9000000000000000"))
                .as(output.toString())
                .isZero();
        try (EmbeddedStore store = EmbeddedStore.open(fresh.resolve("store"))) {
            assertThat(store.revision()).isBetween(9_000_000_000_000_000L, 9_000_000_000_100_000L);
            assertThat(store.get(KEY)).isPresent();
        }
    }

    @Test
    void rejectsSaveFromInMemoryServer() {
        Path snapshot = temp.resolve("snapshot");
        try (RunningServer runningServer = RunningServer.launch(startupConfig(temp.resolve("data"), true))) {
            assertThat(run(
                            "snapshot",
                            "save",
                            snapshot.toString(),
                            "--kubeconfig",
                            runningServer.kubeconfig().toString()))
                    .isEqualTo(1);
        }
        assertThat(output.toString()).contains("keeps its objects in memory only");
        assertThat(snapshot).doesNotExist();
    }

    private static RunningServer.StartupConfig startupConfig(Path data, boolean inMemory) {
        return new RunningServer.StartupConfig(
                data,
                inMemory,
                0,
                null,
                CompactionSchedule.DEFAULT_KEEP,
                List.of(),
                null,
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null);
    }

    private static void seedStore(Path data) {
        try (EmbeddedStore store = EmbeddedStore.open(data.resolve("store"))) {
            assertThat(store.compareAndSet(KEY, 0, VALUE)).isInstanceOf(Outcome.Committed.class);
        }
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine(arguments);
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        return davit.execute(arguments);
    }
}
