package io.davit.admin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the plugins are shell scripts")
class CredentialPluginTest {

    @TempDir
    Path directory;

    @Test
    void receivesArgsEnvAndClusterInfo() throws IOException {
        Path kubeconfig = writeKubeconfigWithPlugin("""
                echo "$KUBERNETES_EXEC_INFO" > "$0.request"
                echo '{"kind":"ExecCredential","status":{"token":"'$1-$REGION'"}}'""");

        assertThat(ClientConfig.readUserKubeconfig(kubeconfig).token()).isEqualTo("shop-west");
        assertThat(directory.resolve("login.request"))
                .content()
                .contains("\"interactive\":false", "https://127.0.0.1:1", "\"config\":{\"audience\":\"shop\"}");
    }

    @Test
    void rerunsPluginOnlyAfterTokenExpires() throws IOException {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
        InstantSource time = now::get;
        Path kubeconfig = writeKubeconfigWithPlugin("""
                echo '{"status": {"token": "'$$'", "expirationTimestamp": "2026-01-01T01:00:00Z"}}'""");
        ClientConfig access = Kubeconfigs.loadForUser(List.of(kubeconfig), null, "", time.withZone(ZoneOffset.UTC));

        String first = access.token();
        assertThat(access.withRefreshedCredentials().token()).isEqualTo(first);

        now.set(Instant.parse("2026-01-01T01:00:00Z"));
        assertThat(access.withRefreshedCredentials().token()).isNotEqualTo(first);
    }

    @Test
    void doesNotRunPluginForServerKubeconfig() throws IOException {
        Path kubeconfig = writeKubeconfigWithPlugin("touch \"$0.ran\"");

        assertThatThrownBy(() -> ClientConfig.read(kubeconfig)).hasMessageContaining("uses an exec credential plugin");
        assertThat(directory.resolve("login.ran")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "echo s3cret; exit 3, failed with exit code 3",
        "echo s3cret, did not return JSON",
        "echo {}, neither a token nor"
    })
    void omitsPluginOutputFromErrorMessage(String script, String message) throws IOException {
        Path kubeconfig = writeKubeconfigWithPlugin(script);

        assertThatThrownBy(() -> ClientConfig.readUserKubeconfig(kubeconfig))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void reportsAMissingPluginWithItsInstallHint() throws IOException {
        Path kubeconfig = writeKubeconfigWithPlugin("");
        Files.delete(directory.resolve("login"));

        assertThatThrownBy(() -> ClientConfig.readUserKubeconfig(kubeconfig))
                .hasMessageContainingAll("\"./login\"", "is it installed? Ask Jane.");
    }

    private Path writeKubeconfigWithPlugin(String script) throws IOException {
        Path login = Files.writeString(directory.resolve("login"), "#!/bin/sh\n" + script + "\n");
        assertThat(login.toFile().setExecutable(true)).isTrue();
        return Files.writeString(directory.resolve("kubeconfig"), """
                clusters:
                - name: c
                  cluster:
                    server: https://127.0.0.1:1
                    extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: shop}}]
                contexts: [{name: c, context: {cluster: c, user: u}}]
                current-context: c
                users:
                - name: u
                  user:
                    exec:
                      apiVersion: client.authentication.k8s.io/v1
                      command: ./login
                      args: [shop]
                      env: [{name: REGION, value: west}]
                      installHint: Ask Jane.
                      provideClusterInfo: true
                """);
    }
}
