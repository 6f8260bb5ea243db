package io.davit.operator.runtime.kubeconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeconfigFilesTest {

    private static final String SERVER_YAML = "server: 'https://127.0.0.1:1'";

    @TempDir
    Path directory;

    private Instant now = Instant.EPOCH;

    @Test
    void readsARotatedTokenAfterAMinute() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "old\n");
        KubeconfigContext context = loadContext(writeKubeconfig(SERVER_YAML, "tokenFile: token"));
        assertThat(context.credentials().token()).isEqualTo("old");

        Files.writeString(token, "new\n");
        assertThat(context.credentials().token()).isEqualTo("old");
        assertThat(tokenAfterAMinute(context)).isEqualTo("new");

        Files.delete(token);
        assertThat(tokenAfterAMinute(context)).as("while the file is replaced").isEqualTo("new");
    }

    @Test
    void ignoresReloadedTokenWhenServerUrlChanges() throws IOException {
        KubeconfigContext context = loadContext(writeKubeconfig(SERVER_YAML, "token: old"));
        assertThat(context.credentials().token()).isEqualTo("old");

        writeKubeconfig(SERVER_YAML, "token: new");
        assertThat(tokenAfterAMinute(context)).isEqualTo("new");

        writeKubeconfig("server: 'https://127.0.0.1:2'", "token: foreign");
        assertThat(tokenAfterAMinute(context)).isEqualTo("new");
    }

    @Test
    void acceptsYamlTabsAndUnknownExtensions() throws IOException {
        Path file = writeKubeconfig(
                SERVER_YAML + ", extensions: [{name: info, extension: {provider: minikube}}]", "token:\tabc\t");

        assertThat(loadContext(file).toFabric8Config(unused -> {}).getAutoOAuthToken())
                .isEqualTo("abc");
    }

    @Test
    void delegatesAuthProviderToFabric8() throws IOException {
        Path file = writeKubeconfig(SERVER_YAML, "auth-provider: {name: oidc, config: {id-token: abc}}");

        Config config = loadContext(file).toFabric8Config(unused -> {});

        assertThat(config.getAutoOAuthToken()).isEqualTo("abc");
        assertThat(config.getFileWithAuthInfo())
                .as("where refreshed tokens are saved")
                .isEqualTo(file.toFile());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            proxy-url: 'https://u:s3cret@127.0.0.1:1' | token: s3cret                  | unsupported scheme https
            proxy-url: 'u:s3cret'                     | token: s3cret                  | invalid proxy-url
            tls-server-name: 'a b'                    | token: s3cret                  | invalid tls-server-name
            certificate-authority: none.crt           | token: s3cret                  | none.crt
            proxy-url: ''                             | token: s3cret, as-groups: [a]  | without as
            proxy-url: ''                             | token: s3cret, as: zoë         | printable ASCII
            proxy-url: ''                             | token: [s3cret]                | wrong type in users[0].user.token
            proxy-url: ''                             | token: 's3cret                 | not valid YAML at line
            proxy-url: ''                             | client-certificate-data: eA==  | without a client-key
            """)
    void rejectsUnsupportedSettingsWithoutLeakingCredentials(String cluster, String user, String message)
            throws IOException {
        Path file = writeKubeconfig(SERVER_YAML + ", " + cluster, user);

        assertThatExceptionOfType(KubeconfigException.class)
                .isThrownBy(() -> loadContext(file).toFabric8Config(unused -> {}))
                .withMessageContaining(message)
                .satisfies(e -> assertThat(List.of(e.toString(), String.valueOf(e.getCause())))
                        .noneMatch(text -> text.contains("s3cret")));
    }

    private String tokenAfterAMinute(KubeconfigContext context) {
        now = now.plusSeconds(60);
        return context.credentials().token();
    }

    private KubeconfigContext loadContext(Path file) {
        InstantSource time = () -> now;
        return KubeconfigFiles.read(List.of(file)).resolveContext(null, "", time.withZone(ZoneOffset.UTC));
    }

    private Path writeKubeconfig(String cluster, String user) throws IOException {
        return Files.writeString(directory.resolve("config"), """
                current-context: c
                preferences: {}
                contexts: [{name: c, context: {cluster: c, user: u, extensions: [{name: e, extension: {a: 1}}]}}]
                clusters: [{name: c, cluster: {%s}}]
                users: [{name: u, user: {%s}}]
                """.formatted(cluster, user));
    }
}
