package io.davit.development;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.boot.TargetSource;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.devtools.restart.classloader.RestartClassLoader;
import org.springframework.boot.loader.launch.LaunchedClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class DevelopmentAutoConfigurationTest {

    /** As on a machine without any cluster. */
    private static final String[] NO_CLUSTER_PROPERTIES = {
        "kubeconfig=", "kubernetes.service.host=", "user.home=/nowhere"
    };

    @TempDir
    Path tempDir;

    private Path kubeconfig;
    private ApplicationContextRunner contextRunner;

    @BeforeEach
    void configure() {
        kubeconfig = tempDir.resolve("davit/kubeconfig");
        contextRunner = new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(DevelopmentAutoConfiguration.class, OperatorAutoConfiguration.class))
                .withPropertyValues("davit.development.directory=" + kubeconfig.getParent())
                .withPropertyValues(NO_CLUSTER_PROPERTIES);
    }

    @Test
    void startsServerAndWritesKubeconfigWithOwnerOnlyPermissions() {
        contextRunner.run(context -> {
            assertThat(context.getBean(KubernetesClient.class)
                            .namespaces()
                            .list()
                            .getItems())
                    .isNotEmpty();
            assertThat(Files.readString(kubeconfig))
                    .contains("server: "
                            + context.getBean(Config.class).getMasterUrl().replaceAll("/$", ""));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kubeconfig)))
                    .isEqualTo("rw-------");
        });
    }

    @Test
    void replacesEachTargetWithAnotherEmbeddedCluster() {
        contextRunner
                .withPropertyValues(
                        "davit.operator.installation=production",
                        "davit.operator.targets.eu.kubeconfig=" + tempDir.resolve("missing"),
                        "davit.operator.targets.eu.namespace-prefix=shop-")
                .run(context -> {
                    Target eu = context.getBean(TargetSource.class)
                            .targets(config -> new KubernetesClientBuilder()
                                    .withConfig(config)
                                    .build())
                            .getFirst();
                    try (KubernetesClient target = eu.clients().get()) {
                        assertThat(target.namespaces().withName("shop-default").get())
                                .isNotNull();
                    }
                    assertThat(context.getBean(KubernetesClient.class)
                                    .namespaces()
                                    .withName("shop-default")
                                    .get())
                            .isNull();
                    assertThat(tempDir.resolve("davit/targets/eu/kubeconfig")).exists();
                });
    }

    @Test
    void runsPodsAndExplainsThemInTheConsole(CapturedOutput output) {
        contextRunner.run(context -> {
            context.getBean(DevelopmentServer.class).logConnectionInfo();
            KubernetesClient client = context.getBean(KubernetesClient.class);
            Resource<HasMetadata> deployment = client.resource("""
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: web}
                    spec:
                      selector: {matchLabels: {app: web}}
                      template:
                        metadata: {labels: {app: web}}
                        spec: {containers: [{name: web, image: nginx}]}
                    """);
            deployment.create();
            Await.atMost(Duration.ofMinutes(1)).until(deployment::isReady);
            String pod =
                    client.pods().list().getItems().getFirst().getMetadata().getName();

            assertThat(queryConsole(output.getOut(), "ask/pod?namespace=default&name=" + pod))
                    .contains("\"text\"", pod);
        });
    }

    /** Signs in as the output describes, and sends a request. */
    private static String queryConsole(String output, String path) throws IOException, InterruptedException {
        Matcher line = Pattern.compile("console is at (\\S+) \\(sign in with the code (\\S+)\\)")
                .matcher(output);
        assertThat(line.find()).isTrue();
        try (HttpClient browser = HttpClient.newHttpClient()) {
            HttpResponse<String> session = browser.send(
                    HttpRequest.newBuilder(URI.create(line.group(1) + "session"))
                            .header("Davit-Console-Code", line.group(2))
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            String cookie = session.headers().firstValue("Set-Cookie").orElseThrow();
            HttpRequest request = HttpRequest.newBuilder(URI.create(line.group(1) + path))
                    .header("Cookie", cookie.substring(0, cookie.indexOf(';')))
                    .header(
                            "Davit-Console-Key",
                            Json.parse(session.body()).path("key").asString())
                    .build();
            return browser.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    @Test
    void nodesAndConsoleCanBeDisabled(CapturedOutput output) {
        contextRunner
                .withPropertyValues("davit.development.nodes=0", "davit.development.console=false")
                .run(context -> {
                    context.getBean(DevelopmentServer.class).logConnectionInfo();
                    assertThat(output.getOut()).contains("Davit is ready").doesNotContain("The console is at");
                    assertThat(context.getBean(KubernetesClient.class)
                                    .nodes()
                                    .list()
                                    .getItems())
                            .isEmpty();
                });
    }

    @Test
    void keepsServerAndObjectsOverLiveReloads() {
        devToolsRunner()
                .run(context -> context.getBean(KubernetesClient.class)
                        .resource(new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName("kept")
                                .endMetadata()
                                .build())
                        .create());

        devToolsRunner()
                .run(context -> assertThat(context.getBean(KubernetesClient.class)
                                .resources(ConfigMap.class)
                                .list()
                                .getItems())
                        .extracting(each -> each.getMetadata().getName())
                        .contains("kept"));
    }

    @Test
    void stopsWithTheApplication() {
        List<String> address = new ArrayList<>();
        contextRunner.run(context -> address.add(context.getBean(Config.class).getMasterUrl()));

        assertThatThrownBy(() ->
                        URI.create(address.getFirst()).toURL().openConnection().connect())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void installsTheCrdsOfTheApplicationsOperators() {
        contextRunner
                .withBean(Boats.class)
                .run(context -> assertThat(getCrd(context.getBean(KubernetesClient.class)))
                        .isNotNull());
    }

    @Test
    void logsRejectedCrdUpdateInOneLine(CapturedOutput output) {
        devToolsRunner().withBean(Boats.class).run(context -> {});

        devToolsRunner().withBean(ClusterBoats.class).run(context -> {
            assertThat(getCrd(context.getBean(KubernetesClient.class)).getSpec().getScope())
                    .isEqualTo("Namespaced");
            assertThat(output.getAll().lines().filter(line -> line.contains("boats.example.com is not installed")))
                    .singleElement()
                    .asString()
                    .contains("spec.scope");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubeconfig=/some/file",
                "kubernetes.service.host=127.0.0.1",
                "kubernetes.master=https://127.0.0.1:1",
                "davit.operator.kubeconfig=/some/file",
                "davit.operator.context=production",
                "davit.operator.clusters.east.kubeconfig=/some/file",
                "davit.development.enabled=false",
                "org.springframework.boot.test.context.SpringBootTestContextBootstrapper=true"
            })
    void startsNoServerIfDisabledOrAClusterIsConfigured(String property) {
        assertNoServer(baseRunner().withPropertyValues(property));
    }

    @Test
    void startsNoServerIfTheUserHasAKubeconfigUnlessEnabled() throws IOException {
        Files.createDirectory(tempDir.resolve(".kube"));
        Files.createFile(tempDir.resolve(".kube/config"));
        ApplicationContextRunner atHome = baseRunner()
                .withPropertyValues("user.home=" + tempDir, "davit.development.directory=" + tempDir.resolve("davit"));

        assertNoServer(atHome);
        atHome.withPropertyValues("davit.development.enabled=true")
                .run(context -> assertThat(context).hasSingleBean(DevelopmentServer.class));
    }

    @Test
    void startsNoServerInAPackagedApplication() {
        assertNoServer(baseRunner()
                .withClassLoader(
                        new LaunchedClassLoader(false, new URL[0], getClass().getClassLoader())));
    }

    @Test
    void contributesNoBeansToSpringsAotProcessing() {
        assertNoServer(baseRunner().withSystemProperties("spring.aot.processing=true"));
    }

    /** As DevTools runs it. */
    private ApplicationContextRunner devToolsRunner() {
        return contextRunner.withClassLoader(new RestartClassLoader(getClass().getClassLoader(), new URL[0]));
    }

    private static ApplicationContextRunner baseRunner() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(DevelopmentAutoConfiguration.class))
                .withPropertyValues(NO_CLUSTER_PROPERTIES);
    }

    private static void assertNoServer(ApplicationContextRunner contextRunner) {
        contextRunner.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(DevelopmentServer.class));
    }

    @Test
    void startsNoServerIfConfigBeanIsDefined() {
        contextRunner
                .withBean(Config.class, Config::empty)
                .withPropertyValues("davit.operator.enabled=false")
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean(DevelopmentServer.class)
                        .doesNotHaveBean(CrdInstaller.class));
    }

    @Test
    void writesTheKubeconfigToTheBuildDirectory() throws IOException {
        assertThat(BuildDirectory.locate(Boats.class).resolve("test-classes")).isDirectory();
        assertThat(BuildDirectory.locate(null)).isEqualTo(Path.of(".davit").toAbsolutePath());
    }

    private static CustomResourceDefinition getCrd(KubernetesClient client) {
        return client.resources(CustomResourceDefinition.class)
                .withName("boats.example.com")
                .get();
    }
}
