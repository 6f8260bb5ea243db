package io.davit.app.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.RunningServerTest;
import io.davit.app.server.ServerAddresses;
import io.davit.await.Await;
import io.davit.controllers.ControlPlane;
import io.davit.storage.compaction.CompactionSchedule;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubeconfigCommandTest {

    private static final String PODS_PATH_TEMPLATE = "/api/v1/namespaces/%s/pods";

    private Path temp;
    private RunningServer runningServer;
    private String output = "";

    @BeforeAll
    void start(@TempDir Path directory) {
        temp = directory;
        runningServer = RunningServer.launch(new RunningServer.StartupConfig(
                temp.resolve("data"),
                false,
                0,
                null,
                CompactionSchedule.DEFAULT_KEEP,
                ControlPlane.genericControllers(),
                null,
                false,
                ServerAddresses.LOOPBACK,
                UnaryOperator.identity(),
                null));
        assertThat(runningServer.awaitReady()).isEmpty();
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
    void leavesAnExistingBindingOfTheSameNameAlone() {
        try (KubernetesClient client = administrator()) {
            RoleBinding others = client.resource(new RoleBindingBuilder()
                            .withNewMetadata()
                            .withNamespace("default")
                            .withName("release-edit")
                            .endMetadata()
                            .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "edit")
                            .addNewSubject("rbac.authorization.k8s.io", "Group", "oncall", null)
                            .build())
                    .create();

            for (int run = 0; run < 2; run++) {
                assertThat(runKubeconfigCommand("--user", "release", "--role", "edit", "-n", "default"))
                        .as(output)
                        .isZero();
                assertThat(output).contains("by RoleBinding \"release-edit-2\"");
            }

            assertThat(client.resource(others).get()).isEqualTo(others);
            assertThat(client.rbac()
                            .roleBindings()
                            .inNamespace("default")
                            .withName("release-edit-2")
                            .require()
                            .getSubjects())
                    .extracting(Subject::getName)
                    .containsExactly("release");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2024", "no", "null", "1e3"})
    void quotesANamespaceThatYamlWouldNotReadAsAString(String namespace) {
        assertThat(runKubeconfigCommand("--user", namespace, "-n", namespace))
                .as(output)
                .isZero();

        assertThat(outputFile()).content().contains("namespace: \"" + namespace + "\"");
        assertThat(ClientConfig.read(outputFile()).namespace()).isEqualTo(namespace);
    }

    @Test
    void keepsTheFileOfAnotherUserWhoseNameHasNoLatinLetters() {
        assertThat(runKubeconfigCommand("--user", "张三")).as(output).isZero();
        String data = temp.resolve("data").toString();

        assertThat(runDavit(
                        "kubeconfig",
                        "--data",
                        data,
                        "--user",
                        "李四",
                        "--out",
                        outputFile().toString()))
                .isOne();
        assertThat(runDavit(
                        "kubeconfig",
                        "--data",
                        data,
                        "--user",
                        "张三",
                        "--out",
                        outputFile().toString()))
                .as(output)
                .isZero();
    }

    @Test
    void keepsTheProxyWithoutItsPassword() throws IOException {
        Path proxied = Files.writeString(
                temp.resolve("proxied"),
                Files.readString(temp.resolve("data/kubeconfig"))
                        .replace("    server:", "    proxy-url: http://me:secret@127.0.0.1:3128\n    server:"));

        assertThat(runKubeconfigCommand("--user", "remote", "--kubeconfig", proxied.toString()))
                .as(output)
                .isZero();

        assertThat(ClientConfig.read(outputFile()).proxyUrl()).hasToString("http://127.0.0.1:3128");
        assertThat(output).contains("omits your own").doesNotContain("secret");
    }

    private KubernetesClient administrator() {
        return new KubernetesClientBuilder()
                .withConfig(ClientConfig.read(temp.resolve("data/kubeconfig")).toFabric8Config())
                .build();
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
    void hasTheServerSignACertificateWithoutADataDirectory() {
        assertThat(runRemotely(
                        "--user", "joe", "--group", "ops", "--role", "view", "-n", "default", "--duration", "2h"))
                .as(output)
                .isZero();

        ClientConfig joe = ClientConfig.read(outputFile());
        X509Certificate certificate = Objects.requireNonNull(joe.credential()).certificate();
        assertThat(certificate.getNotAfter().toInstant())
                .isCloseTo(Instant.now().plus(2, ChronoUnit.HOURS), within(10, ChronoUnit.MINUTES));
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=joe,O=ops");
        assertThat(output).doesNotContain("PRIVATE KEY", "client-key-data");
        try (RawApiClient api = new RawApiClient(joe)) {
            Await.atMost(Duration.ofSeconds(30))
                    .until(() ->
                            api.get(PODS_PATH_TEMPLATE.formatted("default")).isOk());
            assertThat(api.get(PODS_PATH_TEMPLATE.formatted("kube-system")).message())
                    .startsWith("pods is forbidden: User \"joe\"");
        }
    }

    @Test
    void issuesATokenThatEndsWithItsServiceAccount() {
        assertThat(runRemotely("--user", "ci", "--role", "cluster-admin", "-n", "default"))
                .as(output)
                .isZero();
        ClientConfig namesake = ClientConfig.read(outputFile());
        assertThat(runRemotely("--service-account", "ci", "--role", "cluster-admin", "-n", "default"))
                .as(output)
                .isZero();

        ClientConfig robot = ClientConfig.read(outputFile());
        assertThat(robot.token()).isNotEmpty();
        assertThat(output).doesNotContain(robot.token());
        try (RawApiClient api = new RawApiClient(robot);
                KubernetesClient asUser = new KubernetesClientBuilder()
                        .withConfig(namesake.toFabric8Config())
                        .build()) {
            assertThat(api.get(PODS_PATH_TEMPLATE.formatted("default")).code()).isEqualTo(200);
            assertThat(api.get(PODS_PATH_TEMPLATE.formatted("kube-system")).message())
                    .startsWith("pods is forbidden: User \"system:serviceaccount:default:ci\"");

            asUser.serviceAccounts().withName("ci").delete();

            Await.atMost(Duration.ofSeconds(30))
                    .until(() ->
                            api.get(PODS_PATH_TEMPLATE.formatted("default")).code() == 401);
        }
    }

    @Test
    void reportsWhatTheServerRejects() {
        assertThat(runRemotely("--user", "root", "--group", "system:masters")).isEqualTo(1);
        assertThat(output).contains("cannot request a certificate", "system:masters group is not allowed");
        assertThat(runRemotely("--service-account", "ci", "-n", "missing")).isEqualTo(1);
        assertThat(output).contains("namespaces \"missing\" not found");
        assertThat(outputFile()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --role view                             | either --user or --service-account
            --user a --service-account b -n default | either --user or --service-account
            --service-account ci                    | needs --namespace
            --service-account a/b -n default        | must be the name of an object
            --service-account ci -n red --group ops | does not apply to a service account
            --user a --duration 1m                  | must be between 10m and
            """)
    void rejectsInvalidOptions(String options, String message) {
        assertThat(runRemotely(options.split(" "))).isEqualTo(2);
        assertThat(output).contains(message);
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
        return runWith("--data", temp.resolve("data"), options);
    }

    private int runRemotely(String... options) {
        return runWith("--kubeconfig", temp.resolve("data/kubeconfig"), options);
    }

    private int runWith(String source, Path path, String... options) {
        List<String> line = new ArrayList<>(List.of("kubeconfig", source, path.toString()));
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
