package io.davit.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.jwt.ReloadingJwtAuthenticator;
import io.davit.apiserver.request.Query;
import io.davit.await.Await;
import io.davit.console.Console;
import io.davit.console.IdentityProvider;
import io.davit.console.LocalConsole;
import io.davit.console.oidc.OidcProvider;
import io.davit.console.oidc.OidcSettings;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import tools.jackson.databind.JsonNode;

/** The console's OpenID Connect login over HTTP, against Spring Authorization Server and with a clock that tests advance. */
@SuppressWarnings("NullAway.Init")
class ConsoleLoginTest {

    private static final String SELF_SUBJECT_REVIEW_PATH = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(30);
    private static final Pattern CSRF_TOKEN_PATTERN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)\"");
    private static final Keyring KEYRING = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());

    private static volatile Duration clockOffset = Duration.ZERO;
    private static final Clock CLOCK = ((InstantSource) () -> Instant.now().plus(clockOffset)).withZone(ZoneOffset.UTC);

    private static AuthorizationServer issuer;
    private static ReloadingJwtAuthenticator authenticator;
    private static Store store;
    private static DavitServer server;
    private static HttpClient issuerClient;
    private static HttpClient consoleClient;

    /** Lets the tests use several client registrations with one server. */
    private static volatile OidcProvider provider;

    private static volatile boolean isIssuerConfigured;

    /** Where requests are sent: the server, unless a test puts a local console in front of it. */
    private static URI consoleUrl;

    private static Path caFile;
    private static Path kubeconfig;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        issuer = new AuthorizationServer(directory);
        authenticator = ReloadingJwtAuthenticator.start(ConsoleLoginTest::authenticationConfiguration, CLOCK);
        store = MemoryStore.create();
        server = startServer();
        issuer.registerClient("console", AuthorizationServer.CLIENT_SECRET, server.url() + Console.PATH);
        issuer.registerClient("public", "", server.url() + Console.PATH);
        consoleClient = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(KEYRING.authority()), null))
                .build();
        issuerClient = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(issuer.caCertificate()), null))
                .cookieHandler(new CookieManager())
                .build();
        caFile = Files.writeString(directory.resolve("ca.crt"), Pem.certificates(List.of(issuer.caCertificate())));
        kubeconfig = Files.writeString(
                directory.resolve("kubeconfig"), server.kubeconfig().text());
        signInAtTheIssuer();
    }

    private static DavitServer startServer() {
        return DavitServer.start(Console.addTo(
                DavitServerOptions.of(store, KEYRING).withClock(CLOCK).withAuthenticators(List.of(authenticator)),
                (_, _, visitor) -> Json.object().put("user", visitor.caller().name()),
                new DelegatingIdentityProvider()));
    }

    @AfterAll
    static void stop() throws Exception {
        try (AuthorizationServer _ = issuer;
                Store _ = store;
                DavitServer _ = server;
                HttpClient _ = issuerClient) {
            consoleClient.close();
        }
    }

    @BeforeEach
    void reset() {
        clockOffset = Duration.ZERO;
        isIssuerConfigured = true;
        issuer.setUnavailablePath("");
        consoleUrl = server.url();
        useClient("console", AuthorizationServer.CLIENT_SECRET);
        customizeIdTokens(_ -> {});
        issuer.idTokenGrants().clear();
    }

    @Test
    void signsInAsUserMappedFromIdTokenClaims() {
        LoginAttempt attempt = startLoginAttempt();
        Query request = Query.parse(attempt.location.getRawQuery());

        String[] session = sessionHeaders(postCallback(attempt.pending, attempt.response));

        assertThat(request.firstValue("code_challenge_method")).isEqualTo("S256");
        assertThat(request.firstValue("scope")).isEqualTo("openid");
        assertThat(request.firstValue("redirect_uri")).isEqualTo(server.url() + "/console/callback");
        assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).body())
                .contains("\"username\":\"acme:jane\"", "\"groups\":[\"acme:dev\",\"system:authenticated\"]");
        assertThat(send("GET", "/console/ask/who", session).body()).contains("acme:jane");
        assertThat(send("POST", Console.SIGN_IN_CODE_PATH, session).statusCode())
                .isEqualTo(401);
    }

    @Test
    void refreshesOnceForConcurrentRequestsAndAppliesNewGroups() {
        String[] session = signIn();
        customizeIdTokens(claims -> claims.claim("groups", List.of("ops")));

        for (int round = 0; round < 2; round++) {
            clockOffset = clockOffset.plus(TOKEN_LIFETIME);
            List<CompletableFuture<HttpResponse<String>>> requests = Stream.generate(() -> consoleClient.sendAsync(
                            request("POST", SELF_SUBJECT_REVIEW_PATH, session), BodyHandlers.ofString()))
                    .limit(5)
                    .toList();
            assertThat(requests)
                    .allSatisfy(each -> assertThat(each.join().body()).contains("acme:ops"));
        }

        assertThat(issuer.idTokenGrants()).containsExactly("authorization_code", "refresh_token", "refresh_token");
    }

    @Test
    void refreshesSharedSessionOnceAcrossServers() {
        try (DavitServer other = startServer()) {
            LoginAttempt attempt = startLoginAttempt();
            consoleUrl = other.url();
            String[] session = sessionHeaders(postCallback(attempt.pending, attempt.response));
            clockOffset = TOKEN_LIFETIME;

            List<CompletableFuture<HttpResponse<String>>> requests = new ArrayList<>();
            for (DavitServer each : List.of(server, other, server, other)) {
                consoleUrl = each.url();
                requests.add(consoleClient.sendAsync(
                        request("POST", SELF_SUBJECT_REVIEW_PATH, session), BodyHandlers.ofString()));
            }

            assertThat(requests)
                    .allSatisfy(each -> assertThat(each.join().body()).contains("acme:jane"));
            assertThat(issuer.idTokenGrants()).containsExactly("authorization_code", "refresh_token");
            send("DELETE", "/console/session", session);
            consoleUrl = server.url();
            assertInvalidated(session);
        }
    }

    @ParameterizedTest
    @CsvSource({"/oauth2/token", "/.well-known/openid-configuration"})
    void keepsSessionDuringIssuerOutage(String path) {
        String[] session = signIn();
        issuer.setUnavailablePath(path);
        clockOffset = TOKEN_LIFETIME;

        assertThat(errorMessage(send("POST", SELF_SUBJECT_REVIEW_PATH, session), 503))
                .contains("503");
        assertThat(send("GET", "/console/session", session).body()).contains("\"signedIn\":true");

        issuer.setUnavailablePath("");
        clockOffset = clockOffset.plusSeconds(3);
        assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).body()).contains("acme:jane");
    }

    @Test
    void retriesLoginWithoutOfflineAccessIfDenied() {
        provider = new OidcProvider(
                new OidcSettings(
                        issuer.url(), "console", AuthorizationServer.CLIENT_SECRET, List.of("offline_access"), false),
                authenticator::issuers,
                CLOCK);

        LoginAttempt denied = startLoginAttempt();
        LoginAttempt second = startLoginAttempt(postCallback(denied.pending, denied.response));

        assertThat(denied.location)
                .hasParameter("scope", "openid offline_access")
                .hasParameter("prompt", "consent");
        assertThat(second.location).hasParameter("scope", "openid").hasNoParameter("prompt");
        assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, sessionHeaders(postCallback(second.pending, second.response)))
                        .body())
                .contains("acme:jane");
    }

    @ParameterizedTest
    @CsvSource({"Origin, https://proxy.example", "X-Forwarded-Host, proxy.example"})
    void usesReverseProxyHostInRedirectUri(String header, String value) {
        JsonNode started =
                Json.parse(send("POST", "/console/login", header, value).body());

        assertThat(URI.create(started.path("location").asString()))
                .hasParameter("redirect_uri", "https://proxy.example/console/callback");
    }

    /** A public client gets no refresh token. */
    @ParameterizedTest
    @CsvSource({"console", "public"})
    void endsTheSessionWithinAMinuteOfItsAccount(String client) {
        useClient(client, client.equals("public") ? "" : AuthorizationServer.CLIENT_SECRET);
        String[] session = signIn();
        clockOffset = Duration.ofMinutes(1);
        assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).body()).contains("acme:jane");
        issuer.removeLastAuthorization();

        clockOffset = Duration.ofMinutes(2);

        assertInvalidated(session);
    }

    @Test
    void endsTheSessionIfTheRefreshedTokenHasAnotherSubject() {
        String[] session = signIn();
        customizeIdTokens(claims -> claims.subject("joe"));

        clockOffset = TOKEN_LIFETIME;

        assertInvalidated(session);
    }

    @Test
    void endsTheSessionIfTheIssuerIsRemovedFromTheConfiguration() {
        String[] session = signIn();

        isIssuerConfigured = false;

        assertInvalidated(session);
        assertThat(errorMessage(send("POST", "/console/login"), 503))
                .isEqualTo(issuer.url() + " is no longer in the server's authentication configuration");
    }

    @Test
    void expiresPublicClientSessionWithIdToken() {
        useClient("public", "");
        String[] session = signIn();
        assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).body()).contains("acme:jane");

        clockOffset = TOKEN_LIFETIME;

        assertInvalidated(session);
    }

    @Test
    void signingOutRevokesTheRefreshTokenAndRevealsNoIdToken() {
        String[] session = signIn();
        assertThat(issuer.isLastRefreshTokenRevoked()).isFalse();

        assertThat(send("DELETE", "/console/session", session).body()).doesNotContain("location");

        assertInvalidated(session);
        Await.atMost(Duration.ofMinutes(1)).until(issuer::isLastRefreshTokenRevoked);
    }

    @Test
    void rejectsCallbackWithMismatchedStateOrPkceVerifier() {
        LoginAttempt mine = startLoginAttempt();
        LoginAttempt other = startLoginAttempt();
        String otherCode = "code=" + Query.parse(other.response).firstValue("code");

        assertThat(errorMessage(postCallback(mine.pending, other.response), 401))
                .contains("its state differs");
        assertThat(errorMessage(postCallback(mine.pending, otherCode + "&state=" + mine.state()), 401))
                .as("PKCE")
                .contains("rejected the token request: invalid_grant");
    }

    @Test
    void rejectsAnIdTokenWithAnotherNonceOrForAnotherClient() {
        customizeIdTokens(claims -> claims.claim("nonce", "of-another-login"));
        assertThat(loginFailureMessage()).contains("invalid_nonce");

        customizeIdTokens(claims -> claims.audience(List.of("public")));
        assertThat(loginFailureMessage()).contains("the ID token was rejected", "aud");
    }

    @Test
    void rejectsALoginThatIsReplayedUnknownOrExpired() {
        LoginAttempt used = startLoginAttempt();
        sessionHeaders(postCallback(used.pending, used.response));
        assertThat(errorMessage(postCallback(used.pending, used.response), 401)).contains("invalid_grant");

        LoginAttempt attempt = startLoginAttempt();
        for (String unknown : List.of("", "%", "AAAA", "AAAA" + attempt.pending)) {
            assertThat(errorMessage(postCallback(unknown, attempt.response), 401))
                    .contains("did not start the login");
        }

        clockOffset = Duration.ofMinutes(16);
        assertThat(errorMessage(postCallback(attempt.pending, attempt.response), 401))
                .contains("more than 15 minutes");
    }

    @Test
    void reportsTheIssuersError() {
        LoginAttempt attempt = startLoginAttempt();
        String state = "state=" + attempt.state();

        assertThat(errorMessage(
                        postCallback(attempt.pending, state + "&error=access_denied&error_description=Not+you"), 401))
                .isEqualTo(issuer.url() + " denied the login: access_denied (Not you)");
        assertThat(errorMessage(postCallback(attempt.pending, state), 401)).endsWith("returned no authorization code");
    }

    @Test
    void reportsAWrongClientSecret() {
        useClient("console", "outdated");

        assertThat(loginFailureMessage()).isEqualTo(issuer.url() + " rejected the console's client ID or secret");
    }

    @Test
    void reportsFailedUserValidationRule() {
        customizeIdTokens(claims -> claims.claim("groups", List.of("guests")));

        assertThat(loginFailureMessage()).isEqualTo("the ID token was rejected: a validation rule failed: no guests");
    }

    @Test
    void reportsAnIssuerWhoseCertificateIsNotTrusted() {
        String untrusting = authenticationConfiguration().replaceFirst("certificateAuthority: .*", "");
        try (ReloadingJwtAuthenticator other = ReloadingJwtAuthenticator.start(() -> untrusting, CLOCK)) {
            provider = new OidcProvider(
                    new OidcSettings(issuer.url(), "console", "", List.of(), false), other::issuers, CLOCK);

            assertThat(errorMessage(send("POST", "/console/login"), 503))
                    .startsWith("OpenID Connect discovery failed: cannot reach " + issuer.url())
                    .contains("certification path");
        }
    }

    @Test
    void reportsThatAClientCertificateTakesPrecedence() {
        try (HttpClient administrator = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(KEYRING.authority()), KEYRING.administrator()))
                .build()) {
            assertThat(errorMessage(send(administrator, request("POST", "/console/login")), 409))
                    .contains("already authenticates this browser as \"kubernetes-admin\"");
        }
    }

    @Test
    void davitConsoleUsesTheIdTokenAndNotTheKubeconfigsCertificate() {
        try (RunningConsole local = startDavitConsole("local")) {
            assertThat(local.output()).contains("must allow the redirect URI " + local.url() + "callback");
            assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH).statusCode()).isEqualTo(401);

            String[] session = signIn();

            assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).body()).contains("\"username\":\"acme:jane\"");
            assertThat(send("GET", "/console/ask/node?name=a", session).body()).contains("acme:jane", "forbidden");
            send("DELETE", "/console/session", session);
            assertInvalidated(session);
        }
    }

    @Test
    void davitConsoleReportsThatTheClusterRejectsTheIdToken() {
        try (RunningConsole _ = startDavitConsole("unknown")) {
            assertThat(loginFailureMessage())
                    .isEqualTo(server.url() + " rejected the ID token: check that its API server trusts the issuer "
                            + issuer.url() + " with the audience \"unknown\"");
        }
    }

    @Test
    void davitConsoleRunsNoCredentialPlugin(@TempDir Path directory) throws Exception {
        Path withPlugin = Files.writeString(directory.resolve("kubeconfig"), """
                current-context: a
                contexts: [{name: a, context: {cluster: a, user: a}}]
                clusters: [{name: a, cluster: {server: "%s"}}]
                users: [{name: a, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: ./missing}}}]
                """.formatted(server.url()));

        try (RunningConsole local = new RunningConsole(
                "--kubeconfig=" + withPlugin,
                "--oidc-issuer-url=" + issuer.url(),
                "--oidc-client-id=local",
                "--oidc-ca-file=" + caFile)) {
            assertThat(local.output()).contains("Sign in with 127.0.0.1");
        }
    }

    @Test
    void localConsoleForwardsRefreshedIdToken() {
        useClient("local", "another-secret");
        LocalConsole.DirectUpstream cluster = new LocalConsole.DirectUpstream(
                server.url(), ClientTls.trusting(List.of(KEYRING.authority()), null), () -> "");
        try (LocalConsole local =
                LocalConsole.startWithIdentityProvider(cluster, 0, (_, _, _) -> Json.object(), provider)) {
            consoleUrl = local.url();
            issuer.registerClient("local", "another-secret", consoleUrl.toString());
            // The console uses the system clock, for which the first token has expired.
            clockOffset = TOKEN_LIFETIME.negated();
            customizeIdTokens(claims -> claims.issuedAt(CLOCK.instant()));
            String[] session = signIn();
            String[] revoked = signIn();
            issuer.removeLastAuthorization();

            clockOffset = Duration.ZERO;

            assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).body()).contains("acme:jane");
            assertInvalidated(revoked);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--oidc-logout | requires both --oidc-issuer-url and --oidc-client-id",
                "--oidc-issuer-url=http://127.0.0.1 --oidc-client-id=a | URL scheme must be https",
                "--oidc-issuer-url=ISSUER --oidc-client-id=a | certification path",
                "--oidc-issuer-url=ISSUER --oidc-client-id=a --oidc-ca-file=none | none does not exist",
            })
    void davitConsoleReportsErrorsAtStartup(String options, String problem) {
        String line = "--kubeconfig=" + kubeconfig + " " + options.replace("ISSUER", issuer.url());
        try (RunningConsole local = new RunningConsole(line.split(" "))) {
            assertThat(local.output()).contains(problem).doesNotContain(" is at ");
        }
    }

    /** A login that the issuer has responded to. */
    private record LoginAttempt(URI location, String pending, String response) {

        String state() {
            return Query.parse(response).firstValue("state");
        }
    }

    private static final class DelegatingIdentityProvider implements IdentityProvider {

        @Override
        public String name() {
            return provider.name();
        }

        @Override
        public Redirect startLogin(String redirectUri, boolean silent) {
            return provider.startLogin(redirectUri, silent);
        }

        @Override
        public LoginStep completeLogin(String pending, Query response) {
            return provider.completeLogin(pending, response);
        }

        @Override
        public Caller authenticate(Tokens tokens) {
            return provider.authenticate(tokens);
        }

        @Override
        public Tokens refresh(Tokens tokens) {
            return provider.refresh(tokens);
        }

        @Override
        public void revoke(Tokens tokens) {
            provider.revoke(tokens);
        }

        @Override
        public Optional<String> logoutUrl(Tokens tokens, String returnUri) {
            return provider.logoutUrl(tokens, returnUri);
        }
    }

    private static String authenticationConfiguration() {
        return """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                jwt:
                - issuer:
                    url: %s
                    audiences: [console, public, local]
                    audienceMatchPolicy: MatchAny
                    certificateAuthority: %s
                  claimMappings:
                    username: {claim: sub, prefix: "acme:"}
                    groups: {claim: groups, prefix: "acme:"}
                  userValidationRules:
                  - {expression: "!('acme:guests' in user.groups)", message: no guests}
                """.formatted(issuer.url(), Json.quote(Pem.certificates(List.of(issuer.caCertificate()))));
    }

    /** Starts the command as a public client, with the administrator's kubeconfig, and directs requests to it. */
    private static RunningConsole startDavitConsole(String client) {
        RunningConsole local = new RunningConsole(
                "--kubeconfig=" + kubeconfig,
                "--oidc-issuer-url=" + issuer.url(),
                "--oidc-client-id=" + client,
                "--oidc-ca-file=" + caFile);
        issuer.registerClient(client, "", local.url());
        consoleUrl = URI.create(local.url());
        return local;
    }

    private static void useClient(String id, String secret) {
        provider = new OidcProvider(
                new OidcSettings(issuer.url(), id, secret, List.of(), false),
                () -> isIssuerConfigured ? authenticator.issuers() : List.of(),
                CLOCK);
    }

    private static void customizeIdTokens(Consumer<JwtClaimsSet.Builder> customizer) {
        issuer.customizeIdTokenClaims(
                claims -> customizer.accept(claims.expiresAt(CLOCK.instant().plus(TOKEN_LIFETIME))));
    }

    private static void signInAtTheIssuer() {
        URI page = URI.create(issuer.url() + "/login");
        String token = CSRF_TOKEN_PATTERN
                .matcher(
                        send(issuerClient, HttpRequest.newBuilder(page).build()).body())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String form =
                "username=jane&password=" + AuthorizationServer.PASSWORD + "&_csrf=" + URLEncoder.encode(token, UTF_8);
        send(
                issuerClient,
                HttpRequest.newBuilder(page)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form))
                        .build());
    }

    private static LoginAttempt startLoginAttempt() {
        return startLoginAttempt(send("POST", "/console/login"));
    }

    private static LoginAttempt startLoginAttempt(HttpResponse<String> redirect) {
        JsonNode started = Json.parse(redirect.body());
        URI location = URI.create(started.required("location").asString());
        String callback = send(issuerClient, HttpRequest.newBuilder(location).build())
                .headers()
                .firstValue("Location")
                .orElseThrow();
        return new LoginAttempt(
                location,
                started.path("pending").asString(),
                URI.create(callback).getRawQuery());
    }

    private static HttpResponse<String> postCallback(String pending, String response) {
        return send("POST", "/console/callback", "Davit-Console-Login", pending, "Davit-Console-Callback", response);
    }

    private static String[] signIn() {
        LoginAttempt attempt = startLoginAttempt();
        return sessionHeaders(postCallback(attempt.pending, attempt.response));
    }

    private static String loginFailureMessage() {
        LoginAttempt attempt = startLoginAttempt();
        return errorMessage(postCallback(attempt.pending, attempt.response), 401);
    }

    /** Returns the headers of a signed-in page. */
    private static String[] sessionHeaders(HttpResponse<String> signedIn) {
        assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
        return new String[] {
            "Cookie",
            signedIn.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0],
            "Davit-Console-Key",
            Json.parse(signedIn.body()).path("key").asString()
        };
    }

    private static void assertInvalidated(String[] session) {
        assertThat(send("POST", SELF_SUBJECT_REVIEW_PATH, session).statusCode()).isEqualTo(401);
        assertThat(send("GET", "/console/session", session).body()).contains("\"signedIn\":false");
    }

    private static String errorMessage(HttpResponse<String> rejected, int status) {
        assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(status);
        assertThat(rejected.headers().firstValue("Set-Cookie")).isEmpty();
        return Json.parse(rejected.body()).path("message").asString();
    }

    private static HttpRequest request(String method, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(consoleUrl.resolve(path))
                .header("Content-Type", "application/json")
                .method(
                        method,
                        path.equals(SELF_SUBJECT_REVIEW_PATH)
                                ? BodyPublishers.ofString("{}")
                                : BodyPublishers.noBody());
        return (headers.length == 0 ? request : request.headers(headers)).build();
    }

    private static HttpResponse<String> send(String method, String path, String... headers) {
        return send(consoleClient, request(method, path, headers));
    }

    private static HttpResponse<String> send(HttpClient client, HttpRequest request) {
        return client.sendAsync(request, BodyHandlers.ofString()).join();
    }
}
