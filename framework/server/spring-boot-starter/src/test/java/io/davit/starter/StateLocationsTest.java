package io.davit.starter;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Store;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.memory.MemoryStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

class StateLocationsTest {

    private static final String IN_TEST =
            "org.springframework.boot.test.context.SpringBootTestContextBootstrapper=true";
    private static final String NO_DATABASE = "the application has no database";
    private static final String INVALID_URL = "ftp://127.0.0.1 is not a valid URL";

    @TempDir
    Path temp;

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(DavitServerAutoConfiguration.class))
            .withPropertyValues("davit.server.port=0");

    /** Neither database is configured well enough to be opened. */
    @ParameterizedTest
    @CsvSource({"postgresql.enabled=true, " + NO_DATABASE, "etcd.servers=ftp://127.0.0.1, " + INVALID_URL})
    void aTestIgnoresTheLocationsOfTheApplicationsConfiguration(String store, String failure) {
        String[] setting = store.split("=");
        ApplicationContextRunner configured = runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource(
                        "application.properties",
                        Map.of(
                                "davit.server." + setting[0],
                                setting[1],
                                "davit.server.data",
                                temp.resolve("data").toString(),
                                "davit.server.kubeconfig",
                                temp.resolve("kubeconfig").toString()))));

        configured.withPropertyValues(IN_TEST).run(context -> {
            assertThat(context.getBean(Store.class)).isInstanceOf(MemoryStore.class);
            assertThat(temp).isEmptyDirectory();
        });
        assertFailsWith(configured, failure);
    }

    @Test
    void aTestUsesTheLocationsThatItNames() {
        runner.withPropertyValues(
                        IN_TEST,
                        "davit.server.data=" + temp.resolve("data"),
                        "davit.server.kubeconfig=" + temp.resolve("kubeconfig"))
                .run(context -> {
                    assertThat(context.getBean(Store.class)).isInstanceOf(EmbeddedStore.class);
                    assertThat(temp.resolve("kubeconfig")).isRegularFile();
                });
        assertFailsWith(runner.withPropertyValues(IN_TEST, "davit.server.postgresql.enabled=true"), NO_DATABASE);
        assertFailsWith(
                runner.withPropertyValues(IN_TEST, "davit.server.etcd.servers[0]=ftp://127.0.0.1"), INVALID_URL);
    }

    private static void assertFailsWith(ApplicationContextRunner application, String message) {
        application.run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(message));
    }

    @Test
    void aTrainingRunUsesNoLocation() {
        runner.withPropertyValues("spring.context.exit=onRefresh", "davit.server.data=" + temp.resolve("data"))
                .run(context -> {
                    assertThat(context.getBean(Store.class)).isInstanceOf(MemoryStore.class);
                    assertThat(temp).isEmptyDirectory();
                });
    }

    /** Spring's AOT processing fixes the bean definitions during the build. */
    @ParameterizedTest
    @ValueSource(strings = {"postgresql.enabled=true", "etcd.servers=http://127.0.0.1", "data=data"})
    void theChoiceOfTheStoreChangesNoBeanDefinition(String property) {
        assertThat(beanNames("davit.server." + property))
                .contains("davitStore")
                .isEqualTo(beanNames("davit.server.port=0"));
    }

    private static List<String> beanNames(String property) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            TestPropertyValues.of(property).applyTo(context);
            context.register(DavitServerAutoConfiguration.class);
            context.refreshForAotProcessing(new RuntimeHints());
            return List.of(context.getBeanDefinitionNames());
        }
    }
}
