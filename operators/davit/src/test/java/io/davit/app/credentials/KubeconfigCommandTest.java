package io.davit.app.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.RunningServerTest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubeconfigCommandTest {

    private static final String PODS_PATH_TEMPLATE = "/api/v1/namespaces/%s/pods";

    private Path temp;
    private RunningServer runningServer;
    private String output = "";

    @BeforeAll
    void start(@TempDir Path directory) {
        temp = directory;
        runningServer = RunningServer.launch(RunningServerTest.startupConfig(temp.resolve("data"), 0, null));
    }

    @AfterAll
    void stop() {
        runningServer.close();
    }

    @Test
    void issuesAKubeconfigLimitedToTheRole() {
        assertThat(runKubeconfigCommand("--user", "jane", "--role", "cluster-admin", "--namespace", "default"))
                .as(output)
                .isZero();

        assertThat(output).contains("jane is bound to ClusterRole \"cluster-admin\" in namespace \"default\"");
        assertThat(output).contains("export KUBECONFIG=" + outputFile());
        try (RawApiClient asJane = new RawApiClient(ClientConfig.read(outputFile()))) {
            assertThat(asJane.get(PODS_PATH_TEMPLATE.formatted("default")).code())
                    .isEqualTo(200);
            assertThat(asJane.get(PODS_PATH_TEMPLATE.formatted("kube-system")).message())
                    .startsWith("pods is forbidden: User \"jane\"");
        }
        assertThat(runKubeconfigCommand("--user", "jane", "--role", "cluster-admin", "--namespace", "default"))
                .as("again: " + output)
                .isZero();
    }

    @Test
    void grantsGroupPermissionsWithoutRoleFlag() {
        assertThat(runKubeconfigCommand("--user", "root", "--group", "system:masters", "--group", "ops"))
                .as(output)
                .isZero();

        try (RawApiClient asRoot = new RawApiClient(ClientConfig.read(outputFile()))) {
            assertThat(asRoot.get(PODS_PATH_TEMPLATE.formatted("kube-system")).code())
                    .isEqualTo(200);
        }
    }

    @Test
    void writesNothingForAMissingRole() {
        assertThat(runKubeconfigCommand("--user", "eve", "--role", "edti")).isEqualTo(1);
        assertThat(output).contains("ClusterRole \"edti\" not found on " + runningServer.address());
        assertThat(runKubeconfigCommand("--user", "eve", "--role", "edti", "-n", "default"))
                .isEqualTo(1);
        assertThat(output)
                .contains("neither a ClusterRole \"edti\" nor a Role with that name in namespace \"default\"");
        assertThat(outputFile()).doesNotExist();
    }

    @Test
    void reportsMissingInputs() throws IOException {
        Path nothing = temp.resolve("nothing");
        assertThat(runDavit("kubeconfig", "--user", "eve", "--data", nothing.toString()))
                .isEqualTo(1);
        assertThat(output)
                .contains("there are no certificates in " + nothing.resolve("pki") + ": ./davit up generates them");

        Path other = temp.resolve("other");
        RunningServer.launch(RunningServerTest.startupConfig(other, 0, null)).close();
        Path otherKubeconfig = other.resolve("kubeconfig");
        assertThat(runKubeconfigCommand("--user", "eve", "--kubeconfig", otherKubeconfig.toString()))
                .isEqualTo(1);
        assertThat(output).contains("belongs to a different server than");
        assertThat(runDavit("kubeconfig", "--user", "eve", "--role", "edit", "--data", other.toString()))
                .isEqualTo(1);
        assertThat(output).contains("cannot reach https://127.0.0.1:").contains("is it running?");
        assertThat(Files.exists(outputFile())).isFalse();
    }

    @Test
    void certificatesAreShownAndRenewed() {
        String data = temp.resolve("data").toString();
        assertThat(runDavit("certs", "list", "--data", data)).as(output).isZero();
        assertThat(output.lines().map(line -> line.split(" ")[0]))
                .containsExactly("NAME", "ca", "apiserver", "admin", "front-proxy-ca");
        assertThat(output).contains("kubernetes-admin", "364 days");

        assertThat(runDavit("certs", "renew", "admin", "--data", data))
                .as(output)
                .isZero();
        assertThat(output).contains("kubernetes-admin").doesNotContain("kube-apiserver");
    }

    private Path outputFile() {
        return temp.resolve("written");
    }

    private int runKubeconfigCommand(String... options) {
        List<String> line = new ArrayList<>(
                List.of("kubeconfig", "--data", temp.resolve("data").toString()));
        line.addAll(List.of("--out", outputFile().toString()));
        line.addAll(List.of(options));
        try {
            Files.deleteIfExists(outputFile());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return runDavit(line.toArray(String[]::new));
    }

    private int runDavit(String... line) {
        StringWriter out = new StringWriter();
        var davit = Davit.commandLine(line);
        davit.setOut(new PrintWriter(out));
        davit.setErr(new PrintWriter(out));
        int code = davit.execute(line);
        output = out.toString();
        return code;
    }
}
