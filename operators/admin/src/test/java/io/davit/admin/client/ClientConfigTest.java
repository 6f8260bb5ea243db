package io.davit.admin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.apiserver.webhook.WebhookUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientConfigTest {

    @TempDir
    Path directory;

    @Test
    void loadsWebhookUsersFromKubeconfig() throws IOException {
        Files.writeString(directory.resolve("token"), "from-a-file\n");
        Map<String, WebhookUsers.User> users = Kubeconfigs.loadWebhookUsers(writeKubeconfig("tokenFile: token"));

        assertThat(users).containsOnlyKeys("check.shop.svc", "*.example.com", "*");
        assertThat(users.get("check.shop.svc")).isEqualTo(new WebhookUsers.User(null, "Basic YWRhOnB3"));
        assertThat(users.get("*.example.com")).isEqualTo(new WebhookUsers.User(null, "Bearer from-a-file"));
        assertThat(users.get("*")).as("the current one").isEqualTo(users.get("*.example.com"));
    }

    @Test
    void rejectsExecPluginForWebhookUsers() throws IOException {
        Path kubeconfig = writeKubeconfig("exec: {command: login}");

        assertThatExceptionOfType(ClientException.class)
                .isThrownBy(() -> Kubeconfigs.loadWebhookUsers(kubeconfig))
                .withMessageContaining("uses an exec credential plugin");
    }

    @Test
    void rejectsImpersonationInServerKubeconfigs() throws IOException {
        Path kubeconfig = writeKubeconfig("token: admin, as: carol");

        assertThatExceptionOfType(ClientException.class)
                .isThrownBy(() -> ClientConfig.read(kubeconfig))
                .withMessageContaining("uses impersonation (as)");
    }

    private Path writeKubeconfig(String user) throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                users:
                - {name: check.shop.svc, user: {username: ada, password: pw}}
                - {name: '*.example.com', user: {%s}}
                clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]
                contexts: [{name: c, context: {cluster: c, user: '*.example.com'}}]
                current-context: c
                """.formatted(user));
    }
}
