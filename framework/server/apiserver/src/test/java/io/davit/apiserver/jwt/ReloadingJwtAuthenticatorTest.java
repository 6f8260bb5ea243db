package io.davit.apiserver.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.review.TokenReviewer.TokenUser;
import io.davit.apiserver.security.UnionAuthenticator;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReloadingJwtAuthenticatorTest {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private TestIssuer issuer;

    @BeforeAll
    void start() throws Exception {
        issuer = new TestIssuer();
    }

    @AfterAll
    void stop() {
        issuer.close();
    }

    @Test
    void mapsClaimsToAUser() {
        ObjectNode entry = issuerEntry("""
                {"claimMappings": {"username": {"claim": "sub", "prefix": "acme:"}, "groups": {"claim": "roles", "prefix": "acme:"},
                 "uid": {"claim": "id"}, "extra": [{"key": "acme.io/tenant", "valueExpression": "claims.tenant"},
                  {"key": "acme.io/none", "valueExpression": "claims.?nothing.orValue('')"}]}}
                """);
        Caller user = Objects.requireNonNull(
                authenticate(entry, "{\"roles\": [\"dev\", \"ops\"], \"id\": \"7\", \"tenant\": \"north\"}"));

        assertThat(user.name()).isEqualTo("acme:olga");
        assertThat(user.uid()).isEqualTo("7");
        assertThat(user.groups()).containsExactly("acme:dev", "acme:ops", "system:authenticated");
        assertThat(user.extra()).isEqualTo(Map.of("acme.io/tenant", List.of("north")));
    }

    @Test
    void appliesCelMappingsAndValidationRules() {
        ObjectNode entry = issuerEntry("""
                {"claimMappings": {"username": {"expression": "claims.sub + '@' + claims.realm"},
                  "groups": {"expression": "claims.roles.split(',').map(r, 'r:' + r)"}},
                 "claimValidationRules": [{"claim": "hd", "requiredValue": "acme"},
                  {"expression": "claims.exp - claims.iat < 90", "message": "too long a life"}],
                 "userValidationRules": [{"expression": "!user.username.startsWith('system:')"},
                  {"expression": "user.groups.all(g, g != 'r:root')"}]}
                """);
        long now = Clock.systemUTC().instant().getEpochSecond();
        String good = "{\"realm\": \"north\", \"roles\": \"a,b\", \"hd\": \"acme\", \"iat\": " + now + "}";

        assertThat(authenticate(entry, good))
                .isNotNull()
                .extracting(Caller::name)
                .isEqualTo("olga@north");
        assertThat(authenticate(entry, good))
                .extracting(Caller::groups)
                .asString()
                .contains("r:a, r:b");
        assertThat(authenticate(entry, good, "{\"hd\": \"other\"}")).isNull();
        assertThat(authenticate(entry, good, "{\"iat\": " + (now - 60) + "}")).isNull();
        assertThat(authenticate(entry, good, "{\"sub\": \"system:admin\"}")).isNull();
        assertThat(authenticate(entry, good, "{\"roles\": \"root\"}")).isNull();
        assertThat(authenticate(entry, "{}"))
                .as("without the claims that are needed")
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"aud\": \"other\"}",
                "{\"exp\": 1000}",
                "{\"exp\": null}",
                "{\"nbf\": 99999999999}",
                "{\"iss\": \"https://127.0.0.1:1\"}",
                "{\"sub\": \"\"}",
                "{\"sub\": 7}",
            })
    void rejectsWrongAudiencesAndValidityPeriods(String claims) {
        assertThat(authenticate(issuer.jwtConfigEntry(), claims)).isNull();
    }

    @Test
    void rejectsUnverifiedEmailClaim() {
        ObjectNode entry = issuerEntry("{\"claimMappings\": {\"username\": {\"claim\": \"email\", \"prefix\": \"\"}}}");

        assertThat(authenticate(entry, "{\"email\": \"o@acme.io\", \"email_verified\": true}"))
                .isNotNull();
        assertThat(authenticate(entry, "{\"email\": \"o@acme.io\", \"email_verified\": false}"))
                .isNull();
    }

    @Test
    void cachesAndRotatesKeys() {
        try (ReloadingJwtAuthenticator authenticator =
                authenticatorFor(() -> TestIssuer.configurationJson(issuer.jwtConfigEntry()))) {
            int before = issuer.requestCount();
            assertThat(usernameOf(authenticator, issuer.issueToken("{}"))).isEqualTo("olga");
            int afterFirstFetch = issuer.requestCount();
            assertThat(usernameOf(authenticator, issuer.issueToken("{\"sub\": \"ole\"}")))
                    .isEqualTo("ole");
            assertThat(issuer.requestCount()).isEqualTo(afterFirstFetch);

            issuer.rotateKey();
            assertThat(usernameOf(authenticator, issuer.issueToken("{\"sub\": \"oda\"}")))
                    .isEqualTo("oda");
            assertThat(usernameOf(authenticator, issuer.issueToken("{\"jti\": \"2\"}")))
                    .isEqualTo("olga");
            assertThat(issuer.requestCount()).as("once more").isEqualTo(afterFirstFetch + afterFirstFetch - before);
        }
    }

    @Test
    void reloadsTheFileAndIgnoresInvalidUpdates() throws Exception {
        String[] file = {TestIssuer.configurationJson()};
        AtomicInteger reads = new AtomicInteger();
        try (ReloadingJwtAuthenticator authenticator = authenticatorFor(() -> {
            reads.incrementAndGet();
            return file[0];
        })) {
            assertThat(usernameOf(authenticator, issuer.issueToken("{}"))).isNull();
            assertThat(authenticator.allowsAnonymous("/api")).isTrue();

            file[0] = TestIssuer.configurationJson(issuer.jwtConfigEntry())
                    .replace(
                            "\"jwt\"",
                            "\"anonymous\":{\"enabled\":true,\"conditions\":[{\"path\":\"/livez\"}]},\"jwt\"");
            awaitCondition(() -> usernameOf(authenticator, issuer.issueToken("{}")) != null);
            assertThat(authenticator.allowsAnonymous("/livez")).isTrue();
            assertThat(authenticator.allowsAnonymous("/api")).isFalse();

            file[0] = "kind: Nonsense";
            reads.set(0);
            awaitCondition(() -> reads.get() >= 2);
            assertThat(usernameOf(authenticator, issuer.issueToken("{}"))).isEqualTo("olga");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"issuer\": {\"url\": \"http://i\"}} | jwt[0].issuer.url: Invalid value: \"http://i\": URL scheme must be https",
                "{\"issuer\": {\"url\": \"https://u:p@i\"}} | jwt[0].issuer.url: Invalid value: URL must not contain a username",
                "{\"issuer\": {\"url\": \"https://kubernetes.default.svc\"}} | must differ from this server's service account issuer",
                "{\"issuer\": {\"audience\": [\"x\"]}} | jwt[0].issuer.audience: Forbidden: unknown field; known fields are audience",
                "{\"issuer\": {\"audiences\": []}} | at least one jwt[0].issuer.audiences is required",
                "{\"issuer\": {\"audiences\": [\"a\", \"b\"]}} | audienceMatchPolicy must be MatchAny for multiple audiences",
                "{\"issuer\": {\"audiences\": \"a\"}} | jwt[0].issuer.audiences: Invalid value: must be a list",
                "{\"issuer\": {\"certificateAuthority\": \"/ca.pem\"}} | must contain PEM certificates, not a file name",
                "{\"claimMappings\": {}} | jwt[0].claimMappings.username: Required value: claim or expression is required",
                "{\"claimMappings\": {\"username\": {\"claim\": \"sub\"}}} | prefix is required when claim is set",
                "{\"claimMappings\": {\"username\": {\"expression\": \"claims.\"}}} | jwt[0].claimMappings.username.expression: Invalid value: \"claims.\": compilation failed",
                "{\"claimMappings\": {\"username\": {\"expression\": \"claims.email\"}}} | claims.email_verified must also be used",
                "{\"claimValidationRules\": [{\"expression\": \"'a'\"}]} | must evaluate to bool, not string",
                "{\"claimValidationRules\": [{}]} | jwt[0].claimValidationRules[0]: Required value: claim or expression is required",
                "{\"userValidationRules\": [{\"expression\": \"user.name == ''\"}]} | undefined field 'name'",
            })
    void reportsErrorsWithFieldPath(String change, String problem) {
        assertThatThrownBy(() -> AuthenticationConfiguration.parse(
                        TestIssuer.configurationJson(issuerEntry(change)), Clock.systemUTC()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | the file contains no AuthenticationConfiguration",
                "'a: [' | invalid YAML",
                "'kind: A' | apiVersion: Unsupported value",
                "'apiVersion: apiserver.config.k8s.io/v1' | kind: Unsupported value",
            })
    void rejectsAFileOfAnotherKind(String text, String problem) {
        assertThatThrownBy(() -> AuthenticationConfiguration.parse(text, Clock.systemUTC()))
                .hasMessageContaining(problem);
    }

    @Test
    void rejectsDuplicateIssuers() {
        assertThatThrownBy(() -> AuthenticationConfiguration.parse(
                        TestIssuer.configurationJson(issuer.jwtConfigEntry(), issuer.jwtConfigEntry()),
                        Clock.systemUTC()))
                .hasMessage("jwt[1].issuer.url: Duplicate value: \"" + issuer.url() + "\"");
    }

    /** Returns the issuer's entry with these fields replaced. The fields of {@code issuer} are merged. */
    private ObjectNode issuerEntry(String change) {
        ObjectNode entry = issuer.jwtConfigEntry();
        ObjectNode changes = Json.parseObject(change.getBytes(StandardCharsets.UTF_8));
        if (changes.remove("issuer") instanceof ObjectNode issuerChanges) {
            entry.withObjectProperty("issuer").setAll(issuerChanges);
        }
        entry.setAll(changes);
        return entry;
    }

    private @Nullable Caller authenticate(ObjectNode entry, String... claims) {
        UnionAuthenticator all = new UnionAuthenticator(
                List.of(AuthenticationConfiguration.parse(TestIssuer.configurationJson(entry), Clock.systemUTC())));
        TokenUser tokenUser = all.review(issuer.issueToken(claims), List.of(), unused -> {});
        return tokenUser == null ? null : tokenUser.caller();
    }

    private static ReloadingJwtAuthenticator authenticatorFor(Supplier<String> file) {
        return ReloadingJwtAuthenticator.start(file, Clock.systemUTC(), POLL_INTERVAL);
    }

    private static @Nullable String usernameOf(ReloadingJwtAuthenticator authenticator, String token) {
        TokenUser tokenUser = new UnionAuthenticator(List.of(authenticator)).review(token, List.of(), unused -> {});
        return tokenUser == null ? null : tokenUser.caller().name();
    }

    private static void awaitCondition(Supplier<Boolean> condition) {
        Await.atMost(Duration.ofSeconds(10)).until(condition::get);
    }
}
