package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;

class DefaultClusterTest {

    private static final String NAMED = "https://127.0.0.1:1/";
    private static final String SURROUNDING = "https://127.0.0.1:2/";
    private static final String SELECTED = "https://127.0.0.1:3/";
    private static final String WARNING = "The operators use the cluster of the environment";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(OperatorAutoConfiguration.class, ClientAutoConfiguration.class));

    /** Spring Cloud Kubernetes registers the objects with which it has imported the configuration. */
    private final ApplicationContextRunner withLibrary = application.withInitializer(context -> {
        KubernetesClient client = clientOf(SURROUNDING);
        context.getBeanFactory().registerSingleton("configKubernetesConfig", configOf(SURROUNDING));
        context.getBeanFactory().registerSingleton("configKubernetesClient", client);
        context.addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent) {
                client.close();
            }
        });
    });

    private Path kubeconfig;

    @TestConfiguration(proxyBeanMethods = false)
    static class TestCluster {
        @Bean
        Config testCluster() {
            return configOf(SELECTED);
        }
    }

    @BeforeEach
    void writeKubeconfig(@TempDir Path directory) throws IOException {
        kubeconfig = Files.writeString(directory.resolve("config"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: one, cluster: {server: '%s'}}]
                users: [{name: one, user: {token: one}}]
                contexts: [{name: one, context: {cluster: one, user: one}}]
                current-context: one
                """.formatted(NAMED));
    }

    @Test
    void aNamedClusterWinsOverTheBeansOfALibrary() {
        withLibrary.withPropertyValues(naming()).run(context -> assertUses(context, NAMED, NAMED));
    }

    @Test
    void theBeansOfALibraryApplyIfNoClusterIsNamed() {
        withLibrary.run(context -> assertUses(context, SURROUNDING, SURROUNDING));
    }

    @Test
    void anApplicationKeepsItsOwnClientForItsOwnBeans() {
        application
                .withBean(KubernetesClient.class, () -> clientOf(SURROUNDING))
                .withPropertyValues(naming())
                .run(context -> assertUses(context, NAMED, SURROUNDING));
    }

    @Test
    void davitUsesNoClientOfTheApplicationEvenIfNoClusterIsNamed() {
        application
                .withBean(Config.class, () -> configOf(SELECTED))
                .withBean(KubernetesClient.class, () -> clientOf(SURROUNDING))
                .run(context -> assertUses(context, SELECTED, SURROUNDING));
    }

    @ParameterizedTest
    @ValueSource(strings = {"davitStandaloneConfig", "davitPreviewConfig", "davitTestConfig"})
    void theClusterOfAStandaloneApplicationOrAnOperatorTestWinsOverBoth(String bean) {
        ApplicationContextRunner selecting = withLibrary.withBean(bean, Config.class, () -> configOf(SELECTED));

        selecting.run(context -> assertUses(context, SELECTED, SELECTED));
        selecting.withPropertyValues(naming()).run(context -> assertUses(context, SELECTED, SELECTED));
    }

    @Test
    void aTestConfigurationWinsOverTheApplicationsProperties() {
        application
                .withUserConfiguration(TestCluster.class)
                .withPropertyValues(naming())
                .run(context -> assertUses(context, SELECTED, SELECTED));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void warnsAnApplicationWithBothStartersUnlessItNamesACluster(CapturedOutput output, @TempDir Path home)
            throws IOException {
        Files.copy(kubeconfig, Files.createDirectory(home.resolve(".kube")).resolve("config"));
        ApplicationContextRunner inEnvironment =
                application.withSystemProperties("user.home=" + home, "kubeconfig=" + kubeconfig);
        ApplicationContextRunner withServer = inEnvironment.withBean("davitServer", Object.class, Object::new);

        inEnvironment.run(context -> assertUses(context, NAMED, NAMED));
        withServer.withPropertyValues(naming()).run(context -> assertUses(context, NAMED, NAMED));
        withServer.withPropertyValues("davit.operator.context=one").run(context -> assertUses(context, NAMED, NAMED));
        assertThat(output).doesNotContain(WARNING);

        withServer.run(context -> assertUses(context, NAMED, NAMED));
        assertThat(output).containsOnlyOnce(WARNING).contains("davit-standalone-spring-boot-starter");
    }

    private String naming() {
        return "davit.operator.kubeconfig=" + kubeconfig;
    }

    private static void assertUses(ApplicationContext context, String byDavit, String injected) {
        DefaultCluster cluster = context.getBean(DefaultCluster.class);
        assertThat(cluster.config().getMasterUrl()).isEqualTo(byDavit);
        assertThat(cluster.client().getMasterUrl()).hasToString(byDavit);
        assertThat(context.getBean(KubernetesClient.class).getMasterUrl()).hasToString(injected);
    }

    private static Config configOf(String url) {
        return new ConfigBuilder(Config.empty()).withMasterUrl(url).build();
    }

    private static KubernetesClient clientOf(String url) {
        return new KubernetesClientBuilder().withConfig(configOf(url)).build();
    }
}
