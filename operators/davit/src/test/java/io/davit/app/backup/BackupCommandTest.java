package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.locations.location.DefaultLocation;
import io.davit.storage.compaction.CompactionSchedule;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BackupCommandTest {

    private static final String BACKUP_MANIFEST = """
            apiVersion: davit.io/v1
            kind: Backup
            metadata: {name: nightly, namespace: default}
            spec: {sources: [{resources: [configmaps, secrets, roles.rbac.authorization.k8s.io]}]}
            """;

    private StringWriter output = new StringWriter();

    @AutoClose
    private final FileSystem windowsFileSystem = Jimfs.newFileSystem(Configuration.windows());

    @TempDir
    Path temp;

    @Test
    void backsUpThenListsVerifiesAndRestoresOffline() throws IOException {
        DefaultLocation defaultLocation = new DefaultLocation(temp.resolve("backups"), temp.resolve("backup.key"));
        try (RunningServer runningServer = RunningServer.launch(startupConfig(defaultLocation));
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(Files.readString(runningServer.kubeconfig())))
                        .build()) {
            String kubeconfig = runningServer.kubeconfig().toString();
            client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("backups.davit.io")
                    .waitUntilCondition(kind -> kind != null && kind.getStatus() != null, 30, TimeUnit.SECONDS);
            client.resource(BACKUP_MANIFEST).create();
            client.resource(
                            "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: 'shop:reader', namespace: default}")
                    .create();
            client.resource(configMap("before")).create();

            assertThat(run("now", "nightly", "--kubeconfig", kubeconfig)).isZero();
            assertThat(output.toString())
                    .contains("Using the cluster https://", "Started nightly-", "objects were restored unchanged");
            client.resource(configMap("after")).update();
            assertThat(run("now", "nightly", "--kubeconfig", kubeconfig)).isZero();
            assertThat(run("now", "weekly", "--kubeconfig", kubeconfig)).isEqualTo(1);
            assertThat(output.toString()).contains("Backup \"weekly\" not found in namespace default");
        }
        assertThat(runOffline("list")).isZero();
        assertThat(output.toString().lines())
                .hasSize(3)
                .last()
                .asString()
                .startsWith("default/nightly")
                .endsWith("yes");
        assertThat(runOffline("describe", "nightly")).isZero();
        assertThat(output.toString()).containsPattern("configmaps +1\n");
        assertThat(runOffline("diff", "nightly")).isZero();
        assertThat(output.toString()).contains("~ configmaps/default/greeting: data.text (after, was before)");
        assertThat(runOffline("verify", "nightly")).isZero();
        String newest = newestRunName();
        corruptVerificationFiles();
        assertThat(runOffline("list")).isEqualTo(1);
        assertThat(output.toString()).contains("not verified", "verifications/", "is damaged");
        assertThat(runOffline("verify", "nightly")).isEqualTo(1);
        assertThat(output.toString()).contains("the newest run of default/nightly may be damaged", "verifications/");
        assertThat(runOffline("verify", "nightly", newest)).isZero();
        Path files = temp.resolve("files");
        assertThat(runOffline("restore", "nightly", "--to", files.toString())).isZero();
        assertThat(files.resolve("namespaces/default/configmaps/greeting.yaml"))
                .content()
                .contains("text: \"after\"")
                .doesNotContain("resourceVersion");
        assertThat(runOffline("describe", "weekly")).isEqualTo(1);
        assertThat(output.toString()).contains("no runs of default/weekly found");

        assertThat(runOffline("restore", "nightly", "--to", "C:\\My Export"))
                .as(output::toString)
                .isZero();

        assertThat(windowsFileSystem.getPath(
                        "C:\\My Export\\namespaces\\default\\roles.rbac.authorization.k8s.io\\shop%3Areader.yaml"))
                .content()
                .contains("shop:reader");
    }

    private static io.fabric8.kubernetes.api.model.ConfigMap configMap(String text) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("greeting")
                .endMetadata()
                .addToData("text", text)
                .build();
    }

    private String newestRunName() {
        assertThat(runOffline("list")).isZero();
        return output.toString().lines().skip(1).findFirst().orElseThrow().split(" +")[1];
    }

    private void corruptVerificationFiles() throws IOException {
        try (Stream<Path> files = Files.list(temp.resolve("backups/own/verifications"))) {
            for (Path file : files.toList()) {
                byte[] content = Files.readAllBytes(file);
                content[content.length / 2] ^= 1;
                Files.write(file, content);
            }
        }
    }

    private RunningServer.StartupConfig startupConfig(DefaultLocation defaultLocation) {
        return new RunningServer.StartupConfig(
                null,
                true,
                0,
                temp.resolve("kubeconfig"),
                CompactionSchedule.DEFAULT_KEEP,
                List.of(),
                defaultLocation,
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null);
    }

    /** Without a cluster. */
    private int runOffline(String... args) {
        List<String> arguments = new ArrayList<>(List.of(args));
        arguments.addAll(List.of("--location", temp.resolve("backups/own").toString()));
        arguments.addAll(List.of("--key-file", temp.resolve("backup.key").toString()));
        return run(arguments.toArray(String[]::new));
    }

    private int run(String... args) {
        output = new StringWriter();
        CommandLine davit = Davit.commandLine("backup")
                .registerConverter(
                        Path.class, path -> path.startsWith("C:") ? windowsFileSystem.getPath(path) : Path.of(path));
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        List<String> arguments = new ArrayList<>(List.of("backup"));
        arguments.addAll(List.of(args));
        return davit.execute(arguments.toArray(String[]::new));
    }
}
