package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** A {@code @SpringBootTest} connects only to the targets that it has configured itself. */
class ConfiguredTargetsTest {

    @TempDir
    Path directory;

    private Target targetFrom(String propertySource) throws IOException {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        propertySource,
                        Map.of(
                                "org.springframework.boot.test.context.SpringBootTestContextBootstrapper",
                                true,
                                "davit.operator.installation",
                                "production",
                                "davit.operator.targets.eu.kubeconfig",
                                Files.createFile(directory.resolve("eu")).toString(),
                                "davit.operator.targets.eu.namespaces",
                                "red")));
        TargetProperties properties = Binder.get(environment).bindOrCreate("davit.operator", TargetProperties.class);
        return new ConfiguredTargets(properties, environment)
                .targets(config -> {
                    throw new AssertionError("a client was created");
                })
                .getFirst();
    }

    @Test
    void refusesATargetFromTheApplicationsFiles() throws IOException {
        Target target = targetFrom("application.properties");

        assertThatThrownBy(target.configVersion()::get).hasMessageContaining("a test does not connect");
        assertThatThrownBy(target.clients()::get).hasMessageContaining("a test does not connect");
    }

    @Test
    void refusesATargetFromTheApplicationsDirectoryAndKeepsItIfThatIsUnreadable() throws IOException {
        Path targets = Files.createDirectory(directory.resolve("targets"));
        Files.createFile(targets.resolve("eu.kubeconfig"));
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "application.properties",
                        Map.of("org.springframework.boot.test.context.SpringBootTestContextBootstrapper", true)));
        TargetSource source = new ConfiguredTargets(
                new TargetProperties("production", Map.of(), new TargetProperties.Directory(targets, "shop-")),
                environment);
        Function<Config, KubernetesClient> clients = config -> {
            throw new AssertionError("a client was created");
        };

        assertThatThrownBy(source.targets(clients).getFirst().clients()::get)
                .hasMessageContaining("set davit.operator.target-directory.path in the test's properties");

        Files.move(targets, directory.resolve("moved"));
        assertThat(source.targets(clients)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Inlined Test Properties", "commandLineArgs"})
    void readsTheKubeconfigThatTheTestHasSet(String source) throws IOException {
        assertThat(targetFrom(source).configVersion().get()).isNotEmpty();
    }
}
