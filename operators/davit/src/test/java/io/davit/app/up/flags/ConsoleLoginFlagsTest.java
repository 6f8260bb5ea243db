package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.jwt.ReloadingJwtAuthenticator;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.console.oidc.OidcSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ConsoleLoginFlagsTest {

    private static final String AUTHENTICATION_CONFIG = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            jwt:
            - issuer: {url: 'https://a.invalid', audiences: [shared]}
              claimMappings: {username: {claim: sub, prefix: 'a:'}}
            - issuer: {url: 'https://b.invalid', audiences: [shared, console], audienceMatchPolicy: MatchAny}
              claimMappings: {username: {claim: sub, prefix: 'b:'}}
            """;

    @TempDir
    Path temp;

    @Test
    void selectsTheIssuerByItsAudienceOrUrl() throws IOException {
        Path secret = Files.writeString(temp.resolve("secret"), "s3cret\r\n");

        OidcSettings settings = parseFlags(
                "--console-oidc-client-id=console",
                "--console-oidc-client-secret-file=" + secret,
                "--console-oidc-scopes=email,groups");

        assertThat(settings)
                .isEqualTo(
                        new OidcSettings("https://b.invalid", "console", "s3cret", List.of("email", "groups"), false));
        assertThat(settings.toString()).doesNotContain("s3cret");
        assertThat(parseFlags("--console-oidc-client-id=shared", "--console-oidc-issuer-url=https://a.invalid")
                        .issuer())
                .isEqualTo("https://a.invalid");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--console-oidc-logout | require --console-oidc-client-id",
                "--console-oidc-client-id=console;--no-console | are mutually exclusive",
                "--console-oidc-client-id=other | other is not an audience of https://a.invalid, https://b.invalid",
                "--console-oidc-client-id=shared | select one with --console-oidc-issuer-url",
                "--console-oidc-client-id=shared;--console-oidc-issuer-url=https://c.invalid | must be one of the configured issuers",
                "--console-oidc-client-id=console;--console-oidc-scopes=email groups | separate scopes with commas",
                "--console-oidc-client-id=console;--console-oidc-client-secret-file=none | none does not exist",
                "--console-oidc-client-id=console;--console-oidc-client-secret-file=EMPTY | is empty",
            })
    void namesInvalidOptionInErrorMessage(String line, String problem) throws IOException {
        Path empty = Files.writeString(temp.resolve("empty"), "\n");
        ConsoleFlag flags = CommandLine.populateCommand(
                new ConsoleFlag(), line.replace("EMPTY", empty.toString()).split(";"));

        assertThatThrownBy(() -> flags.toCustomizer(ConsoleLoginFlagsTest::issuers))
                .hasMessageContaining(problem);
    }

    @Test
    void requiresAnIssuer() {
        ConsoleFlag flags = CommandLine.populateCommand(new ConsoleFlag(), "--console-oidc-client-id=console");

        assertThatThrownBy(() -> flags.toCustomizer(List::of))
                .hasMessageContaining("set --oidc-issuer-url or --authentication-config");
    }

    private static OidcSettings parseFlags(String... line) {
        return CommandLine.populateCommand(new ConsoleLoginFlags(), line).toOidcSettings(issuers());
    }

    private static List<TrustedIssuer> issuers() {
        try (ReloadingJwtAuthenticator users =
                ReloadingJwtAuthenticator.start(() -> AUTHENTICATION_CONFIG, Clock.systemUTC())) {
            return users.issuers();
        }
    }
}
