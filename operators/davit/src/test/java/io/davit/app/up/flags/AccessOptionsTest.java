package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.security.Authenticator;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class AccessOptionsTest {

    private static final String AUTHENTICATION_CONFIG = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            jwt:
            - issuer: {url: 'https://127.0.0.1:1', audiences: [davit]}
              claimMappings:
                username: {claim: sub, prefix: ''}
            anonymous:
              enabled: true
              conditions: [{path: /livez}]
            """;

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE"})
    void readsFilesWithAByteOrderMarkAndCrlf(String encoding) throws Exception {
        String mark = encoding.equals("UTF-16") ? "" : "\uFEFF";
        Path file = Files.write(
                temp.resolve("login.yaml"), (mark + AUTHENTICATION_CONFIG.replace("\n", "\r\n")).getBytes(encoding));

        DavitServerOptions options = parseOptions("--authentication-config", file.toString());

        assertThat(options.anonymousPaths().test("/livez")).isTrue();
        assertThat(options.anonymousPaths().test("/api")).isFalse();
        assertThat(options.authenticators()).hasSize(1);
        close(options.authenticators());
    }

    @Test
    void configuresIssuerFromOidcFlags() throws Exception {
        DavitServerOptions options = parseOptions(
                "--oidc-issuer-url", "https://127.0.0.1:1", "--oidc-client-id", "davit", "--oidc-groups-claim", "g");
        assertThat(options.authenticators()).hasSize(1);
        close(options.authenticators());
    }

    @Test
    void keepsTheOrderOfAuthorizationModes() throws Exception {
        Path webhook = Files.writeString(temp.resolve("webhook.yaml"), """
                current-context: it
                contexts: [{name: it, context: {cluster: it}}]
                clusters: [{name: it, cluster: {server: 'https://127.0.0.1:1'}}]
                """);
        assertThat(parseOptions().authorization()).isSameAs(Authorization.USUAL);
        try (Authorization selected = parseOptions(
                        "--authorization-mode",
                        "RBAC,Webhook",
                        "--authorization-webhook-config-file",
                        webhook.toString(),
                        "--authorization-webhook-cache-authorized-ttl=0s")
                .authorization()) {
            assertThat(selected.asksOthers()).isTrue();
            assertThat(selected.allowsEverything()).isFalse();
        }
        try (Authorization open =
                parseOptions("--authorization-mode=AlwaysAllow").authorization()) {
            assertThat(open.allowsEverything()).isTrue();
        }
    }

    @Test
    void allowsAnonymousRequestsByDefault() {
        assertThat(parseOptions().anonymousPaths().test("/api")).isTrue();
        assertThat(parseOptions("--anonymous-auth=false").anonymousPaths().test("/livez"))
                .isFalse();
        assertThat(parseOptions("--anonymous-auth").anonymousPaths().test("/livez"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--authentication-config none | the authentication configuration none does not exist",
                "--authentication-config FILE --anonymous-auth=false | --anonymous-auth and \"anonymous\" in FILE are mutually exclusive",
                "--authentication-config FILE --oidc-client-id a | --authentication-config and --oidc-issuer-url are mutually exclusive",
                "--authentication-config WRONG | WRONG cannot be used: jwt[0].issuer.url: Invalid value: \"http://127.0.0.1:1\": URL scheme must be https",
                "--oidc-issuer-url https://127.0.0.1:1 | --oidc-issuer-url and --oidc-client-id must be specified together",
                "--oidc-issuer-url http://i --oidc-client-id a | the --oidc options cannot be used: jwt[0].issuer.url",
                "--requestheader-client-ca-file FILE | contains no PEM certificate",
                "--authorization-mode RBAC,Magic | authorization-mode \"Magic\" is not a valid mode: must be one of AlwaysAllow",
                "--authorization-mode RBAC,RBAC | lists RBAC twice",
                "--authorization-mode Webhook | needs --authorization-webhook-config-file",
                "--authorization-webhook-config-file FILE | cannot specify --authorization-webhook-config-file without mode Webhook",
                "--authorization-mode Webhook --authorization-webhook-config-file none | --authorization-webhook-config-file none does not exist",
                "--authorization-mode RBAC --authorization-config FILE | --authorization-config can not be specified when --authorization-mode",
                "--authorization-config FILE | the authorization configuration FILE cannot be used: kind: Unsupported value: \"AuthenticationConfiguration\"",
                "--authentication-token-webhook-config-file none | --authentication-token-webhook-config-file none does not exist",
            })
    void namesInvalidOptionInErrorMessage(String line, String problem) throws IOException {
        Path file = Files.writeString(temp.resolve("login.yaml"), AUTHENTICATION_CONFIG);
        Path wrong = Files.writeString(temp.resolve("wrong.yaml"), AUTHENTICATION_CONFIG.replace("https", "http"));

        assertThatThrownBy(() -> parseOptions(line.replace("FILE", file.toString())
                        .replace("WRONG", wrong.toString())
                        .split(" ")))
                .hasMessageContaining(problem.replace("FILE", file.toString()).replace("WRONG", wrong.toString()));
    }

    private static DavitServerOptions parseOptions(String... line) {
        Keyring keyring = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC());
        return CommandLine.populateCommand(new AccessOptions(), line)
                .toCustomizer()
                .apply(DavitServerOptions.of(MemoryStore.create(), keyring));
    }

    private static void close(List<Authenticator> all) throws Exception {
        for (Authenticator each : all) {
            ((AutoCloseable) each).close();
        }
    }
}
