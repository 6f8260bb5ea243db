package io.davit.app.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class CredentialPluginTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void isRunAgainOnlyWhenItsTokenExpires(@TempDir Path directory) throws IOException {
        Supplier<Access> access = withPlugin(directory, """
                echo '{"status": {"token": "'$TEAM-$$'", "expirationTimestamp": "2026-01-01T01:00:00Z"}}'""");

        String first = access.get().token();
        assertThat(first).startsWith("shop-").isEqualTo(access.get().token());

        now = now.plusSeconds(3600);
        assertThat(access.get().token()).startsWith("shop-").isNotEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"exit 3, ended with exit code 3", "echo s3cret, printed no ExecCredential", "echo {}, printed neither"})
    void tellsHowItFailed(String script, String message, @TempDir Path directory) throws IOException {
        assertThatThrownBy(withPlugin(directory, script)::get)
                .isInstanceOf(ClientException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    private Supplier<Access> withPlugin(Path directory, String script) throws IOException {
        Path plugin = Files.writeString(directory.resolve("plugin"), script);
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
                users: [{name: u, user: {exec: {command: sh, args: ["%s"], env: [{name: TEAM, value: shop}]}}}]
                """.formatted(plugin));
        InstantSource time = () -> now;
        return Access.renewing(kubeconfig, time.withZone(ZoneOffset.UTC));
    }
}
