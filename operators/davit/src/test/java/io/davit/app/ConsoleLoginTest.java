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

    private static final String WHO_AM_I = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(30);
    private static final Pattern CSRF_TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)\"");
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
    private static URI console;

    private static Path caFile;
    private static Path kubeconfig;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        issuer = new AuthorizationServer(directory);
        authenticator = ReloadingJwtAuthenticator.watch(ConsoleLoginTest::configuration, CLOCK);
        store = MemoryStore.create();
        server = startServer();
        issuer.register("console", AuthorizationServer.SECRET, server.url() + Console.PATH);
        issuer.register("public", "", server.url() + Console.PATH);
        consoleClient = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(KEYRING.authority()), null))
                .build();
        issuerClient = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(issuer.ca()), null))
                .cookieHandler(new CookieManager())
                .build();
        caFile = Files.writeString(directory.resolve("ca.crt"), Pem.certificates(List.of(issuer.ca())));
        kubeconfig = Files.writeString(
                directory.resolve("kubeconfig"), server.kubeconfig().text());
        signInAtTheIssuer();
    }

    private static DavitServer startServer() {
        return DavitServer.start(Console.addTo(
                DavitServerOptions.of(store, KEYRING).withClock(CLOCK).withAuthenticators(List.of(authenticator)),
                (_, _, visitor) -> Json.object().put("user", visitor.caller().name()),
                new CurrentProvider()));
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
        issuer.failAt("");
        console = server.url();
        useClient("console", AuthorizationServer.SECRET);
        customizeIdTokens(_ -> {});
        issuer.idTokenGrants().clear();
    }

    @Test
    void signsInAsTheUserThatTheAuthenticatorMapsTheIdTokenTo() {
        Attempt attempt = attempt();
        Query request = Query.parse(attempt.location.getRawQuery());

        String[] session = session(complete(attempt.pending, attempt.response));

        assertThat(request.firstValue("code_challenge_method")).isEqualTo("S256");
        assertThat(request.firstValue("scope")).isEqualTo("openid");
        assertThat(request.firstValue("redirect_uri")).isEqualTo(server.url() + "/console/callback");
        assertThat(send("POST", WHO_AM_I, session).body())
                .contains("\"username\":\"acme:jane\"", "\"groups\":[\"acme:dev\",\"system:authenticated\"]");
        assertThat(send("GET", "/console/ask/who", session).body()).contains("acme:jane");
        assertThat(send("POST", Console.CODE_PATH, session).statusCode()).isEqualTo(401);
    }

    @Test
    void refreshesOnceForConcurrentRequestsAndAppliesNewGroups() {
        String[] session = signIn();
        customizeIdTokens(claims -> claims.claim("groups", List.of("ops")));

        for (int round = 0; round < 2; round++) {
            clockOffset = clockOffset.plus(TOKEN_LIFETIME);
            List<CompletableFuture<HttpResponse<String>>> requests = Stream.generate(
                            () -> consoleClient.sendAsync(request("POST", WHO_AM_I, session), BodyHandlers.ofString()))
                    .limit(5)
                    .toList();
            assertThat(requests)
                    .allSatisfy(each -> assertThat(each.join().body()).contains("acme:ops"));
        }

        assertThat(issuer.idTokenGrants()).containsExactly("authorization_code", "refresh_token", "refresh_token");
    }

    @Test
    void serversShareLoginsAndRefreshOnlyOnce() {
        try (DavitServer other = startServer()) {
            Attempt attempt = attempt();
            console = other.url();
            String[] session = session(complete(attempt.pending, attempt.response));
            clockOffset = TOKEN_LIFETIME;

            List<CompletableFuture<HttpResponse<String>>> requests = new ArrayList<>();
            for (DavitServer each : List.of(server, other, server, other)) {
                console = each.url();
                requests.add(consoleClient.sendAsync(request("POST", WHO_AM_I, session), BodyHandlers.ofString()));
            }

            assertThat(requests)
                    .allSatisfy(each -> assertThat(each.join().body()).contains("acme:jane"));
            assertThat(issuer.idTokenGrants()).containsExactly("authorization_code", "refresh_token");
            send("DELETE", "/console/session", session);
            console = server.url();
            assertInvalidated(session);
        }
    }

    @ParameterizedTest
    @CsvSource({"/oauth2/token", "/.well-known/openid-configuration"})
    void aSessionOutlastsAnOutageOfTheIssuer(String path) {
        String[] session = signIn();
        issuer.failAt(path);
        clockOffset = TOKEN_LIFETIME;

        assertThat(message(send("POST", WHO_AM_I, session), 503)).contains("503");
        assertThat(send("GET", "/console/session", session).body()).contains("\"signedIn\":true");

        issuer.failAt("");
        clockOffset = clockOffset.plusSeconds(3);
        assertThat(send("POST", WHO_AM_I, session).body()).contains("acme:jane");
    }

    @Test
    void requestsOfflineAccessWithConsentAndContinuesIfDenied() {
        provider = new OidcProvider(
                new OidcSettings(issuer.url(), "console", AuthorizationServer.SECRET, List.of("offline_access"), false),
                authenticator::issuers,
                CLOCK);

        Attempt denied = attempt();
        Attempt second = attempt(complete(denied.pending, denied.response));

        assertThat(denied.location)
                .hasParameter("scope", "openid offline_access")
                .hasParameter("prompt", "consent");
        assertThat(second.location).hasParameter("scope", "openid").hasNoParameter("prompt");
        assertThat(send("POST", WHO_AM_I, session(complete(second.pending, second.response)))
                        .body())
                .contains("acme:jane");
    }

    @ParameterizedTest
    @CsvSource({"Origin, https://proxy.example", "X-Forwarded-Host, proxy.example"})
    void redirectsBackToTheProxy(String header, String value) {
        JsonNode started =
                Json.parse(send("POST", "/console/login", header, value).body());

        assertThat(URI.create(started.path("location").asString()))
                .hasParameter("redirect_uri", "https://proxy.example/console/callback");
    }

    @Test
    void endsTheSessionIfTheIssuerRejectsTheRefreshToken() {
        String[] session = signIn();
        issuer.removeLastAuthorization();

        clockOffset = TOKEN_LIFETIME;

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
        assertThat(message(send("POST", "/console/login"), 503))
                .isEqualTo(issuer.url() + " is no longer in the server's authentication configuration");
    }

    @Test
    void withoutARefreshTokenAPublicClientsSessionEndsWithTheIdToken() {
        useClient("public", "");
        String[] session = signIn();
        assertThat(send("POST", WHO_AM_I, session).body()).contains("acme:jane");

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
    void rejectsTheResponseToAnotherLogin() {
        Attempt mine = attempt();
        Attempt other = attempt();
        String otherCode = "code=" + Query.parse(other.response).firstValue("code");

        assertThat(message(complete(mine.pending, other.response), 401)).contains("its state differs");
        assertThat(message(complete(mine.pending, otherCode + "&state=" + mine.state()), 401))
                .as("PKCE")
                .contains("rejected the token request: invalid_grant");
    }

    @Test
    void rejectsAnIdTokenWithAnotherNonceOrForAnotherClient() {
        customizeIdTokens(claims -> claims.claim("nonce", "of-another-login"));
        assertThat(failure()).contains("invalid_nonce");

        customizeIdTokens(claims -> claims.audience(List.of("public")));
        assertThat(failure()).contains("the ID token was rejected", "aud");
    }

    @Test
    void rejectsALoginThatIsReplayedUnknownOrExpired() {
        Attempt used = attempt();
        session(complete(used.pending, used.response));
        assertThat(message(complete(used.pending, used.response), 401)).contains("invalid_grant");

        Attempt attempt = attempt();
        for (String unknown : List.of("", "%", "AAAA", "AAAA" + attempt.pending)) {
            assertThat(message(complete(unknown, attempt.response), 401)).contains("did not start the login");
        }

        clockOffset = Duration.ofMinutes(16);
        assertThat(message(complete(attempt.pending, attempt.response), 401)).contains("more than 15 minutes");
    }

    @Test
    void reportsTheIssuersError() {
        Attempt attempt = attempt();
        String state = "state=" + attempt.state();

        assertThat(message(complete(attempt.pending, state + "&error=access_denied&error_description=Not+you"), 401))
                .isEqualTo(issuer.url() + " denied the login: access_denied (Not you)");
        assertThat(message(complete(attempt.pending, state), 401)).endsWith("returned no authorization code");
    }

    @Test
    void reportsAWrongClientSecret() {
        useClient("console", "outdated");

        assertThat(failure()).isEqualTo(issuer.url() + " rejected the console's client ID or secret");
    }

    @Test
    void reportsTheRuleThatRejectsTheUser() {
        customizeIdTokens(claims -> claims.claim("groups", List.of("guests")));

        assertThat(failure()).isEqualTo("the ID token was rejected: a validation rule failed: no guests");
    }

    @Test
    void reportsAnIssuerWhoseCertificateIsNotTrusted() {
        String untrusting = configuration().replaceFirst("certificateAuthority: .*", "");
        try (ReloadingJwtAuthenticator other = ReloadingJwtAuthenticator.watch(() -> untrusting, CLOCK)) {
            provider = new OidcProvider(
                    new OidcSettings(issuer.url(), "console", "", List.of(), false), other::issuers, CLOCK);

            assertThat(message(send("POST", "/console/login"), 503))
                    .startsWith("OpenID Connect discovery failed: cannot reach " + issuer.url())
                    .contains("certification path");
        }
    }

    @Test
    void reportsThatAClientCertificateTakesPrecedence() {
        try (HttpClient administrator = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(KEYRING.authority()), KEYRING.administrator()))
                .build()) {
            assertThat(message(send(administrator, request("POST", "/console/login")), 409))
                    .contains("already authenticates this browser as \"kubernetes-admin\"");
        }
    }

    @Test
    void davitConsoleUsesTheIdTokenAndNotTheKubeconfigsCertificate() {
        try (RunningConsole local = davitConsole("local")) {
            assertThat(local.output()).contains("must allow the redirect URI " + local.url() + "callback");
            assertThat(send("POST", WHO_AM_I).statusCode()).isEqualTo(401);

            String[] session = signIn();

            assertThat(send("POST", WHO_AM_I, session).body()).contains("\"username\":\"acme:jane\"");
            assertThat(send("GET", "/console/ask/node?name=a", session).body()).contains("acme:jane", "forbidden");
            send("DELETE", "/console/session", session);
            assertInvalidated(session);
        }
    }

    @Test
    void davitConsoleReportsThatTheClusterRejectsTheIdToken() {
        try (RunningConsole _ = davitConsole("unknown")) {
            assertThat(failure())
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
    void aLocalConsoleForwardsTheRefreshedIdToken() {
        useClient("local", "another-secret");
        LocalConsole.Cluster cluster = new LocalConsole.Cluster(
                server.url(), ClientTls.trusting(List.of(KEYRING.authority()), null), () -> "");
        try (LocalConsole local = LocalConsole.withLogin(cluster, 0, (_, _, _) -> Json.object(), provider)) {
            console = local.url();
            issuer.register("local", "another-secret", console.toString());
            // The console uses the system clock, for which the first token has expired.
            clockOffset = TOKEN_LIFETIME.negated();
            customizeIdTokens(claims -> claims.issuedAt(CLOCK.instant()));
            String[] session = signIn();
            String[] revoked = signIn();
            issuer.removeLastAuthorization();

            clockOffset = Duration.ZERO;

            assertThat(send("POST", WHO_AM_I, session).body()).contains("acme:jane");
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
    private record Attempt(URI location, String pending, String response) {

        String state() {
            return Query.parse(response).firstValue("state");
        }
    }

    private static final class CurrentProvider implements IdentityProvider {

        @Override
        public String name() {
            return provider.name();
        }

        @Override
        public Redirect start(String redirectUri, boolean silent) {
            return provider.start(redirectUri, silent);
        }

        @Override
        public Step completeLogin(String pending, Query response) {
            return provider.completeLogin(pending, response);
        }

        @Override
        public Caller user(Tokens tokens) {
            return provider.user(tokens);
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

    private static String configuration() {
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
                """.formatted(issuer.url(), Json.quote(Pem.certificates(List.of(issuer.ca()))));
    }

    /** Starts the command as a public client, with the administrator's kubeconfig, and directs requests to it. */
    private static RunningConsole davitConsole(String client) {
        RunningConsole local = new RunningConsole(
                "--kubeconfig=" + kubeconfig,
                "--oidc-issuer-url=" + issuer.url(),
                "--oidc-client-id=" + client,
                "--oidc-ca-file=" + caFile);
        issuer.register(client, "", local.url());
        console = URI.create(local.url());
        return local;
    }

    private static void useClient(String id, String secret) {
        provider = new OidcProvider(
                new OidcSettings(issuer.url(), id, secret, List.of(), false),
                () -> isIssuerConfigured ? authenticator.issuers() : List.of(),
                CLOCK);
    }

    private static void customizeIdTokens(Consumer<JwtClaimsSet.Builder> customizer) {
        issuer.customize(
                claims -> customizer.accept(claims.expiresAt(CLOCK.instant().plus(TOKEN_LIFETIME))));
    }

    private static void signInAtTheIssuer() {
        URI page = URI.create(issuer.url() + "/login");
        String token = CSRF_TOKEN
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

    private static Attempt attempt() {
        return attempt(send("POST", "/console/login"));
    }

    private static Attempt attempt(HttpResponse<String> redirect) {
        JsonNode started = Json.parse(redirect.body());
        URI location = URI.create(started.required("location").asString());
        String callback = send(issuerClient, HttpRequest.newBuilder(location).build())
                .headers()
                .firstValue("Location")
                .orElseThrow();
        return new Attempt(
                location,
                started.path("pending").asString(),
                URI.create(callback).getRawQuery());
    }

    private static HttpResponse<String> complete(String pending, String response) {
        return send("POST", "/console/callback", "Davit-Console-Login", pending, "Davit-Console-Callback", response);
    }

    private static String[] signIn() {
        Attempt attempt = attempt();
        return session(complete(attempt.pending, attempt.response));
    }

    private static String failure() {
        Attempt attempt = attempt();
        return message(complete(attempt.pending, attempt.response), 401);
    }

    /** Returns the headers of a signed-in page. */
    private static String[] session(HttpResponse<String> signedIn) {
        assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
        return new String[] {
            "Cookie",
            signedIn.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0],
            "Davit-Console-Key",
            Json.parse(signedIn.body()).path("key").asString()
        };
    }

    private static void assertInvalidated(String[] session) {
        assertThat(send("POST", WHO_AM_I, session).statusCode()).isEqualTo(401);
        assertThat(send("GET", "/console/session", session).body()).contains("\"signedIn\":false");
    }

    private static String message(HttpResponse<String> rejected, int status) {
        assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(status);
        assertThat(rejected.headers().firstValue("Set-Cookie")).isEmpty();
        return Json.parse(rejected.body()).path("message").asString();
    }

    private static HttpRequest request(String method, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(console.resolve(path))
                .header("Content-Type", "application/json")
                .method(method, path.equals(WHO_AM_I) ? BodyPublishers.ofString("{}") : BodyPublishers.noBody());
        return (headers.length == 0 ? request : request.headers(headers)).build();
    }

    private static HttpResponse<String> send(String method, String path, String... headers) {
        return send(consoleClient, request(method, path, headers));
    }

    private static HttpResponse<String> send(HttpClient client, HttpRequest request) {
        return client.sendAsync(request, BodyHandlers.ofString()).join();
    }
}
