package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** fabric8 prefers system properties to the environment, so they stand in for a pod here. */
class ClusterConfigsTest {

    private final List<String> systemPropertyNames = new ArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void simulatePodEnvironment() throws IOException {
        setSystemProperty("kubeconfig", directory.resolve("config"));
        setSystemProperty("KUBERNETES_SERVICE_HOST", "127.0.0.1");
        setSystemProperty("KUBERNETES_SERVICE_PORT", 1);
        setSystemProperty(
                "kubernetes.auth.serviceAccount.token", Files.writeString(directory.resolve("token"), "of-the-pod"));
        setSystemProperty("kubenamespace", Files.writeString(directory.resolve("namespace"), "shop"));
    }

    @AfterEach
    void clearProperties() {
        systemPropertyNames.forEach(System::clearProperty);
    }

    @Test
    void usesServiceAccountWithoutKubeconfig() throws IOException {
        Config config = findConfig(null);

        assertThat(config.getMasterUrl()).isEqualTo("https://127.0.0.1:1/");
        assertThat(config.getNamespace()).isEqualTo("shop");
        assertThat(config.getAutoOAuthToken()).isEqualTo("of-the-pod");
        Files.writeString(directory.resolve("token"), "rotated");
        assertThat(config.refresh().getAutoOAuthToken()).isEqualTo("rotated");
    }

    @Test
    void rejectsMissingContextInsteadOfUsingServiceAccount() {
        assertThatThrownBy(() -> findConfig("production"))
                .isInstanceOf(StartFailure.class)
                .hasMessageEndingWith("has no context 'production'.");
    }

    @Test
    void prefersKubeconfigAndAppliesFabric8Properties() throws IOException {
        Files.writeString(directory.resolve("own"), "of-the-file");
        Files.writeString(directory.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: 'https://127.0.0.1:2'}}]
                users: [{name: u, user: {tokenFile: own, as: carol}}]
                """);
        setSystemProperty("kubernetes.request.timeout", 1234);

        Config config = findConfig(null);

        assertThat(config.getMasterUrl()).isEqualTo("https://127.0.0.1:2/");
        assertThat(config.getAutoOAuthToken()).isEqualTo("of-the-file");
        assertThat(config.getImpersonateUsername()).isEqualTo("carol");
        assertThat(config.getRequestTimeout()).isEqualTo(1234);
    }

    private Config findConfig(@Nullable String context) {
        return ClusterConfigs.resolve(null, context, Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1"), directory);
    }

    private void setSystemProperty(String name, Object value) {
        systemPropertyNames.add(name);
        System.setProperty(name, value.toString());
    }
}
