package io.davit.hpa.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.await.Await;
import io.davit.hpa.ServerProcess;
import io.davit.hpa.http.BoundedHttpClient;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import io.davit.hpa.kafka.KafkaBroker;
import io.davit.hpa.keda.Conversion;
import io.davit.hpa.prometheus.Prometheus;
import io.davit.hpa.trigger.TriggerRequest;
import io.davit.hpa.trigger.TriggerSource;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.port.FreePort;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import redis.clients.jedis.Jedis;

/** The operator of Autoscalers with the chart's CRD and permissions, and metrics servers on the loopback interface. */
@Tag("e2e")
class AutoscalerOperatorTest {

    private static Store store;
    private static final int RABBITMQ_PORT = FreePort.next();
    private static final Keyring KEYRING = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    private static final Map<String, String> RESPONSE_BODIES_BY_PATH = new ConcurrentHashMap<>();
    private static final Map<String, String> REQUEST_HEADERS_BY_PATH = new ConcurrentHashMap<>();

    private static final Map<String, Integer> REQUEST_COUNTS_BY_PATH = new ConcurrentHashMap<>();
    private static DavitServer server;
    private static KubernetesClient client;
    private static HttpServer httpServer;
    private static HttpsServer mutualTlsServer;
    private static ConfigurableApplicationContext application;

    private String name = "";

    /** A custom source that reads a plain number. */
    static final class PlainText implements TriggerSource {

        @Override
        public String type() {
            return "plain-text";
        }

        @Override
        public double read(TriggerRequest request) throws IOException {
            return Double.parseDouble(request.get().strip());
        }
    }

