package io.davit.app.envtest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.Davit;
import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ExitCode;

class EnvtestCommandTest {

    @TempDir
    Path temp;

    private final StringWriter output = new StringWriter();

    private int install(Path directory) {
        return Davit.commandLine("envtest")
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute("envtest", directory.toString(), "--no-daemon");
    }

    @Test
    @Tag("e2e")
    void reusesRunningDaemonUntilReinstalledWithoutOne() throws Exception {
        ProcessHandle daemon = installWithDaemon();
        try {
            assertThat(installWithDaemon()).isEqualTo(daemon);
            assertWorksWithFabric8(temp);

            assertThat(install(temp)).isEqualTo(ExitCode.OK);
            assertThat(daemon.onExit()).succeedsWithin(Duration.ofSeconds(30));
        } finally {
            daemon.destroy();
        }
    }

    private ProcessHandle installWithDaemon() {
        StringWriter err = new StringWriter();
        assertThat(Davit.commandLine("envtest")
                        .setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(err))
                        .execute("envtest", temp.toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(err.toString()).contains("runs the test servers");
        return ProcessHandle.of(Long.parseLong(err.toString().replaceAll("(?s).*process (\\d+).*", "$1")))
                .orElseThrow();
    }

    @Test
    void warmServerExitsWhenIdle() throws Exception {
        try (WarmServer server = EnvtestCommand.createWarmServer(temp)) {
            server.serve(Duration.ofMillis(100));
        }
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    @Tag("e2e")
    void binariesWorkWithStaleServerAddressFile() throws IOException {
        Path directory = temp.resolve("it's here");
        assertThat(install(directory)).isEqualTo(ExitCode.OK);
        try (WarmServer _ = EnvtestCommand.createWarmServer(directory)) {
            Files.copy(directory.resolve(".server"), temp.resolve("left"));
        }
        Files.move(temp.resolve("left"), directory.resolve(".server"));

        assertWorksWithFabric8(directory);
    }

    @Test
    @Tag("e2e")
    void warmServerStartsEmptyApiServerPerTestAndReportsErrors() throws Exception {
        assertThat(install(temp)).isEqualTo(ExitCode.OK);
        try (WarmServer server = EnvtestCommand.createWarmServer(temp)) {
            var _ = Executors.newVirtualThreadPerTaskExecutor().submit(() -> {
                server.serve(Duration.ofMinutes(5));
                return null;
            });
            assertWorksWithFabric8(temp);
            assertWorksWithFabric8(temp);

            Process wrong = new ProcessBuilder(temp.resolve("kube-apiserver").toString(), "--cert-dir=none", "--v=4")
                    .directory(temp.toFile())
                    .start();
            assertThat(wrong.getErrorStream())
                    .asString(UTF_8)
                    .contains(
                            "ignoring unsupported flag --v",
                            temp.toRealPath().resolve("none/apiserver.crt").toString());
            assertThat(wrong.waitFor()).isEqualTo(1);
        }
    }

    private static void assertWorksWithFabric8(Path directory) {
        KubeAPIServer server = new KubeAPIServer(KubeAPIServerConfigBuilder.anAPIServerConfig()
                .withTestDir(directory.toString())
                .withOfflineMode(true)
                .withUpdateKubeConfig(false)
                .withWaitForEtcdHealthCheckOnStartup(true)
                .withStartupTimeout(120_000)
                .build());
        server.start();
        Config config = Config.fromKubeconfig(server.getKubeConfigYaml());
        Config asStranger =
                new ConfigBuilder(config).withImpersonateUsername("stranger").build();
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(config).build();
                KubernetesClient stranger =
                        new KubernetesClientBuilder().withConfig(asStranger).build()) {
            client.pods()
                    .inNamespace("default")
                    .resource(new PodBuilder()
                            .withNewMetadata()
                            .withName("web")
                            .endMetadata()
                            .withNewSpec()
                            .addNewContainer()
                            .withName("web")
                            .withImage("nginx")
                            .endContainer()
                            .endSpec()
                            .build())
                    .create();

            assertThat(client.pods().inNamespace("default").list().getItems())
                    .singleElement()
                    .satisfies(pod -> assertThat(pod.getStatus().getPhase()).isEqualTo("Pending"));
            assertThatThrownBy(() -> stranger.pods().inNamespace("default").list())
                    .hasMessageContaining("forbidden");
        } finally {
            server.stop();
        }
    }

    @Test
    @EnabledIfSystemProperty(
            named = "davit.go",
            matches = "true",
            disabledReason = "-Ddavit.go runs it: the first build of its Go modules takes minutes")
    void controllerRuntimeRunsTheBinaries() throws Exception {
        assertThat(install(temp)).isEqualTo(ExitCode.OK);
        Path log = temp.resolve("go.log");
        ProcessBuilder go = new ProcessBuilder("go", "test", "-count=1", "-vet=off", "-v", ".")
                .directory(Path.of("src/test/go/envtest").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        go.environment().put("KUBEBUILDER_ASSETS", temp.toString());
        go.environment().put("KUBEBUILDER_CONTROLPLANE_START_TIMEOUT", "2m");
        Process test = go.start();

        assertThat(test.waitFor(15, TimeUnit.MINUTES)).isTrue();
        assertThat(log).content().contains("--- PASS").doesNotContain("FAIL");
    }

    @Test
    void overwritesOnlyGeneratedBinaries() throws IOException {
        assertThat(install(temp)).isEqualTo(ExitCode.OK);
        assertThat(install(temp)).isEqualTo(ExitCode.OK);
        Files.writeString(temp.resolve("etcd"), "the real one");

        assertThat(install(temp)).isEqualTo(ExitCode.SOFTWARE);

        assertThat(output.toString()).contains("etcd already exists and was not written by Davit");
        assertThat(temp.resolve("etcd")).hasContent("the real one");
    }
}
