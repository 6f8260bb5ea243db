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
    void fallsBackToKubectlsFileOnlyWithoutADataDirectory() throws IOException {
        Path data = home.resolve(".davit");
        Map<String, String> environment = Map.of("HOME", home.toString());
        assertThat(options().resolveFiles(environment, data)).containsExactly(data.resolve("kubeconfig"));

        Path ofKubectl =
                Files.createFile(Files.createDirectory(home.resolve(".kube")).resolve("config"));
        assertThat(options().resolveFiles(environment, data)).containsExactly(ofKubectl);

        Files.createDirectory(data);
        assertThat(options().resolveFiles(environment, data)).containsExactly(data.resolve("kubeconfig"));
    }

    @Test
    void theOptionOverridesTheVariable() {
        Map<String, String> environment = Map.of("KUBECONFIG", String.join(File.pathSeparator, "", "a", "b"));

        assertThat(options().resolveFiles(environment, home)).containsExactly(Path.of("a"), Path.of("b"));
        assertThat(options("--kubeconfig=c").resolveFiles(environment, home)).containsExactly(Path.of("c"));
    }

    @Test
    void printsTheClusterBeforeWriting() throws IOException {
        Path file = Files.writeString(home.resolve("config"), """
                clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]
                contexts: [{name: production, context: {cluster: c}}]
                """);
        StringWriter err = new StringWriter();

        options("--context=production")
                .withDefaultsFrom(options("--kubeconfig=" + file))
                .clientConfigForWrite(new PrintWriter(err));

        assertThat(err.toString().lines())
                .containsExactly("Using the cluster https://127.0.0.1:1 (context production)");
    }

    @Test
    void testsCannotReachTheDevelopersCluster() {
        assertThat(options().resolveFiles(System.getenv(), DefaultPaths.DATA_DIRECTORY))
                .containsExactly(DefaultPaths.DATA_DIRECTORY.resolve("kubeconfig"));
    }

    private static KubeconfigOption options(String... words) {
        return CommandLine.populateCommand(new KubeconfigOption(), words);
    }
}
