package io.davit.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.Identity;
import io.davit.app.Davit;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** With the same kubeconfig, commands, the console and operators reach a server as the same user as kubectl. */
@Tag("e2e")
@SuppressWarnings("NullAway.Init")
class KubeconfigsAsKubectlTest {

    private static final String SELF_SUBJECT_REVIEW_PATH = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    private static final ObjectNode SELF_SUBJECT_REVIEW =
            Json.object().put("apiVersion", "authentication.k8s.io/v1").put("kind", "SelfSubjectReview");
    private static final String NAMESPACES_PATH = "/api/v1/namespaces";

    /** Each token authenticates an administrator of the same name. */
    private static final Set<String> VALID_TOKENS = ConcurrentHashMap.newKeySet();

    private static Keyring keyring;
    private static Store store;
    private static DavitServer server;
    private static TunnelProxy proxy;

    /** Reserves a port that refuses connections. */
    private static Socket closedPortSocket;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws IOException {
        keyring = Keyring.inMemory(HostNames.of(List.of("127.0.0.1", "api.example.test")), Clock.systemUTC());
        store = MemoryStore.create();
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withAuthenticators(List.of(credentials -> VALID_TOKENS.contains(credentials.token())
                        ? Identity.of(Caller.of(credentials.token(), Keyring.ADMINISTRATORS))
                        : null)));
        proxy = new TunnelProxy(server.url().getPort());
        closedPortSocket = new Socket();
        closedPortSocket.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterAll
    static void stop() throws IOException {
        closedPortSocket.close();
        proxy.close();
        server.close();
        store.close();
    }

