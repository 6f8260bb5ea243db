package io.davit.hpa.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.audit.AuditPolicy;
import io.davit.apiserver.security.StaticToken;
import io.davit.await.Await;
import io.davit.operator.runtime.Operators;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatusBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * The application with the chart's rights, against an API server that writes down what it asks for.
 *
 * <p>The tests go on where the one before ended, so they only run together.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(OutputCaptureExtension.class)
@Tag("e2e")
class HpaApplicationTest {

    private static final String OPERATOR_USER = "hpa";
    private static final Duration SYNC_PERIOD = Duration.ofSeconds(16);

    /** More than the application needs to start, however busy the machine is. */
    private static final Duration STARTUP_ALLOWANCE = Duration.ofHours(1);

    private static final String OBJECTS_YAML = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: hpa}
            rules:
            %s
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: hpa}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hpa}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: hpa}]
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: davit-hpa, namespace: default}
            spec: {maxReplicas: 1, scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: davit-hpa-canary}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              replicas: 5
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: api, namespace: default}
            spec:
              replicas: 1
              selector: {matchLabels: {app: api}}
              template:
                metadata: {labels: {app: api}}
                spec: {containers: [{name: web, image: nginx}]}
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: web, namespace: default}
            spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: api, namespace: default}
            spec:
              maxReplicas: 3
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}
              metrics:
              - {type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 1}}}
              - {type: Pods, pods: {metric: {name: hits}, target: {type: AverageValue, averageValue: 1}}}
              - {type: External, external: {metric: {name: jobs}, target: {type: Value, value: 1}}}
            """;

    @TempDir
    private static Path folder;

    private static Store store;
    private static DavitServer server;
    private static KubernetesClient client;
    private static ConfigurableApplicationContext application;
    private static Operators operators;
    private static List<PolicyRule> rules = List.of();

    @BeforeAll
    static void start() throws IOException {
        AuditPolicy policy = AuditPolicy.parse("""
                apiVersion: audit.k8s.io/v1
                kind: Policy
                omitStages: [RequestReceived]
                rules: [{level: Metadata, users: [hpa]}]
                """);
        store = MemoryStore.create();
        server = DavitServer.start(DavitServerOptions.of(
                        store, Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC()))
                .withTokens(List.of(
                        new StaticToken("admin-token", Caller.of("admin", "system:masters")),
                        new StaticToken("hpa-token", Caller.of(OPERATOR_USER, "system:authenticated"))))
                .withAudit(new AuditOptions(
                        policy, new AuditOptions.Log(folder.resolve("audit.log"), 0, 0, 0, false), null)));
        client = new KubernetesClientBuilder().withConfig(config("admin-token")).build();
        Path rbac = ChartTest.CHART.resolve("files/rbac");
        String text = Files.readString(rbac.resolve("cluster.yaml")) + Files.readString(rbac.resolve("watched.yaml"));
        rules = new KubernetesSerialization()
                .unmarshal("rules:\n" + text, Role.class).getRules().stream()
                        // AutoscalerOperatorTest covers these. Here, the HPA controller runs without the CRD.
                        .filter(rule -> !rule.getApiGroups().contains("davit.io")
                                && !rule.getResources().contains("secrets"))
                        .toList();
        client.load(new ByteArrayInputStream(OBJECTS_YAML.formatted(text).getBytes(StandardCharsets.UTF_8)))
                .create();
        overwriteCanaryStatus(new HorizontalPodAutoscalerStatusBuilder()
                .withDesiredReplicas(0)
                .withLastScaleTime(Instant.now()
                        .plus(STARTUP_ALLOWANCE)
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString())
                .build());
        application = HpaApplication.builder()
                .initializers((ApplicationContextInitializer<GenericApplicationContext>)
                        context -> context.registerBean(Config.class, () -> config("hpa-token")))
                .run(
                        "--server.port=0",
                        "--davit.operator.leader-election.enabled=false",
                        "--management.endpoints.web.exposure.include=autoscalers");
        operators = application.getBean(Operators.class);
    }

    @AfterAll
    static void stop() {
        application.close();
        client.close();
        server.close();
        store.close();
    }

    private static Config config(String token) {
        String authority = Pem.certificates(List.of(server.options().keyring().authority()));
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withCaCertData(Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.US_ASCII)))
                .withOauthToken(token)
                .withNamespace("default")
                .build();
    }

    private static void await(String description, Callable<Boolean> condition) {
        Await.atMost(Duration.ofSeconds(30)).alias(description).until(condition);
    }

    /** Lets the operator look at everything again. */
    private static void advanceClock(Duration time) throws Exception {
        operators.advanceClock(time);
        await("quiet", operators::isIdle);
    }

    private static int replicas(String deployment) {
        return client.apps().deployments().withName(deployment).get().getSpec().getReplicas();
    }

    private static HorizontalPodAutoscalerCondition scalingActiveCondition(String autoscaler) {
        return client
                .autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .withName(autoscaler)
                .get()
                .getStatus()
                .getConditions()
                .stream()
                .filter(each -> each.getType().equals("ScalingActive"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Order(1)
    void scalesOnlyAfterDetectingNoOtherHpaController(CapturedOutput log) throws Exception {
        await("started", operators::isIdle);
        assertThat(replicas("web")).isEqualTo(5);
        assertThat(log).contains("Management server started").doesNotContain("Exception");
        assertThat(canary().getStatus().getConditions())
                .as("GitOps tools see it as healthy")
                .singleElement()
                .matches(each ->
                        each.getType().equals("AbleToScale") && each.getStatus().equals("True"));

        advanceClock(STARTUP_ALLOWANCE.plusMinutes(1));
        advanceClock(SYNC_PERIOD);

        assertThat(replicas("web")).isEqualTo(3);
        assertThat(scalingActiveCondition("api").getReason()).isEqualTo("FailedGetResourceMetric");
        assertThat(application.getBean(PrometheusMeterRegistry.class).scrape())
                .contains(
                        "horizontal_pod_autoscaler_controller_reconciliations_total{action=\"scale_down\",error=\"none\"} 1.0",
                        "horizontal_pod_autoscaler_controller_reconciliation_duration_seconds_bucket{action=\"none\",error=\"internal\",le=\"0.001\"}",
                        "horizontal_pod_autoscaler_controller_desired_replicas{hpa_name=\"web\",namespace=\"default\"} 3.0",
                        "horizontal_pod_autoscaler_controller_num_horizontal_pod_autoscalers 2.0",
                        "davit_hpa_active{name=\"davit-hpa\"} 1.0");
    }

    @Test
    @Order(2)
    void doesNotScalePausedHpa() throws Exception {
        setPausedAnnotation("web", "true");
        client.apps().deployments().withName("web").scale(4);
        advanceClock(SYNC_PERIOD);

        assertThat(replicas("web")).isEqualTo(4);
        assertThat(scalingActiveCondition("web").getReason()).isEqualTo("ScalingPaused");

        setPausedAnnotation("web", "false");
        advanceClock(SYNC_PERIOD);
        assertThat(replicas("web")).isEqualTo(3);
        assertThat(client.apps()
                        .deployments()
                        .withName("web")
                        .get()
                        .getMetadata()
                        .getManagedFields())
                .filteredOn(entry -> "scale".equals(entry.getSubresource()))
                .extracting(entry -> entry.getManager())
                .containsExactly("kube-controller-manager");
    }

    private static void setPausedAnnotation(String autoscaler, String paused) {
        client.autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .withName(autoscaler)
                .edit(each -> new HorizontalPodAutoscalerBuilder(each)
                        .editMetadata()
                        .addToAnnotations("hpa.davit.io/paused", paused)
                        .endMetadata()
                        .build());
    }

    /** A use of a right, as the server has written it down. */
    private record AuditedRequest(String group, String resource, String verb, int code) {

        static AuditedRequest of(JsonNode event) {
            JsonNode object = event.path("objectRef");
            String sub = object.path("subresource").asText();
            return new AuditedRequest(
                    object.path("apiGroup").asText(),
                    object.path("resource").asText() + (sub.isEmpty() ? "" : "/" + sub),
                    event.path("verb").asText(),
                    event.path("responseStatus").path("code").asInt());
        }

        boolean matchesPermission(String otherGroup, String otherResource, String otherVerb) {
            return verb.equals(otherVerb)
                    && (otherGroup.equals("*") || otherGroup.equals(group))
                    && (otherResource.equals("*")
                            || otherResource.equals(resource)
                            || otherResource.startsWith("*/") && resource.endsWith(otherResource.substring(1)));
        }
    }

    private static List<AuditedRequest> auditedRequests() throws IOException {
        List<AuditedRequest> uses = new ArrayList<>();
        String log = Files.readString(folder.resolve("audit.log"));
        for (String line :
                log.substring(0, Math.max(0, log.lastIndexOf('\n'))).lines().toList()) {
            JsonNode event = new ObjectMapper().readTree(line);
            if (event.has("objectRef")) {
                uses.add(AuditedRequest.of(event));
            }
        }
        return uses;
    }

    @Test
    @Order(3)
    void usesExactlyTheChartsPermissions() throws Exception {
        advanceClock(SYNC_PERIOD);
        await(
                "an Event that is repeated",
                () -> auditedRequests().stream().anyMatch(use -> use.matchesPermission("", "events", "patch")));

        assertThat(auditedRequests()).extracting(AuditedRequest::code).doesNotContain(403);
        List<AuditedRequest> uses = auditedRequests();
        rules.forEach(rule -> rule.getApiGroups()
                .forEach(group -> rule.getResources()
                        .forEach(resource -> rule.getVerbs()
                                .forEach(verb -> assertThat(uses)
                                        .as("%s %s of %s", verb, resource, group)
                                        .anyMatch(use -> use.matchesPermission(group, resource, verb))))));
    }

    @Test
    @Order(4)
    void standsByWhenAnotherHpaControllerIsDetected() throws Exception {
        overwriteCanaryStatus(new HorizontalPodAutoscalerStatusBuilder()
                .withDesiredReplicas(0)
                .withConditions(new HorizontalPodAutoscalerCondition(
                        null, "able to get the scale", null, "SucceededGetScale", "True", "AbleToScale"))
                .build());
        advanceClock(SYNC_PERIOD);
        client.apps().deployments().withName("web").scale(5);
        advanceClock(SYNC_PERIOD);
        assertThat(replicas("web")).isEqualTo(5);
        await(
                "an Event about the pause annotation",
                () -> client.v1().events().list().getItems().stream()
                        .anyMatch(event -> event.getReason().equals("AnnotationIgnored")));

        advanceClock(Duration.ofMinutes(1)); // without a sign of the other one
        advanceClock(SYNC_PERIOD);
        assertThat(replicas("web")).isEqualTo(3);
    }

    @Test
    @Order(5)
    void showsDecisionsAndReplaysOverHttp() throws Exception {
        client.resource("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: look-alike, namespace: default}
                spec: {maxReplicas: 1, scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: look-alike-canary}}
                """).create();
        await(
                "the status of a tenant's HPA that looks like the canary",
                () -> !client.autoscaling()
                        .v2()
                        .horizontalPodAutoscalers()
                        .withName("look-alike")
                        .get()
                        .getStatus()
                        .getConditions()
                        .isEmpty());

        assertThat(getAutoscalersEndpoint("default/web").body())
                .startsWith("default/web scales Deployment web, which has 3 of 1 to 3 replicas.")
                .contains("In charge: the Davit HPA operator.");
        assertThat(getAutoscalersEndpoint("default/api/spike").body())
                .startsWith("<svg")
                .contains("</svg>");
        assertThat(getAutoscalersEndpoint("default/missing").statusCode()).isEqualTo(404);
        assertThat(getAutoscalersEndpoint("default/api/..%2Fetc").statusCode()).isEqualTo(400);
        HttpResponse<String> change = getAutoscalersEndpoint("default/api/spike?set=maxReplicas=5");
        assertThat(change.statusCode()).isEqualTo(400);
        assertThat(change.body()).contains("cannot update resource");
    }

    @Test
    @Order(6)
    void stopsScalingWhenCanaryIsDeleted(CapturedOutput log) throws Exception {
        long denied =
                auditedRequests().stream().filter(use -> use.code() == 403).count();
        client.resource(canary()).delete();
        advanceClock(SYNC_PERIOD);
        client.apps().deployments().withName("web").scale(5);
        advanceClock(SYNC_PERIOD);

        assertThat(replicas("web")).isEqualTo(5);
        assertThat(log).containsOnlyOnce("Run helm upgrade to restore it");
        assertThat(auditedRequests().stream().filter(use -> use.code() == 403).count())
                .isEqualTo(denied);
    }

    @Test
    @Order(7)
    void recreatesCanaryWhenPermitted() throws Exception {
        client.resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: hpa, namespace: default}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: hpa}]
                """).create();
        await("the canary", () -> {
            advanceClock(SYNC_PERIOD);
            return !client.autoscaling()
                    .v2()
                    .horizontalPodAutoscalers()
                    .withField("metadata.name", "davit-hpa")
                    .list()
                    .getItems()
                    .isEmpty();
        });

        assertThat(client.replicationControllers()
                        .withName(canary().getSpec().getScaleTargetRef().getName())
                        .scale()
                        .getStatus()
                        .getReplicas())
                .isZero();
    }

    private static HorizontalPodAutoscaler canary() {
        return Objects.requireNonNull(client.autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .withName("davit-hpa")
                .get());
    }

    private static HttpResponse<String> getAutoscalersEndpoint(String path) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:"
                + application.getEnvironment().getProperty("local.server.port") + "/actuator/autoscalers/" + path);
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
        }
    }

    /** Writes what another controller would. */
    private static void overwriteCanaryStatus(HorizontalPodAutoscalerStatus status) {
        client.resource(new HorizontalPodAutoscalerBuilder(canary())
                        .withStatus(status)
                        .build())
                .updateStatus();
    }
}
