package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.TestServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Applications whose kubeconfig does not exist. */
class StartupTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @Operator(name = "twins")
    static class Twins {
        @Desired
        ConfigMap twin(Secret secret) {
            return new ConfigMap();
        }
    }

    private static ConfigurableApplicationContext startApplication(Class<?>... classes) {
        return new SpringApplicationBuilder(classes)
                .web(WebApplicationType.NONE)
                .properties("davit.operator.kubeconfig=/no/such/file")
                .run();
    }

    @Test
    void startsWithoutClusterIfThereAreNoOperators() {
        try (ConfigurableApplicationContext application = startApplication(Application.class)) {
            assertThat(application.isActive()).isTrue();
        }
    }

    @Test
    void lazyInitializationStillCreatesTheBeansThatNoOtherUses() {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .lazyInitialization(true)
                .properties("davit.operator.kubeconfig=/no/such/file")
                .run()) {
            assertThat(application.getBeanFactory().getSingletonNames())
                    .contains("davitExplainServer")
                    .doesNotContain("davitClusterClient");
        }
    }

    @Test
    void reportsUnreadableKubeconfig() {
        Throwable failure = catchThrowable(() -> startApplication(Application.class, Twins.class));

        assertThat(analyzeFailure(failure)).singleElement().satisfies(analysis -> {
            assertThat(analysis.getDescription()).isEqualTo("The kubeconfig /no/such/file cannot be read.");
            assertThat(analysis.getAction()).startsWith("Correct davit.operator.kubeconfig");
        });
    }

    @Test
    void rejectsUnknownKubeconfigContext(@TempDir Path folder) throws IOException {
        Path kubeconfig = writeKubeconfig(folder, 1);

        assertThat(ClusterConfigs.fromKubeconfig(kubeconfig, "production").getMasterUrl())
                .contains("127.0.0.1");
        assertThatThrownBy(() -> ClusterConfigs.fromKubeconfig(kubeconfig, "stagign"))
                .isInstanceOf(StartFailure.class)
                .hasMessageEndingWith("has no context 'stagign'.");
    }

    @Test
    void reportsServerUrlAndCauseOnStartupFailure(@TempDir Path folder) throws Exception {
        try (ScriptedServer untrusted = new ScriptedServer(1);
                ConfigurableApplicationContext application = new SpringApplicationBuilder(
                                Application.class, Twins.class)
                        .web(WebApplicationType.NONE)
                        .properties("davit.operator.kubeconfig="
                                + writeKubeconfig(
                                        folder,
                                        URI.create(untrusted.config().getMasterUrl())
                                                .getPort()))
                        .run()) {
            Operators operators = application.getBean(Operators.class);
            TestServer.await("the failure", () -> operators.startupError().isPresent());

            assertThat(operators.startupError().orElseThrow())
                    .contains("https://127.0.0.1:", "certification path")
                    .doesNotContain("null");
            assertThat(Thread.getDefaultUncaughtExceptionHandler() instanceof ExitOnOutOfMemory)
                    .as("a test's JVM would exit")
                    .isFalse();
        }
    }

    private static Path writeKubeconfig(Path folder, int port) throws IOException {
        return Files.writeString(folder.resolve("config"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: one, cluster: {server: 'https://127.0.0.1:%d'}}]
                users: [{name: one, user: {token: one}}]
                contexts: [{name: production, context: {cluster: one, user: one}}]
                current-context: production
                """.formatted(port));
    }

    /** Returns the results of the failure analyzers that need no application context. */
    private static List<FailureAnalysis> analyzeFailure(Throwable failure) {
        return SpringFactoriesLoader.forDefaultResourceLocation()
                .load(FailureAnalyzer.class, (type, name, problem) -> {})
                .stream()
                .map(analyzer -> analyzer.analyze(failure))
                .filter(Objects::nonNull)
                .toList();
    }
}
