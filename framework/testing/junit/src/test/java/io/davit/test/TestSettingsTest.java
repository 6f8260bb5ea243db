package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSettingsTest {

    private static TestSettings settings(Map<String, String> properties) {
        return TestSettings.from(properties::get, Map.<String, String>of()::get);
    }

    @Test
    void defaultsToEmbeddedApiServer() {
        assertThat(settings(Map.of()))
                .isEqualTo(
                        new TestSettings(null, null, TestNodes.NONE, Duration.ofSeconds(10), WebhookAddress.LOOPBACK));
    }

    @Test
    void readsEnvironmentVariables(@TempDir Path directory) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve("config"), "");
        TestSettings settings = TestSettings.from(
                name -> null, Map.of("DAVIT_TEST_KUBECONFIG", kubeconfig.toString(), "DAVIT_TEST_TIMEOUT", "2m")::get);
        assertThat(settings)
                .isEqualTo(new TestSettings(
                        kubeconfig, null, TestNodes.NONE, Duration.ofMinutes(2), WebhookAddress.LOOPBACK));
    }

    @Test
    void readsNodesAsACountOrAFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("nodes.yaml"), "kind: Node");
        assertThat(settings(Map.of("davit.test.nodes", "3")).nodes()).isEqualTo(new TestNodes(3, ""));
        assertThat(settings(Map.of("davit.test.nodes", file.toString())).nodes())
                .isEqualTo(new TestNodes(0, "kind: Node"));
    }

    @Test
    void readsTheWebhookAddress() {
        assertThat(parseWebhookAddress("host.docker.internal"))
                .isEqualTo(new WebhookAddress("host.docker.internal", 0));
        assertThat(parseWebhookAddress("[fd00::5]:9443")).isEqualTo(new WebhookAddress("fd00::5", 9443));
        assertThat(parseWebhookAddress("none")).isNull();
        assertThat(settings(Map.of("davit.test.k3s", "rancher/k3s")).webhookAddress())
                .isEqualTo(WebhookAddress.DOCKER_HOST);
        for (String invalid : List.of("https://example.com", "example.com/path", "example.com:70000", "a b", ":1")) {
            assertThatThrownBy(() -> parseWebhookAddress(invalid))
                    .hasMessageStartingWith("davit.test.webhook-address is '%s': expected a host", invalid);
        }
    }

    private static @Nullable WebhookAddress parseWebhookAddress(String value) {
        return TestSettings.from(name -> null, Map.of("DAVIT_TEST_WEBHOOK_ADDRESS", value)::get)
                .webhookAddress();
    }

    @Test
    void rejectsInvalidSettings() {
        assertThatThrownBy(() -> settings(Map.of("davit.test.kubeconfig", "no/such/file")))
                .hasMessageContaining("davit.test.kubeconfig is 'no/such/file': no readable file at /");
        assertThatThrownBy(() -> settings(Map.of("davit.test.timeout", "soon")))
                .hasMessage("davit.test.timeout is 'soon': expected a duration such as 30s or 2m");
        assertThatThrownBy(() -> settings(Map.of("davit.test.nodes", "some")))
                .hasMessage("davit.test.nodes is 'some': expected a number such as 1, or a file with Node manifests");
    }

    @Test
    void recordsPermissionsOnlyOnRequest() {
        assertThat(TestSettings.recordsPermissions(Map.of("davit.permissions", "update")::get, name -> null))
                .isTrue();
        assertThat(TestSettings.recordsPermissions(name -> null, name -> null)).isFalse();
    }
}