    @BeforeEach
    void writeCredentials() throws IOException {
        VALID_TOKENS.addAll(List.of("ada", "bob", "eve"));
        Files.writeString(directory.resolve("ca.crt"), Pem.certificates(List.of(keyring.authority())));
        Files.writeString(
                directory.resolve("client.crt"), keyring.administrator().certificatePem());
        Files.writeString(
                directory.resolve("client.key"), keyring.administrator().keyPem());
        Files.writeString(directory.resolve("token"), "bob\n");
        Path login = Files.writeString(directory.resolve("login"), """
                #!/bin/sh
                printf '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "%s"}}' \\
                  "$(cat "$(dirname "$0")/token")"
                """);
        assertThat(login.toFile().setExecutable(true)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            server: $URL                                                          | client-certificate: client.crt, client-key: client.key | | kubernetes-admin
            server: $URL                                                          | token: ada, tokenFile: token |                 | bob
            server: $URL                                                          | token: ada, exec: null       |                 | ada
            server: $URL                                                          | $EXEC                        |                 | bob
            server: $URL                                                          | token: ada, $EXEC            |                 | ada
            server: $URL                                                          | token: ada, as: carol        |                 | carol
            server: $URL | token: ada, as: carol, as-uid: '7', as-groups: [a, b], as-user-extra: {example.com/team: [x]} | | carol
            server: $URL                                                          | token: ada, as: carol        | --as=dave       | dave
            server: $URL                                                          | token: ada                   | --context=other | eve
            server: 'https://localhost:$PORT', tls-server-name: api.example.test  | client-certificate: client.crt, client-key: client.key | | kubernetes-admin
            server: $CLOSED, proxy-url: 'http://$USER@$PROXY'                     | token: ada, as: carol        |                 | carol
            server: $CLOSED, proxy-url: 'socks5://$PROXY'                         | token: ada                   |                 | ada
            """)
    void allClientsAuthenticateAsTheSameUser(String cluster, String user, String option, String name) throws Exception {
        String file = writeKubeconfig(cluster, user).toString();
        String[] options = option == null ? new String[0] : new String[] {option};

        JsonNode expected = kubectlWhoami(file, options);

        assertThat(expected.path("username").asString("")).as("%s", expected).isEqualTo(name);
        ClientConfig config = clientConfig(file, options);
        try (RawApiClient command = new RawApiClient(config);
                OperatorClient operator = new OperatorClient(config);
                ConsoleSession console = new ConsoleSession(file, options)) {
            assertThat(fetchUserInfo(command)).as("a command").isEqualTo(expected);
            assertThat(fetchUserInfo(operator)).as("an operator").isEqualTo(expected);
            assertThat(console.fetchUserInfo()).as("the console").isEqualTo(expected);
        }
        assertThat(config.namespace()).isEqualTo("default");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server: 'https://localhost:$PORT'",
                "server: $URL, tls-server-name: other.example.test",
                "server: $URL, proxy-url: 'http://ada:wrong@$PROXY'"
            })
    void rejectsSameTlsAndProxyErrorsAsKubectl(String cluster) throws Exception {
        String file = writeKubeconfig(cluster, "token: ada").toString();

        assertThat(kubectlWhoami(file).asString()).containsAnyOf("x509", "Proxy Authentication Required");
        ClientConfig config = clientConfig(file);
        try (RawApiClient command = new RawApiClient(config);
                OperatorClient operator = new OperatorClient(config)) {
            operator.kubernetesClient().getConfiguration().setRequestRetryBackoffLimit(0);
            assertThatThrownBy(() -> fetchUserInfo(command))
                    .isInstanceOf(ClientException.class)
                    .message()
                    .containsAnyOf("TLS handshake", "407")
                    .doesNotContain("wrong");
            assertThatThrownBy(() -> fetchUserInfo(operator)).isInstanceOf(KubernetesClientException.class);
        }
    }

    @Test
    void mergesKubeconfigFilesWithFirstEntryWinning() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("first"));
        Files.writeString(folder.resolve("token"), "ada");
        Path first = Files.writeString(
                folder.resolve("config"), "{current-context: other, users: [{name: eve, user: {tokenFile: token}}]}");
        String files = String.join(
                File.pathSeparator,
                directory.resolve("missing").toString(),
                first.toString(),
                "",
                writeKubeconfig("server: $URL", "token: bob").toString());

        try (RawApiClient command = new RawApiClient(clientConfig(files))) {
            JsonNode user = fetchUserInfo(command);
            assertThat(user).isEqualTo(kubectlWhoami(files));
            assertThat(user.path("username").asString()).isEqualTo("ada");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tokenFile: token", "$EXEC"})
    void runningClientsUseARotatedToken(String user) throws Exception {
        String file = writeKubeconfig("server: $URL", user).toString();
        try (RawApiClient command = new RawApiClient(clientConfig(file));
                OperatorClient operator = new OperatorClient(clientConfig(file));
                ConsoleSession console = new ConsoleSession(file)) {
            assertThat(List.of(fetchUserInfo(command), fetchUserInfo(operator), console.fetchUserInfo()))
                    .allMatch(each -> each.path("username").asString().equals("bob"));

            Files.writeString(directory.resolve("token"), "eve");
            VALID_TOKENS.remove("bob");

            assertThat(console.send("GET", NAMESPACES_PATH, "").body()).contains("NamespaceList");
            assertThat(List.of(fetchUserInfo(command), fetchUserInfo(operator), console.fetchUserInfo()))
                    .allMatch(each -> each.path("username").asString().equals("eve"));
        }
    }

    @Test
    void writesAndStreamsThroughSocksProxy() throws Exception {
        Path file = writeKubeconfig("server: $CLOSED, proxy-url: 'socks5://$PROXY'", "token: ada");
        String path = NAMESPACES_PATH + "/default/configmaps";
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("name", "large");
        map.putObject("data").put("text", "ü".repeat(300_000));
        try (RawApiClient command = new RawApiClient(clientConfig(file.toString()))) {
            assertThat(command.apply(path + "/large", map).code()).isEqualTo(201);

            try (InputStream stream = command.download(path + "/large")) {
                assertThat(Json.parse(stream.readAllBytes()).path("data")).isEqualTo(map.path("data"));
            }
            JsonNode event = command.streamJson(
                            path + "?watch=true&fieldSelector=metadata.name%3Dlarge&timeoutSeconds=60")
                    .iterator()
                    .next();
            assertThat(event.path("type").asString()).isEqualTo("ADDED");
            assertThat(command.get(path + "/missing").code()).isEqualTo(404);
        }
    }

    private Path writeKubeconfig(String cluster, String user) throws IOException {
        String text = """
                apiVersion: v1
                kind: Config
                current-context: main
                clusters: [{name: c, cluster: {certificate-authority: ca.crt, %s}}]
                contexts:
                - {name: main, context: {cluster: c, user: u, namespace: ''}}
                - {name: other, context: {cluster: c, user: eve}}
                users:
                - {name: u, user: {%s}}
                - {name: eve, user: {token: eve}}
                """.formatted(cluster, user)
                .replace("$URL", "'https://127.0.0.1:$PORT'")
                .replace("$PORT", Integer.toString(server.url().getPort()))
                .replace("$CLOSED", "'https://127.0.0.1:" + closedPortSocket.getLocalPort() + "'")
                .replace("$USER", TunnelProxy.BASIC_CREDENTIALS)
                .replace("$PROXY", proxy.address())
                .replace(
                        "$EXEC",
                        "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login, interactiveMode: Never}");
        return Files.writeString(directory.resolve("kubeconfig"), text);
    }

    /** Returns the user, or the error as a string. */
    private JsonNode kubectlWhoami(String files, String... options) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("kubectl", "auth", "whoami", "-o", "json"));
        words.addAll(List.of(options));
        Path errors = directory.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(errors.toFile());
        builder.environment().putAll(Map.of("KUBECONFIG", files, "HOME", directory.toString()));
        builder.environment().keySet().removeIf(name -> name.equalsIgnoreCase("HTTPS_PROXY"));
        Process process = builder.start();
        process.getOutputStream().close();
        byte[] output = process.getInputStream().readAllBytes();
        return process.waitFor() == 0
                ? Json.parse(output).at("/status/userInfo")
                : Json.object().stringNode(Files.readString(errors));
    }

    private static ClientConfig clientConfig(String files, String... options) {
        return CommandLine.populateCommand(new KubeconfigOption(), options).clientConfig(Map.of("KUBECONFIG", files));
    }

    private static JsonNode fetchUserInfo(RawApiClient command) {
        return command.create(SELF_SUBJECT_REVIEW_PATH, SELF_SUBJECT_REVIEW)
                .body()
                .at("/status/userInfo");
    }

    private static JsonNode fetchUserInfo(OperatorClient operator) {
        return Json.parse(operator.kubernetesClient()
                        .raw(SELF_SUBJECT_REVIEW_PATH, "POST", Json.text(SELF_SUBJECT_REVIEW)))
                .at("/status/userInfo");
    }

    /** {@code davit console}, with a signed-in browser. */
    private static final class ConsoleSession implements AutoCloseable {

        private final HttpClient browser = HttpClient.newHttpClient();
        private final Thread command;
        private final URI url;
        private final String[] session;

        ConsoleSession(String file, String... options) {
            String[] words = Stream.concat(Stream.of("console", "--port=0", "--kubeconfig", file), Stream.of(options))
                    .toArray(String[]::new);
            StringWriter output = new StringWriter();
            CommandLine davit =
                    Davit.commandLine(words).setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
            command = Thread.ofPlatform().daemon().start(() -> davit.execute(words));
            Await.atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(output.toString()).containsPattern("with the code .+\\R"));
            List<String> ends = output.toString()
                    .lines()
                    .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                    .toList();
            url = URI.create(ends.getFirst());
            HttpResponse<String> signedIn = send("POST", "session", "", "Davit-Console-Code", ends.getLast());
            session = new String[] {
                "Cookie",
                        signedIn.headers()
                                .firstValue("Set-Cookie")
                                .orElseThrow()
                                .replaceFirst(";.*", ""),
                "Davit-Console-Key", Json.parse(signedIn.body()).path("key").asString()
            };
        }

        JsonNode fetchUserInfo() {
            return Json.parse(send("POST", SELF_SUBJECT_REVIEW_PATH, Json.text(SELF_SUBJECT_REVIEW))
                            .body())
                    .at("/status/userInfo");
        }

        HttpResponse<String> send(String method, String path, String body, String... headers) {
            HttpRequest request = HttpRequest.newBuilder(url.resolve(path))
                    .method(method, BodyPublishers.ofString(body))
                    .header("Content-Type", "application/json")
                    .headers(headers.length == 0 ? session : headers)
                    .timeout(Duration.ofMinutes(1))
                    .build();
            return browser.sendAsync(request, BodyHandlers.ofString()).join();
        }

        @Override
        public void close() {
            browser.close();
            command.interrupt();
            Await.atMost(Duration.ofMinutes(1)).until(() -> !command.isAlive());
        }
    }
}
