package io.davit.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class KubeconfigOptionTest {

    @TempDir
    Path home;

    @Test
    void fallsBackToHomeKubeconfigOnlyWithoutDataDirectory() throws IOException {
        Path data = home.resolve(".davit");
        Map<String, String> environment = Map.of("HOME", home.toString());
        assertThat(parseOptions().resolveFiles(environment, data)).containsExactly(data.resolve("kubeconfig"));

        Path kubectlConfig =
                Files.createFile(Files.createDirectory(home.resolve(".kube")).resolve("config"));
        assertThat(parseOptions().resolveFiles(environment, data)).containsExactly(kubectlConfig);

        Files.createDirectory(data);
        assertThat(parseOptions().resolveFiles(environment, data)).containsExactly(data.resolve("kubeconfig"));
    }

    @Test
    void kubeconfigFlagOverridesEnvironmentVariable() {
        Map<String, String> environment = Map.of("KUBECONFIG", String.join(File.pathSeparator, "", "a", "b"));

        assertThat(parseOptions().resolveFiles(environment, home)).containsExactly(Path.of("a"), Path.of("b"));
        assertThat(parseOptions("--kubeconfig=c").resolveFiles(environment, home))
                .containsExactly(Path.of("c"));
    }

    @Test
    void printsTheClusterBeforeWriting() throws IOException {
        Path file = Files.writeString(home.resolve("config"), """
                clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]
                contexts: [{name: production, context: {cluster: c}}]
                """);
        StringWriter err = new StringWriter();

        parseOptions("--context=production")
                .withDefaultsFrom(parseOptions("--kubeconfig=" + file))
                .loadConfigAndPrintCluster(new PrintWriter(err));

        assertThat(err.toString().lines())
                .containsExactly("Using the cluster https://127.0.0.1:1 (context production)");
    }

    @Test
    void testEnvironmentDoesNotResolveDeveloperKubeconfig() {
        assertThat(parseOptions().resolveFiles(System.getenv(), DefaultPaths.DATA_DIRECTORY))
                .containsExactly(DefaultPaths.DATA_DIRECTORY.resolve("kubeconfig"));
    }

    private static KubeconfigOption parseOptions(String... words) {
        return CommandLine.populateCommand(new KubeconfigOption(), words);
    }
}
