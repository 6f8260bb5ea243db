package io.davit.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.apiserver.security.Credentials;
import io.davit.apiserver.security.Identity;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.FrontProxy;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signing in, and what a session and another site may do, over HTTP. */
@SuppressWarnings("NullAway.Init")
class ConsoleTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final String QUERY_PATH = "/console/ask/who";
    private static final String SESSION_PATH = "/console/session";
    private static final Set<String> VALID_TOKENS = ConcurrentHashMap.newKeySet();

    private static final Keyring PROXY_KEYS = Keyring.inMemory(HostNames.of(List.of("proxy")), Clock.systemUTC());

    /** The group of the account, by the value of a header. Null stands for an outage. */
    private static final Map<String, @Nullable String> ACCOUNTS = Collections.synchronizedMap(new HashMap<>());

    private static final String RBAC_PATH = "/apis/rbac.authorization.k8s.io/v1/";

    private static Store store;
    private static Keyring keyring;
    private static DavitServer server;
    private static HttpClient browserClient;
    private static HttpClient adminClient;

    @BeforeAll
    static void start() {
        keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        store = MemoryStore.create();
        DavitServerOptions options = DavitServerOptions.of(store, keyring)
                .withProxies(TrustedProxies.usual(List.of(PROXY_KEYS.authority())))
                .withAuthenticators(List.of(
                        credentials ->
                                VALID_TOKENS.contains(credentials.token()) ? Identity.of(Caller.of("jane")) : null,
                        ConsoleTest::identifyByHeader));
        server = DavitServer.start(Console.addTo(
                options,
                (topic, query, visitor) -> topic.equals("api")
                        ? Json.object().put("status", readStatus("Authorization", "Bearer " + visitor.token()))
                        : Json.object().put("user", visitor.caller().name())));
        browserClient = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
                .build();
        adminClient = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), keyring.administrator()))
                .build();
    }

    @AfterAll
    static void stop() {
        browserClient.shutdownNow();
        adminClient.close();
        server.close();
        store.close();
    }

    @Test
    void servesThePageAnonymouslyWithAStrictCsp() {
        HttpResponse<String> page = send(browserClient, "GET", "/console/");

        assertThat(page.body()).contains("<script type=\"module\" src=\"main.js\">");
        assertThat(header(page, "Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(send(browserClient, "GET", "/console/", "If-None-Match", header(page, "ETag"))
                        .statusCode())
                .isEqualTo(304);
        assertThat(header(send(browserClient, "GET", "/console"), "Location")).isEqualTo("/console/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"none.js", "../libraries.lock", "%2e%2e/ConsoleRoutes.class", "lib/none.js", "views/", "a%00.js"
            })
    void returns404ForPathsThatAreNotAssets(String name) {
        assertThat(send(browserClient, "GET", "/console/" + name).statusCode()).isEqualTo(404);
    }

    @Test
    void signsInAsClientCertificateUserWithOneTimeCode() {
        String code = requestCode();

        HttpResponse<String> signedIn =
                signInWithCode(code.toLowerCase(Locale.ROOT).replace("-", ""));

        assertThat(header(signedIn, "Set-Cookie"))
                .startsWith("__Host-")
                .contains("HttpOnly", "SameSite=Strict", "Secure");
        assertThat(send(browserClient, "GET", CONFIG_MAPS_PATH, sessionHeaders(signedIn))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(browserClient, "GET", QUERY_PATH, sessionHeaders(signedIn))
                        .body())
                .contains("kubernetes-admin");
        assertThat(signInWithCode(code).statusCode()).isEqualTo(401);
    }

    @Test
    void rejectsUnauthenticatedRequests() {
        assertThat(send(browserClient, "POST", Console.SIGN_IN_CODE_PATH).statusCode())
                .isEqualTo(401);
        assertThat(send(browserClient, "POST", SESSION_PATH).statusCode()).isEqualTo(401);
        assertThat(send(browserClient, "POST", SESSION_PATH, "Authorization", "Bearer wrong")
                        .statusCode())
                .isEqualTo(401);
        assertThat(send(browserClient, "GET", QUERY_PATH).statusCode()).isEqualTo(401);
    }

    @Test
    void requiresBothSessionCookieAndKeyHeader() {
        String[] session = sessionHeaders(signInWithCode(requestCode()));

        assertThat(send(browserClient, "GET", CONFIG_MAPS_PATH, session[0], session[1])
                        .body())
                .contains("system:anonymous");
        assertThat(send(browserClient, "GET", CONFIG_MAPS_PATH, session[2], session[3])
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void existingSessionCannotCreateAnotherSession() {
        String[] session = sessionHeaders(signInWithCode(requestCode()));
        String secret = "davit-console." + session[1].split("=")[1] + "." + session[3];

        assertThat(send(browserClient, "POST", Console.SIGN_IN_CODE_PATH, session)
                        .statusCode())
                .isEqualTo(401);
        assertThat(send(browserClient, "POST", SESSION_PATH, "Authorization", "Bearer " + secret)
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void appliesTokenPermissionsAndRevocationToSession() {
        VALID_TOKENS.add("janes");
        String[] session = sessionHeaders(send(browserClient, "POST", SESSION_PATH, "Authorization", "Bearer janes"));
        assertThat(send(browserClient, "GET", CONFIG_MAPS_PATH, session).body())
                .contains("User \\\"jane\\\" cannot list");

        VALID_TOKENS.remove("janes");

        assertThat(send(browserClient, "GET", CONFIG_MAPS_PATH, session).statusCode())
                .isEqualTo(401);
        assertThat(send(browserClient, "GET", QUERY_PATH, session).statusCode()).isEqualTo(401);
        assertThat(send(browserClient, "GET", SESSION_PATH, session).body()).contains("\"signedIn\":false");
    }

    @ParameterizedTest
    @CsvSource({"Authorization, Basic amFuZTpzZWNyZXQ=", "X-Api-Key, janes-key", "Cookie, login=jane"})
    void sessionFollowsItsAccountAndEndsWithIt(String header, String value) {
        ACCOUNTS.put(value, "system:masters");
        String code = Json.parse(send(browserClient, "POST", Console.SIGN_IN_CODE_PATH, header, value)
                        .body())
                .path("code")
                .asString();
        List<String[]> sessions = List.of(
                sessionHeaders(signInWithCode(code)),
                sessionHeaders(send(browserClient, "POST", SESSION_PATH, header, value)));

        for (String[] session : sessions) {
            assertThat(readStatus(session)).isEqualTo(200);
            ACCOUNTS.put(value, null);
            assertThat(readStatus(session)).as("during an outage").isEqualTo(401);
            ACCOUNTS.put(value, "interns");
            assertThat(readStatus(session)).as("in another group").isEqualTo(403);
            ACCOUNTS.remove(value);
            assertThat(send(browserClient, "GET", QUERY_PATH, session).statusCode())
                    .isEqualTo(401);
            ACCOUNTS.put(value, "system:masters");
            assertThat(readStatus(session))
                    .as("with a new account of that name")
                    .isEqualTo(401);
        }
    }

    @Test
    void sessionOfAProxysUserOnlyWorksThroughTheProxy() {
        try (HttpClient proxy = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(
                        List.of(keyring.authority()), PROXY_KEYS.client(FrontProxy.CLIENT, List.of())))
                .build()) {
            String[] user = {"X-Remote-User", "jane", "X-Remote-Group", "system:masters"};
            String[] session = sessionHeaders(send(proxy, "POST", SESSION_PATH, user));
            String[] both = Stream.of(user, session).flatMap(Stream::of).toArray(String[]::new);

            assertThat(send(proxy, "GET", "/console/ask/api", both).body()).contains("\"status\":200");
            assertThat(readStatus(session)).isEqualTo(401);
            assertThat(send(proxy, "POST", Console.SIGN_IN_CODE_PATH, user).body())
                    .contains("issues no code");
        }
    }

    @Test
    void sessionEndsWhenTheCaOfItsCertificateIsRemoved() {
        try (Store shared = MemoryStore.create();
                HttpClient jane = HttpClient.newBuilder()
                        .sslContext(ClientTls.trusting(List.of(keyring.authority()), PROXY_KEYS.administrator()))
                        .build()) {
            DavitServerOptions options = DavitServerOptions.of(shared, keyring);
            QueryHandler none = (topic, query, visitor) -> Json.object();
            String[] session;
            try (DavitServer before = DavitServer.start(
                    Console.addTo(options.withClientAuthorities(List.of(PROXY_KEYS.authority())), none))) {
                session = sessionHeaders(send(jane, "POST", before.url() + SESSION_PATH));
                assertThat(send(browserClient, "GET", before.url() + CONFIG_MAPS_PATH, session)
                                .statusCode())
                        .isEqualTo(200);
            }
            try (DavitServer after = DavitServer.start(Console.addTo(options, none))) {
                assertThat(send(browserClient, "GET", after.url() + CONFIG_MAPS_PATH, session)
                                .statusCode())
                        .isEqualTo(401);
            }
        }
    }

    /** Not in the default tier, because it waits for the periodic check. */
    @Tag("e2e")
    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void closesOnlyTheWatchesOfAnEndedSession(HttpClient.Version version) {
        Map<String, CompletableFuture<?>> watches = new HashMap<>();
        for (String key : List.of("stays", "leaves")) {
            ACCOUNTS.put(key, "system:masters");
            String[] session = sessionHeaders(send(browserClient, "POST", SESSION_PATH, "X-Api-Key", key));
            watches.put(key, watch(CONFIG_MAPS_PATH, version, session));
        }

        ACCOUNTS.remove("leaves");
        Await.atMost(Duration.ofMinutes(1)).until(Objects.requireNonNull(watches.get("leaves"))::isDone);

        assertThat(watches.get("stays")).isNotDone();
    }

    /** Not in the default tier, because it waits for the periodic check. */
    @Tag("e2e")
    @Test
    void closesOnlyTheWatchesThatTheUserOfACertificateMayNoLongerOpen() {
        String[] session = sessionHeaders(signInWithCertificate("lee"));
        Map<String, CompletableFuture<?>> watches = new HashMap<>();
        for (String resource : List.of("configmaps", "secrets")) {
            createAsAdministrator(RBAC_PATH + "clusterroles", """
                    {"metadata": {"name": "%1$s"}, "rules": [{"apiGroups": [""], "resources": ["%1$s"], "verbs": ["watch"]}]}
                    """.formatted(resource));
            createAsAdministrator(RBAC_PATH + "clusterrolebindings", """
                    {"metadata": {"name": "%1$s"}, "roleRef": {"kind": "ClusterRole", "name": "%1$s"},
                     "subjects": [{"kind": "User", "name": "lee"}]}
                    """.formatted(resource));
            watches.put(resource, watch("/api/v1/" + resource, HttpClient.Version.HTTP_2, session));
        }

        send(adminClient, "DELETE", RBAC_PATH + "clusterrolebindings/secrets");
        Await.atMost(Duration.ofMinutes(1)).until(Objects.requireNonNull(watches.get("secrets"))::isDone);

        assertThat(watches.get("configmaps")).isNotDone();
    }

    private static HttpResponse<String> signInWithCertificate(String user) {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), keyring.client(user, List.of())))
                .build()) {
            return send(client, "POST", SESSION_PATH);
        }
    }

    private static void createAsAdministrator(String path, String json) {
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        HttpResponse<String> response = adminClient
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /** Opens a watch. The result completes when it ends. */
    private static CompletableFuture<?> watch(String path, HttpClient.Version version, String[] session) {
        HttpRequest watch = HttpRequest.newBuilder(server.url().resolve(path + "?watch=true"))
                .version(version)
                .headers(session)
                .build();
        HttpResponse<Stream<String>> response = browserClient
                .sendAsync(watch, HttpResponse.BodyHandlers.ofLines())
                .join();
        assertThat(response.statusCode()).isEqualTo(200);
        return CompletableFuture.supplyAsync(response.body()::count, Thread::startVirtualThread);
    }

    @Test
    void signingOutEndsTheSession() {
        String[] session = sessionHeaders(signInWithCode(requestCode()));

        assertThat(header(send(browserClient, "DELETE", SESSION_PATH, session), "Set-Cookie"))
                .contains("Max-Age=0");

        assertThat(send(browserClient, "GET", CONFIG_MAPS_PATH, session).statusCode())
                .isEqualTo(401);
    }

    @Test
    void rejectsCrossSiteRequestsWithAClientCertificate() {
        String mozilla = "Mozilla/5.0";
        String serverOrigin = server.url().toString();

        assertThat(List.of(
                        send(
                                adminClient,
                                "POST",
                                CONFIG_MAPS_PATH,
                                "Sec-Fetch-Site",
                                "cross-site",
                                "Sec-Fetch-Dest",
                                "document"),
                        send(adminClient, "POST", Console.SIGN_IN_CODE_PATH, "Sec-Fetch-Site", "same-site"),
                        send(
                                adminClient,
                                "GET",
                                CONFIG_MAPS_PATH,
                                "Origin",
                                "https://other.example",
                                "User-Agent",
                                mozilla)))
                .allSatisfy(rejected -> assertThat(rejected.body()).contains("cross-site requests are forbidden"));
        assertThat(List.of(
                        send(
                                adminClient,
                                "GET",
                                CONFIG_MAPS_PATH,
                                "Sec-Fetch-Site",
                                "cross-site",
                                "Sec-Fetch-Dest",
                                "document"),
                        send(adminClient, "GET", CONFIG_MAPS_PATH, "Origin", serverOrigin, "User-Agent", mozilla),
                        send(
                                adminClient,
                                "GET",
                                CONFIG_MAPS_PATH,
                                "Origin",
                                "https://proxy.example",
                                "X-Forwarded-Host",
                                "proxy.example",
                                "User-Agent",
                                mozilla),
                        send(
                                adminClient,
                                "GET",
                                CONFIG_MAPS_PATH,
                                "Origin",
                                "http://localhost",
                                "User-Agent",
                                "Go-http-client")))
                .allSatisfy(allowed -> assertThat(allowed.statusCode()).isEqualTo(200));
    }

    @Test
    void localConsoleRequiresSignInCode() {
        List<String> issuedCodes = new CopyOnWriteArrayList<>();
        try (LocalConsole local = startLocalConsole(server.url(), issuedCodes)) {
            String root = local.url().resolve("/").toString().replaceAll("/$", "");
            assertThat(send(browserClient, "GET", root + CONFIG_MAPS_PATH).statusCode())
                    .isEqualTo(401);
            assertThat(send(browserClient, "POST", root + SESSION_PATH).statusCode())
                    .isEqualTo(401);
            assertThat(send(browserClient, "POST", root + Console.SIGN_IN_CODE_PATH)
                            .statusCode())
                    .isEqualTo(401);

            String[] session = sessionHeaders(
                    send(browserClient, "POST", root + SESSION_PATH, "Davit-Console-Code", local.createSignInCode()));

            assertThat(send(browserClient, "GET", root + CONFIG_MAPS_PATH, session)
                            .body())
                    .contains("ConfigMapList");
            assertThat(send(browserClient, "POST", root + Console.SIGN_IN_CODE_PATH, session)
                            .statusCode())
                    .isEqualTo(401);
            assertThat(issuedCodes).hasSize(1);
        }
    }

    @Test
    void localConsoleVerifiesApiServerHostname() {
        Keyring other = Keyring.inMemory(HostNames.of(List.of("other.example")), Clock.systemUTC());
        try (Store empty = MemoryStore.create();
                DavitServer misnamed = DavitServer.start(DavitServerOptions.of(empty, other));
                LocalConsole local = new LocalConsole(
                        new LocalConsole.DirectUpstream(
                                misnamed.url(),
                                ClientTls.trusting(List.of(other.authority()), other.administrator()),
                                () -> ""),
                        0,
                        (topic, query, visitor) -> Json.object(),
                        unused -> {})) {
            String[] session = sessionHeaders(send(
                    browserClient, "POST", local.url() + "session", "Davit-Console-Code", local.createSignInCode()));

            HttpResponse<String> rejected = send(
                    browserClient, "GET", local.url().resolve(CONFIG_MAPS_PATH).toString(), session);

            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.body()).contains("cannot reach " + misnamed.url(), "127.0.0.1 found");
        }
    }

    private static LocalConsole startLocalConsole(URI cluster, List<String> issuedCodes) {
        return new LocalConsole(
                new LocalConsole.DirectUpstream(
                        cluster, ClientTls.trusting(List.of(keyring.authority()), keyring.administrator()), () -> ""),
                0,
                (topic, query, visitor) -> Json.object(),
                issuedCodes::add);
    }

    private static @Nullable Identity identifyByHeader(Credentials credentials) {
        return Stream.of("Authorization", "X-Api-Key", "Cookie")
                .flatMap(name -> credentials.headers().getOrEmpty(name).stream())
                .filter(ACCOUNTS::containsKey)
                .map(value -> Identity.of(Caller.of("jane", Objects.requireNonNull(ACCOUNTS.get(value), "outage"))))
                .findFirst()
                .orElse(null);
    }

    private static int readStatus(String... headers) {
        return send(browserClient, "GET", CONFIG_MAPS_PATH, headers).statusCode();
    }

    private static String requestCode() {
        return Json.parse(send(adminClient, "POST", Console.SIGN_IN_CODE_PATH).body())
                .path("code")
                .asString();
    }

    private static HttpResponse<String> signInWithCode(String code) {
        return send(browserClient, "POST", SESSION_PATH, "Davit-Console-Code", code);
    }

    /** The headers of a signed-in page. */
    private static String[] sessionHeaders(HttpResponse<String> signedIn) {
        return new String[] {
            "Cookie",
            header(signedIn, "Set-Cookie").split(";")[0],
            SessionManager.SESSION_KEY_HEADER,
            Json.parse(signedIn.body()).path("key").asString()
        };
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }

    private static HttpResponse<String> send(HttpClient client, String method, String target, String... headers) {
        List<String> all = new ArrayList<>(List.of("Accept", "*/*"));
        all.addAll(List.of(headers));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(target.startsWith("/") ? server.url() + target : target))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .headers(all.toArray(String[]::new))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