    @BeforeAll
    static void start() throws IOException {
        store = MemoryStore.create();
        InetSocketAddress loopback = new InetSocketAddress("127.0.0.1", 0);
        httpServer = HttpServer.create(loopback, 0, "/", AutoscalerOperatorTest::respond);
        httpServer.start();
        mutualTlsServer = HttpsServer.create(loopback, 0, "/", AutoscalerOperatorTest::respond);
        mutualTlsServer.setHttpsConfigurator(new HttpsConfigurator(serverTls()) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters required = getSSLContext().getDefaultSSLParameters();
                required.setNeedClientAuth(true);
                parameters.setSSLParameters(required);
            }
        });
        mutualTlsServer.start();
        server = DavitServer.start(DavitServerOptions.of(store, KEYRING)
                .withTokens(List.of(
                        new StaticToken("admin", Caller.of("admin", "system:masters")),
                        new StaticToken("hpa", Caller.of("hpa", "system:authenticated")))));
        client = new KubernetesClientBuilder().withConfig(config("admin")).build();
        Path files = ChartTest.CHART.resolve("files");
        apply(Files.readString(files.resolve("crds/autoscalers.davit.io.yaml")));
        apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: hpa}
                rules:
                %s%s
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: hpa}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hpa}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: hpa}]
                """.formatted(
                        Files.readString(files.resolve("rbac/cluster.yaml")),
                        Files.readString(files.resolve("rbac/watched.yaml"))));
        application = startOperator();
    }

    private static ConfigurableApplicationContext startOperator() {
        return HpaApplication.builder()
                .sources(PlainText.class)
                .initializers((ApplicationContextInitializer<GenericApplicationContext>)
                        context -> context.registerBean(Config.class, () -> config("hpa")))
                .run(
                        "--spring.main.web-application-type=none",
                        "--davit.operator.leader-election.enabled=false",
                        "--davit.hpa.trigger-timeout=30s",
                        "--davit.hpa.prometheus.url=" + url("/default"),
                        "--davit.hpa.prometheus.headers.X-Scope-OrgID={namespace}",
                        "--davit.hpa.allowed-endpoints=%s,%s,kafka://127.0.0.1:*,redis://127.0.0.1:*,http://127.0.0.1:%d/api/queues"
                                .formatted(url("/allowed"), secureUrl(), RABBITMQ_PORT),
                        "--davit.hpa.allowed-networks=127.0.0.1/32");
    }

    private static SSLContext serverTls() {
        try {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(null, null);
            keys.setKeyEntry(
                    "serving",
                    KEYRING.serving().key(),
                    new char[0],
                    KEYRING.serving().chain().toArray(X509Certificate[]::new));
            keys.setCertificateEntry("authority", KEYRING.authority());
            KeyManagerFactory identity = KeyManagerFactory.getInstance("PKIX");
            identity.init(keys, new char[0]);
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(keys);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterAll
    static void stop() {
        application.close();
        client.close();
        server.close();
        store.close();
        httpServer.stop(0);
        mutualTlsServer.stop(0);
    }

    @BeforeEach
    void createDeployment(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: %1$s}}
                  template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: app, image: app}]}}
                """.formatted(name));
    }

    private static void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        REQUEST_COUNTS_BY_PATH.merge(path, 1, Integer::sum);
        REQUEST_HEADERS_BY_PATH.put(
                path,
                exchange.getRequestHeaders().getFirst("Authorization") + ", "
                        + exchange.getRequestHeaders().getFirst("X-Scope-OrgID"));
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        // Like Google's managed Prometheus, this server rejects other parameters.
        byte[] body = (form.matches("(query=[^&]*&timeout=[^&]*)?")
                        ? RESPONSE_BODIES_BY_PATH.getOrDefault(path, "moved")
                        : "rejected")
                .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Location", url("/internal"));
        exchange.sendResponseHeaders(RESPONSE_BODIES_BY_PATH.containsKey(path) ? 200 : 302, body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }

    private static String url(String path) {
        return "http://127.0.0.1:" + httpServer.getAddress().getPort() + path;
    }

    private static String secureUrl() {
        return "https://127.0.0.1:" + mutualTlsServer.getAddress().getPort() + "/secure";
    }

    private static String vectorResponse(int value) {
        return "{\"status\": \"success\", \"data\": {\"resultType\": \"vector\", \"result\": [{\"value\": [1, \"%d\"]}]}}"
                .formatted(value);
    }

    private static Config config(String token) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withCaCertData(Base64.getEncoder()
                        .encodeToString(
                                Pem.certificates(List.of(KEYRING.authority())).getBytes(StandardCharsets.US_ASCII)))
                .withOauthToken(token)
                .withNamespace("default")
                .build();
    }

    private static void apply(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .forceConflicts()
                .serverSideApply();
    }

    private void applyAutoscaler(String fields) {
        applyAutoscaler(name, fields);
    }

    private void applyAutoscaler(String autoscaler, String fields) {
        apply("""
                apiVersion: davit.io/v1
                kind: Autoscaler
                metadata: {name: %s}
                spec: {scaleTargetRef: {name: %s}, minReplicas: 0, maxReplicas: 9, %s}
                """.formatted(autoscaler, name, fields));
    }

    private static String httpTrigger(String url, String extraFields) {
        return "triggers: [{name: queue, url: '%s', http: {jsonPointer: /queue/length}, target: {averageValue: 10}, %s}]"
                .formatted(url, extraFields);
    }

    private void createSecret(Map<String, String> data, String label) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels("hpa.davit.io/credentials", label)
                        .endMetadata()
                        .withStringData(data)
                        .build())
                .unlock()
                .createOr(existing -> existing.update());
    }

    /** Advances the clock by one period at a time until the assertion holds. */
    private static void eventually(ThrowingRunnable assertion) {
        Operators operators = application.getBean(Operators.class);
        Await.atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> {
                    if (operators.isIdle()) {
                        operators.advanceClock(Duration.ofSeconds(15));
                    }
                    assertion.run();
                });
    }

    private int replicas() {
        return client.apps().deployments().withName(name).get().getSpec().getReplicas();
    }

    private static JsonNode status(String autoscaler) {
        return new ObjectMapper()
                .valueToTree(client.genericKubernetesResources("davit.io/v1", "Autoscaler")
                        .withName(autoscaler)
                        .get())
                .path("status");
    }

    private static void awaitNotReady(String autoscaler, String reason, String message) {
        eventually(() -> assertThat(status(autoscaler).path("conditions")).anySatisfy(condition -> {
            assertThat(condition.path("type").asText() + " "
                            + condition.path("reason").asText())
                    .isEqualTo("Ready " + reason);
            assertThat(condition.path("message").asText()).contains(message);
        }));
    }

    @Test
    void scalesToAndFromZeroAndUsesFallbackReplicas() {
        RESPONSE_BODIES_BY_PATH.put("/default/api/v1/query", vectorResponse(70));
        applyAutoscaler(
                "fallback: {replicas: 2}, cooldownPeriod: 1m, triggers: [{name: queue, prometheus: {query: jobs}, target: {averageValue: 10}}]");
        eventually(() -> assertThat(replicas()).isEqualTo(7));
        assertThat(REQUEST_HEADERS_BY_PATH).containsEntry("/default/api/v1/query", "null, default");

        RESPONSE_BODIES_BY_PATH.put("/default/api/v1/query", vectorResponse(0));
        eventually(() -> assertThat(replicas()).isZero());

        RESPONSE_BODIES_BY_PATH.put("/default/api/v1/query", "<html>");
        eventually(() -> assertThat(replicas()).isEqualTo(2));
        awaitNotReady(name, "FailedGetMetric", "not a Prometheus API response");
        eventually(() -> assertThat(client.v1()
                        .events()
                        .withField("involvedObject.name", name)
                        .list()
                        .getItems())
                .extracting(Event::getMessage)
                .contains(
                        "New size: 0; reason: the workload has been inactive for its cooldown period",
                        "New size: 2; reason: the fallback applies while metrics fail"));
    }

    @Test
    void sendsCredentialsOnlyFromALabeledSecret() {
        RESPONSE_BODIES_BY_PATH.put("/allowed/login", "{\"queue\": {\"length\": \"30\"}}");
        createSecret(Map.of("token", "abc\n"), "false");
        applyAutoscaler(httpTrigger(
                url("/allowed/login"), "secretRef: {name: %s}, headers: {X-Scope-OrgID: a}".formatted(name)));
        awaitNotReady(name, "FailedGetMetric", "lacks the label hpa.davit.io/credentials=true");
        assertThat(REQUEST_HEADERS_BY_PATH).doesNotContainKey("/allowed/login");

        createSecret(Map.of("token", "abc\n"), "true");
        eventually(() -> assertThat(replicas()).isEqualTo(3));
        assertThat(REQUEST_HEADERS_BY_PATH).containsEntry("/allowed/login", "Bearer abc, a");

        createSecret(Map.of("username", "me", "password", "secret", "header.x-scope-orgid", "b"), "true");
        eventually(() -> assertThat(REQUEST_HEADERS_BY_PATH)
                .containsEntry("/allowed/login", Endpoint.basicAuthorization("me", "secret") + ", b"));
    }

    @Test
    void usesCaAndClientCertificateFromTheCurrentSecret() {
        RESPONSE_BODIES_BY_PATH.put("/secure/api/v1/query", vectorResponse(20));
        String authority = Pem.certificates(List.of(KEYRING.authority()));
        Credential user = KEYRING.client("tenant", List.of());
        createSecret(Map.of("ca.crt", authority, "tls.crt", user.certificatePem(), "tls.key", user.keyPem()), "true");
        applyAutoscaler(
                "triggers: [{name: queue, url: '%s', secretRef: {name: %s}, prometheus: {query: jobs}, target: {averageValue: 10}}]"
                        .formatted(secureUrl(), name));
        eventually(() -> assertThat(replicas()).isEqualTo(2));
        assertThat(REQUEST_HEADERS_BY_PATH)
                .as("the default server's header")
                .containsEntry("/secure/api/v1/query", "null, null");

        createSecret(Map.of("ca.crt", authority), "true");
        awaitNotReady(name, "FailedGetMetric", "unable to fetch metrics from Prometheus");
        createSecret(Map.of("token", "abc"), "true");
        awaitNotReady(name, "FailedGetMetric", "unable to find valid certification path");
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void rejectsEndpointsOutsideAllowlist() {
        RESPONSE_BODIES_BY_PATH.put("/internal", "{\"queue\": {\"length\": 30}}");
        applyAutoscaler(httpTrigger(url("/internal"), ""));
        awaitNotReady(name, "FailedGetMetric", "is not an allowed endpoint");

        applyAutoscaler(httpTrigger(url("/allowed/redirect"), ""));
        awaitNotReady(name, "FailedGetMetric", "HTTP status 302 (redirects are not followed)");

        try (BoundedHttpClient http = new BoundedHttpClient(new EndpointAllowlist(List.of(), List.of()))) {
            Endpoint byName = new Endpoint(
                    URI.create(url("/internal").replace("127.0.0.1", "localhost")), Map.of(), Endpoint.Tls.DEFAULT);
            assertThatThrownBy(() -> http.send(byName, null, Duration.ofSeconds(30)))
                    .hasMessageContaining("of localhost is not allowed");
        }
        assertThat(REQUEST_HEADERS_BY_PATH).doesNotContainKey("/internal");
    }

    @Test
    void rejectsInvalidHttpTriggerResponses() {
        applyAutoscaler(httpTrigger(url("/allowed/odd"), ""));
        Map.of(
                        "{}",
                        "has nothing at '/queue/length'",
                        "{\"queue\": {\"length\": null}}",
                        "is not a number",
                        "{\"queue\": {\"length\": -1}}",
                        "not a non-negative number",
                        " ".repeat(3 << 20),
                        "larger than 2 MiB")
                .forEach((body, message) -> {
                    RESPONSE_BODIES_BY_PATH.put("/allowed/odd", body);
                    awaitNotReady(name, "FailedGetMetric", message);
                });
    }

    @Test
    void onlyRecommendsIfAnHpaHasTheSameTarget() {
        RESPONSE_BODIES_BY_PATH.put("/allowed/shared", "{\"queue\": {\"length\": 30}}");
        String hpa = """
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: %1$s}
                spec: {maxReplicas: 1, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %1$s}}
                """.formatted(name);
        apply(hpa);
        applyAutoscaler("paused: true, " + httpTrigger(url("/allowed/shared"), ""));
        awaitNotReady(name, "TargetConflict", "HorizontalPodAutoscaler " + name + " also scales");

        applyAutoscaler("recommendOnly: true, " + httpTrigger(url("/allowed/shared"), ""));
        eventually(
                () -> assertThat(status(name).path("desiredReplicas").asInt()).isEqualTo(3));
        assertThat(replicas()).isZero();

        client.resource(hpa).delete();
        applyAutoscaler(httpTrigger(url("/allowed/shared"), ""));
        eventually(() -> assertThat(replicas()).isEqualTo(3));

        applyAutoscaler("younger", "paused: true, pausedReplicas: 9, " + httpTrigger(url("/allowed/shared"), ""));
        awaitNotReady("younger", "TargetConflict", "Autoscaler " + name + " also scales");
        assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void pausesAndResumesWithACustomSource() {
        RESPONSE_BODIES_BY_PATH.put("/allowed/plain", "40\n");
        String trigger = "triggers: [{name: queue, url: '%s', custom: {type: plain-text}, target: {averageValue: 10}}]"
                .formatted(url("/allowed/plain"));
        applyAutoscaler("paused: true, pausedReplicas: 1, " + trigger);
        eventually(() -> assertThat(replicas()).isEqualTo(1));
        assertThat(REQUEST_HEADERS_BY_PATH).doesNotContainKey("/allowed/plain");

        applyAutoscaler(trigger);
        eventually(() -> assertThat(replicas()).isEqualTo(4));

        autoscaler()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"davit.io/paused\": \"true\"}}}");
        awaitNotReady(name, "Paused", "remove the annotation");
    }

    @Test
    void reportsInvalidSpecsAndMissingTargets() {
        assertThatThrownBy(() -> applyAutoscaler(
                        "triggers: [{name: a, secretRef: {name: b}, prometheus: {query: c}, target: {value: 1}}]"))
                .hasMessageContaining("url is required");
        applyAutoscaler("schedules: [{start: noon, end: '0 18 * * *', replicas: 1}]");
        awaitNotReady(name, "InvalidSpec", "spec.schedules[0]: 'noon' is not a cron expression");

        client.apps().deployments().withName(name).delete();
        applyAutoscaler("schedules: [{start: '0 8 * * *', end: '0 18 * * *', replicas: 1}]");
        awaitNotReady(name, "FailedGetScale", "not found");
    }

    private String stubQueueTrigger(Object length) {
        RESPONSE_BODIES_BY_PATH.put("/allowed/" + name, "{\"queue\": {\"length\": " + length + "}}");
        return httpTrigger(url("/allowed/" + name), "");
    }

    private Resource<GenericKubernetesResource> autoscaler() {
        return client.genericKubernetesResources("davit.io/v1", "Autoscaler").withName(name);
    }

    private Optional<Double> gauge(String suffix) {
        return Optional.ofNullable(application
                        .getBean(MeterRegistry.class)
                        .find("davit.autoscaler." + suffix)
                        .tags("namespace", "default", "autoscaler", name)
                        .gauge())
                .map(Gauge::value);
    }

    private void awaitEventOfDeployment(String reason) {
        String uid =
                client.apps().deployments().withName(name).get().getMetadata().getUid();
        eventually(() -> assertThat(client.v1()
                        .events()
                        .withField("involvedObject.uid", uid)
                        .withField("involvedObject.kind", "Deployment")
                        .list()
                        .getItems())
                .extracting(Event::getReason)
                .containsExactly(reason));
    }

    @Test
    void throttlesStatusWritesButNotMetricUpdates() {
        applyAutoscaler("pollingInterval: 1s, " + stubQueueTrigger(21));
        eventually(() -> assertThat(status(name).toString()).contains("ReadyForNewScale"));
        Set<String> versions = new HashSet<>();
        for (int length = 22; length < 30; length++) {
            double expected = length;
            stubQueueTrigger(length);
            Await.atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(gauge("trigger.value")).contains(expected));
            versions.add(autoscaler().get().getMetadata().getResourceVersion());
        }
        assertThat(versions).hasSizeLessThanOrEqualTo(2);
        assertThat(gauge("desired.replicas")).contains(3.0);
        eventually(
                () -> assertThat(status(name).at("/triggers/0/value").asText()).isEqualTo("29"));

        stubQueueTrigger("null");
        eventually(
                () -> assertThat(List.of(gauge("ready"), gauge("trigger.up"))).containsOnly(Optional.of(0.0)));
        autoscaler().delete();
        eventually(() -> assertThat(gauge("ready")).isEmpty());
    }

    @Test
    void pollsTriggerAtPollingInterval() {
        applyAutoscaler("pollingInterval: 10m, " + stubQueueTrigger(1.0 / 3600));
        Instant start = application.getBean(OperatorClock.class).now();
        eventually(
                () -> assertThat(REQUEST_COUNTS_BY_PATH.get("/allowed/" + name)).isGreaterThan(1));

        assertThat(application.getBean(OperatorClock.class).now()).isAfter(start.plus(Duration.ofMinutes(9)));
        assertThat(replicas()).as("one job an hour activates it").isEqualTo(1);
    }

    @Test
    void warnsWhenDeletedAtZeroReplicas() {
        applyAutoscaler(stubQueueTrigger(0));
        eventually(() -> assertThat(status(name).has("inactiveSince")).isTrue());
        assertThat(autoscaler().get().getFinalizers()).isEmpty();

        autoscaler().delete();

        awaitEventOfDeployment("LeftAtZeroReplicas");
    }

    @Test
    void restoresReplicasEvenIfDeletedWhileTheOperatorIsDown() {
        applyAutoscaler("replicasOnDeletion: 2, " + stubQueueTrigger(0));
        eventually(() -> assertThat(status(name).has("inactiveSince")).isTrue());

        application.close();
        autoscaler().delete();
        application = startOperator();

        eventually(() -> assertThat(autoscaler().get()).isNull());
        assertThat(replicas()).isEqualTo(2);
        awaitEventOfDeployment("ReplicasRestored");
    }

    @Test
    void startsScalingOnceItMayListAutoscalers() {
        application.close();
        var role = client.rbac().clusterRoles().withName("hpa");
        List<PolicyRule> rules = role.get().getRules();
        role.edit(each -> each.edit()
                .removeMatchingFromRules(rule -> rule.getApiGroups().contains("davit.io"))
                .build());
        applyAutoscaler(stubQueueTrigger(30));
        application = startOperator();
        Await.atMost(Duration.ofMinutes(1)).until(application.getBean(Operators.class)::isStarted);
        Gauge forbidden = application
                .getBean(MeterRegistry.class)
                .get("davit.autoscaler.forbidden")
                .gauge();
        double whileForbidden = forbidden.value();

        role.edit(each -> each.edit().withRules(rules).build());

        Await.atMost(Duration.ofMinutes(1)).until(() -> replicas() == 3);
        assertThat(whileForbidden).isOne();
        assertThat(forbidden.value()).isZero();
    }

    @Test
    void reportsWorkThatMayWaitWithoutAReadyPod() {
        String typo = "schedules: [{start: '0 8 * * *', end: '0 9 * * *', timeZone: Europe/Munich, replicas: 1}]";
        applyAutoscaler(stubQueueTrigger(0));
        awaitUnserved(0);
        applyAutoscaler(typo);
        awaitUnserved(1);
        applyAutoscaler("paused: true, " + stubQueueTrigger(20));
        awaitUnserved(0);
        applyAutoscaler(stubQueueTrigger(20));
        awaitUnserved(1);
        eventually(() -> assertThat(status(name).toString()).contains("NoReadyPods"));

        apply("""
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: default}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, labels: {app: %1$s}}
                spec: {containers: [{name: app, image: app}]}
                """.formatted(name));
        client.pods().withName(name).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}""");
        awaitUnserved(0);
        applyAutoscaler(typo);
        awaitNotReady(name, "InvalidSpec", "Europe/Munich");
        assertThat(gauge("unserved")).contains(0.0);
    }

    private void awaitUnserved(double value) {
        eventually(() -> assertThat(gauge("unserved")).contains(value));
    }

    @Test
    void removesFinalizerWhenTargetIsDeleted() {
        applyAutoscaler("replicasOnDeletion: 2, " + stubQueueTrigger(0));
        eventually(() -> assertThat(autoscaler().get().getFinalizers()).hasSize(1));

        client.apps().deployments().withName(name).delete();
        autoscaler().delete();

        eventually(() -> assertThat(autoscaler().get()).isNull());
    }

    @Test
    void reportsUnreadableSpec() {
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("autoscalers.davit.io")
                .patch(PatchContext.of(PatchType.JSON), """
        [{"op": "replace", "value": {"type": "string"},
          "path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/pollingInterval"}]""");
        Await.atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .untilAsserted(() -> applyAutoscaler("pollingInterval: often, " + stubQueueTrigger(0)));
        awaitNotReady(name, "Unreadable", "pollingInterval");

        applyAutoscaler(stubQueueTrigger(20));
        eventually(() -> assertThat(replicas()).isEqualTo(2));
    }

    @Test
    void scalesOnKafkaLagUpToThePartitionCount(@TempDir Path directory) throws Exception {
        try (KafkaBroker broker = new KafkaBroker(directory, KEYRING, null)) {
            broker.createTopicWithRecords("orders", 20, 1, 1, 1);
            createSecret(
                    Map.of(
                            "ca",
                            Pem.certificates(List.of(KEYRING.authority())),
                            "user",
                            KafkaBroker.USER,
                            "pass",
                            KafkaBroker.PASSWORD),
                    "true");
            applyAutoscaler("""
        cooldownPeriod: 1m, triggers: [{name: lag, target: {averageValue: 10},
          kafka: {bootstrapServers: ['%s'], consumerGroup: orders, topics: [orders], sasl: SCRAM-SHA-512},
          secretRef: {name: %s}, secretKeys: {ca.crt: ca, username: user, password: pass}}]""".formatted(broker.saslAddress, name));
            eventually(() ->
                    assertThat(status(name).at("/triggers/0/value").asText()).isEqualTo("60"));
            assertThat(replicas()).isEqualTo(3);

            broker.commitOffsets("orders", 20, 20, 20);
            eventually(() -> assertThat(replicas()).isZero());

            applyAutoscaler("""
                    triggers: [{name: lag, target: {averageValue: 10}, activationThreshold: 3,
                      kafka: {bootstrapServers: ['%s'], tls: false, consumerGroup: new, topics: [orders, retries], offsetResetPolicy: latest}}]""".formatted(broker.plaintextAddress));
            eventually(() -> assertThat(replicas()).isOne());
            eventually(() ->
                    assertThat(status(name).path("conditions").toString()).contains("topic retries: does not exist"));
            assertThat(trueConditions()).contains("Ready");
            autoscaler().delete();
        }
    }

    @Test
    void verifiesDefaultPrometheusWithCaFile(@TempDir Path directory) throws Exception {
        RESPONSE_BODIES_BY_PATH.put("/own/api/v1/query", vectorResponse(20));
        Path caFile = Files.writeString(directory.resolve("ca.crt"), Pem.certificates(List.of(KEYRING.authority())));
        HttpsServer secure = HttpsServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", AutoscalerOperatorTest::respond);
        secure.setHttpsConfigurator(new HttpsConfigurator(serverTls()));
        secure.start();
        try {
            assertThat(prometheus(secure, caFile).query("default", "jobs").sum())
                    .isEqualTo(20);
            assertThatThrownBy(() -> prometheus(secure, null).query("default", "jobs"))
                    .hasMessageContaining("TLS failed");
            assertThatThrownBy(() -> prometheus(secure, directory.resolve("absent")))
                    .hasMessageContaining("ca-file");
        } finally {
            secure.stop(0);
        }
    }

    @Test
    void isStalledWhileATriggerFailsOrTheTargetIsMissing() {
        applyAutoscaler(stubQueueTrigger("null"));
        eventually(() -> assertThat(trueConditions()).contains("Stalled"));

        stubQueueTrigger(1);
        eventually(() -> assertThat(trueConditions()).contains("Ready").doesNotContain("Stalled"));

        client.apps().deployments().withName(name).delete();
        eventually(() -> assertThat(trueConditions()).contains("Stalled"));
    }

    private List<String> trueConditions() {
        return status(name)
                .path("conditions")
                .valueStream()
                .filter(each -> each.path("status").asText().equals("True"))
                .map(each -> each.path("type").asText())
                .toList();
    }

    private static Prometheus prometheus(HttpsServer secure, @Nullable Path caFile) {
        String url = "https://127.0.0.1:" + secure.getAddress().getPort() + "/own";
        return Objects.requireNonNull(
                new HpaProperties.PrometheusServer(url, Duration.ofSeconds(30), null, null, caFile, Map.of())
                        .prometheusClient());
    }

    @Test
    void scalesOnAnImportedRedisList(@TempDir Path directory) throws Exception {
        int port = FreePort.next();
        try (ServerProcess process = ServerProcess.redis(directory, port, "requirepass secret");
                Jedis redis = new Jedis("127.0.0.1", port)) {
            redis.auth("secret");
            redis.rpush("jobs", "a", "b", "c");
            applyImported(
                    "redis",
                    Map.of("address", "127.0.0.1:" + port, "listName", "jobs", "listLength", "2"),
                    Map.of("password", "secret"));
            eventually(() -> assertThat(replicas()).isEqualTo(2));

            redis.del("jobs");
            eventually(() -> assertThat(replicas()).isZero());

            redis.rpush("jobs", "d");
            eventually(() -> assertThat(replicas()).isOne());
        }
        assertKeepsItsReplicaWhileTheServerIsDown();
    }

    @Test
    void scalesOnAnImportedRabbitMqQueue(@TempDir Path directory) throws Exception {
        String message =
                "{\"routing_key\": \"new mail\", \"payload\": \"a\", \"payload_encoding\": \"string\", \"properties\": {}}";
        try (RabbitMqServer rabbit = new RabbitMqServer(directory, RABBITMQ_PORT)) {
            applyImported(
                    "rabbitmq", Map.of("queueName", "new mail", "value", "2"), Map.of("host", rabbit.connectionUrl()));
            awaitNotReady(name, "FailedGetMetric", "404");

            rabbit.send("PUT", "queues/%2F/new%20mail", "{}");
            for (int i = 0; i < 3; i++) {
                rabbit.send("POST", "exchanges/%2F/amq.default/publish", message);
            }
            eventually(() -> assertThat(replicas()).isEqualTo(2));

            rabbit.send("DELETE", "queues/%2F/new%20mail/contents", "");
            eventually(() -> assertThat(replicas()).isZero());

            rabbit.send("POST", "exchanges/%2F/amq.default/publish", message);
            eventually(() -> assertThat(replicas()).isOne());
        }
        assertKeepsItsReplicaWhileTheServerIsDown();
    }

    private void assertKeepsItsReplicaWhileTheServerIsDown() {
        eventually(() -> assertThat(trueConditions()).contains("Stalled"));
        assertThat(replicas()).isOne();
        autoscaler().delete();
    }

    @Test
    void takesNanForZeroInAnImportedQuery() throws Exception {
        String path = "/allowed/latency/api/v1/query";
        Map<String, String> metadata =
                new HashMap<>(Map.of("serverAddress", url("/allowed/latency"), "query", "a / b", "threshold", "10"));
        RESPONSE_BODIES_BY_PATH.put(path, vectorResponse(30));
        applyImported("prometheus", metadata, Map.of());
        eventually(() -> assertThat(replicas()).isEqualTo(3));

        RESPONSE_BODIES_BY_PATH.put(path, vectorResponse(30).replace("30", "NaN"));
        eventually(() -> assertThat(replicas()).isZero());

        metadata.put("ignoreNullValues", "false");
        applyImported("prometheus", metadata, Map.of());
        awaitNotReady(name, "FailedGetMetric", "non-finite");
    }

    /** Converts a ScaledObject whose TriggerAuthentication has the Secret's keys, and puts the result in charge. */
    private void applyImported(String type, Map<String, String> metadata, Map<String, String> secret) {
        createSecret(secret, "true");
        Map<?, ?> trigger = Map.of("type", type, "metadata", metadata, "authenticationRef", Map.of("name", name));
        Map<?, ?> spec =
                Map.of("scaleTargetRef", Map.of("name", name), "cooldownPeriod", 15, "triggers", List.of(trigger));
        List<?> references = secret.keySet().stream()
                .map(key -> Map.of("parameter", key, "name", name, "key", key))
                .toList();
        Conversion conversion = Conversion.of(
                Map.of("metadata", Map.of("name", name), "spec", spec),
                (kind, namespace, referenced) -> Optional.of(
                        kind.equals("Secret")
                                ? Map.of("stringData", secret)
                                : Map.of("spec", Map.of("secretTargetRef", references))),
                "keda");
        assertThat(conversion.errors()).isEmpty();
        JsonNode autoscaler = new ObjectMapper().valueToTree(conversion.autoscaler());
        autoscaler.withObjectProperty("spec").remove("recommendOnly");
        apply(autoscaler.toString());
    }
}
