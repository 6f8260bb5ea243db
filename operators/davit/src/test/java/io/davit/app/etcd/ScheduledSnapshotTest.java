package io.davit.app.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.locations.location.DefaultLocation;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.embedded.EmbeddedStore;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A schedule without etcd keeps copies of the server's own store. */
@Tag("e2e")
class ScheduledSnapshotTest {

    private static final String SCHEDULE_MANIFEST = """
            apiVersion: davit.io/v1
            kind: EtcdSnapshotSchedule
            metadata: {name: store, namespace: default}
            spec: {schedule: '0 3 * * *', retention: 2}
            """;

    private final StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @Test
    void takesTheFirstSnapshotImmediatelyAndRestoresIt() throws IOException {
        try (RunningServer runningServer = RunningServer.launch(startupConfig());
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(Files.readString(runningServer.kubeconfig())))
                        .build()) {
            client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("etcdsnapshotschedules.davit.io")
                    .waitUntilCondition(kind -> kind != null && kind.getStatus() != null, 30, TimeUnit.SECONDS);
            client.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace("default")
                            .withName("kept")
                            .endMetadata()
                            .build())
                    .create();
            client.resource(SCHEDULE_MANIFEST).create();
            GenericKubernetesResource schedule = client.genericKubernetesResources(
                            "davit.io/v1", "EtcdSnapshotSchedule")
                    .inNamespace("default")
                    .withName("store")
                    .waitUntilCondition(
                            each -> each != null && each.get("status", "lastVerifiedTime") != null,
                            60,
                            TimeUnit.SECONDS);
            assertThat(schedule).isNotNull();
        }
        long start = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        Path fresh = temp.resolve("fresh");
        assertThat(run("etcd", "restore", "--data-dir", fresh.toString(), "--to-revision", "1"))
                .as(output.toString())
                .isNotZero();
        assertThat(run("etcd", "restore", "--data-dir", fresh.toString()))
                .as(output.toString())
                .isZero();
        assertThat(output.toString()).contains(" from default/store store-", "This is the state at 2");
        assertThat(run("etcd", "restore", "--data-dir", fresh.toString(), "--bump-revision", "3000000000"))
                .as(output.toString())
                .isZero();
        try (EmbeddedStore store = EmbeddedStore.open(fresh.resolve("store"))) {
            assertThat(store.revision()).isGreaterThan(start + 3_000_000_000L);
            assertThat(store.get("/registry/configmaps/default/kept")).isPresent();
        }
    }

    private RunningServer.StartupConfig startupConfig() {
        return new RunningServer.StartupConfig(
                temp.resolve("data"),
                false,
                0,
                null,
                CompactionSchedule.DEFAULT_KEEP,
                List.of(),
                new DefaultLocation(temp.resolve("backups"), temp.resolve("backup.key")),
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null);
    }

    private int run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--location", temp.resolve("backups/own").toString()));
        all.addAll(List.of("--key-file", temp.resolve("backup.key").toString()));
        CommandLine davit = Davit.commandLine();
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        return davit.execute(all.toArray(String[]::new));
    }
}
