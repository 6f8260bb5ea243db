package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.application.AdmissionTestCluster.Response;
import io.davit.admission.application.WebhookInstallation.Replica;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.admission.webhook.PolicyWebhook;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.patch.JsonPatch;
import io.davit.webhook.review.MalformedReviewException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the service does beyond the built-in policies, asked by an API server. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("e2e")
class ServiceTest {

    private static final String SIDECAR_POLICIES = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: a-pull-always}
            spec:
              reinvocationPolicy: IfNeeded
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              mutations:
              - patchType: ApplyConfiguration
                applyConfiguration:
                  expression: >-
                    Object{spec: Object.spec{containers: object.spec.containers.map(c,
                    Object.spec.containers{name: c.name, workingDir: '/' + c.imagePullPolicy})}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: b-sidecar}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: >-
                    [JSONPatch{op: 'add', path: '/spec/containers/-', value: {'name': 'proxy', 'image': 'envoy'}},
                    JSONPatch{op: 'add', path: '/metadata/labels', value: {'example.com/proxy': 'true'}}]
            """;

    private static final String VERSIONED_POLICIES = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: in-%1$s}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [autoscaling], apiVersions: [%1$s], operations: [CREATE], resources: [horizontalpodautoscalers]}]
              validations: [{expression: "false", messageExpression: "'saw ' + object.apiVersion"}]
            """;

    private static final String AUDIT_POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: kept}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [secrets]}]
              validations: [{expression: "oldObject.metadata.name != 'kept'", message: it should stay}]
              auditAnnotations: [{key: who, valueExpression: "string(request.userInfo.username)"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: kept}
            spec: {policyName: kept, validationActions: [Audit]}
            """;

    private Path auditLog;
    private AdmissionTestCluster cluster;
    private WebhookInstallation installation;
    private Replica replica;

    /** A bean of the administrator's own. */
    static final class CustomJavaPolicy implements JavaPolicy {

        @Override
        public String name() {
            return "no-test";
        }

        @Override
        public String description() {
            return "No ServiceAccount is called test.";
        }

        @Override
        public GroupVersionResource resource() {
            return new GroupVersionResource("", "v1", "serviceaccounts");
        }

        @Override
        public List<String> violations(ObjectNode object, @Nullable ObjectNode old, KnownObjects knownObjects) {
            return Meta.of(object).name().equals("test") ? List.of("find a better name") : List.of();
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        auditLog = directory.resolve("audit.log");
        cluster = AdmissionTestCluster.withAuditLog(auditLog);
        installation = new WebhookInstallation(cluster, "guard", "guard", "policies");
        cluster.createOrFail(Examples.BOAT_CRD);
        Path policies = Files.createDirectory(directory.resolve("policies"));
        Files.writeString(
                policies.resolve("own"),
                String.join(
                        "---\n",
                        SIDECAR_POLICIES,
                        Examples.ADD_PILOT_POLICY,
                        Examples.REPLICA_LIMIT_POLICY,
                        VERSIONED_POLICIES.formatted("v1"),
                        VERSIONED_POLICIES.formatted("v2"),
                        AUDIT_POLICY,
                        Examples.policyExceptionYaml("moving", "ingress-hosts", "moving", "", "2999-01-01")));
        replica = installation.start(
                cluster.config("guard"),
                List.of(CustomJavaPolicy.class),
                "--davit.admission.directory=" + policies,
                "--davit.admission.ready.ingress-hosts=Deny",
                "--davit.admission.scan.interval=300ms",
                "--davit.admission.scan.max-results-per-namespace=2");
        replica.awaitRegistered();
    }

    @AfterAll
    void stop() throws IOException {
        installation.close();
        cluster.close();
    }

    @Test
    void mutatesLikeNativeAdmissionPolicy() {
        ObjectNode pod = AdmissionTestCluster.parseObject(
                "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: 'nginx:1'}]}}");
        try (AdmissionTestCluster nativeCluster = AdmissionTestCluster.start()) {
            nativeCluster.createOrFail(Examples.BOAT_CRD);
            PolicyObjects.withMissingBindings(
                            AdmissionTestCluster.parseManifests(SIDECAR_POLICIES + "---\n" + Examples.ADD_PILOT_POLICY),
                            Action.Deny)
                    .forEach(each -> nativeCluster.createOrFail(each.object()));

            ObjectNode mutated = cluster.dryRun(pod).body();
            assertThat(mutated.at("/spec/containers/1/workingDir").asString()).isEqualTo("/Always");
            assertThat(mutated.at("/metadata/labels").toString()).isEqualTo("{\"example.com/proxy\":\"true\"}");
            assertThat(mutated.at("/spec/containers"))
                    .isEqualTo(nativeCluster.dryRun(pod).body().at("/spec/containers"));

            ObjectNode boat = AdmissionTestCluster.parseObject(Examples.BOAT_MANIFEST);
            assertThat(cluster.dryRun(boat).body().get("crew"))
                    .hasSize(2)
                    .isEqualTo(nativeCluster.dryRun(boat).body().get("crew"));
        }
    }

    @Test
    void watchesParametersAndChecksPermissions() {
        cluster.ensureNamespace("limited");
        ObjectNode deployment = Examples.deployment("limited", "web", "nginx");
        assertThat(cluster.dryRun(deployment).isOk()).isTrue();

        cluster.createOrFail(Examples.limitConfigMap("limited", 2));
        AdmissionTestCluster.await(
                "the limit", () -> !cluster.dryRun(deployment).isOk());
        assertThat(cluster.dryRun(deployment).message())
                .endsWith("denied the request: at most 2 in limited (replica-limit)");

        cluster.patch(
                AdmissionTestCluster.parseObject(Examples.limitConfigMap("limited", 2)), "{\"data\":{\"most\":\"3\"}}");
        AdmissionTestCluster.await(
                "the new limit", () -> cluster.dryRun(deployment).isOk());
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void convertsObjectToApiVersionOfEachPolicy(String written) {
        Response response = cluster.dryRun(AdmissionTestCluster.parseObject("""
                apiVersion: autoscaling/%s
                kind: HorizontalPodAutoscaler
                metadata: {name: web}
                spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
                """.formatted(written)));
        assertThat(response.warnings())
                .containsExactlyInAnyOrder("saw autoscaling/v1 (in-v1)", "saw autoscaling/v2 (in-v2)");
    }

    @Test
    void rejectsIngressHostUsedInAnotherNamespace() {
        List.of("bank", "games", "moving").forEach(cluster::ensureNamespace);
        cluster.createOrFail(Examples.ingress("bank", "login.example.com"));
        cluster.createOrFail(Examples.ingress("games", "play.example.com"));
        String hostPatch = "{\"spec\":{\"rules\":[{\"host\":\"login.example.com\"}]}}";
        AdmissionTestCluster.await(
                "a refusal",
                () -> !cluster.dryRun(Examples.ingress("default", "login.example.com"))
                        .isOk());

        assertThat(cluster.patch(Examples.ingress("games", "any"), hostPatch).message())
                .endsWith(
                        "the host login.example.com is already used by an Ingress in another namespace (ingress-hosts)");
        assertThat(cluster.dryRun(Examples.ingress("moving", "login.example.com"))
                        .isOk())
                .isTrue();

        cluster.client().network().v1().ingresses().inNamespace("bank").delete();
        AdmissionTestCluster.await(
                "the host to be free",
                () -> cluster.patch(Examples.ingress("games", "any"), hostPatch).isOk());
        assertThat(replica.get("/actuator/prometheus"))
                .contains(
                        "davit_admission_policy_check_duration_seconds_count{enforcement_action=\"excepted\",policy=\"ingress-hosts\"} 1",
                        "davit_admission_policy_check_duration_seconds_bucket{enforcement_action=\"deny\",policy=\"ingress-hosts\",le=\"0.1\"}",
                        "davit_admission_exception_end_timestamp_seconds{exception=\"moving\"}",
                        "davit_operator_info{installation=",
                        "davit_operator_clusters 0.0");
    }

    @Test
    void reportsAuditViolationsOnlyToTheAuditLog() {
        cluster.createOrFail("{apiVersion: v1, kind: Secret, metadata: {name: kept}}");
        cluster.client().secrets().inNamespace("default").withName("kept").delete();

        AdmissionTestCluster.await(
                "the event",
                () -> AdmissionTestCluster.readAuditEvents(auditLog).stream()
                        .map(event -> event.path("annotations"))
                        .anyMatch(notes -> notes.path("open.policies.admission.davit.io/validation_failure")
                                        .asString("")
                                        .equals("[{\"policy\":\"kept\",\"message\":\"it should stay\"}]")
                                && notes.path("open.policies.admission.davit.io/kept.who")
                                        .asString("")
                                        .equals("admin")));
    }

    @Test
    void evaluatesJavaPolicyBeans() {
        assertThat(cluster.dryRun(AdmissionTestCluster.parseObject(
                                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: test}}"))
                        .warnings())
                .containsExactly("find a better name (no-test)");
    }

    @Test
    void limitsPolicyReportsAndDoesNotPersistThem() {
        cluster.ensureNamespace("crowded");
        for (int i = 0; i < 5; i++) {
            cluster.createOrFail(Examples.deployment("crowded", "web-" + i, "nginx"));
        }
        cluster.createOrFail(Examples.limitConfigMap("crowded", 1));
        AdmissionTestCluster.await(
                "a report", () -> replica.get("/policyreports").contains("at most 1 in crowded"));

        JsonNode report = Json.parse(replica.get("/policyreports"))
                .path("items")
                .valueStream()
                .filter(each -> each.at("/metadata/namespace").asString("").equals("crowded"))
                .findFirst()
                .orElseThrow();
        assertThat(report.at("/summary/fail").asInt()).isEqualTo(5);
        assertThat(report.path("results")).hasSize(2);
        assertThat(report.at("/metadata/annotations")
                        .path("davit.io/results-omitted")
                        .asString())
                .isEqualTo("3");
        assertThat(report.at("/results/0/resources/0/name").asString()).isEqualTo("web-0");
        assertThat(replica.get("/actuator/prometheus"))
                .contains("davit_admission_scan_results{policy=\"replica-limit\",result=\"fail\"} 5.0");
        assertThat(AdmissionTestCluster.readAuditEvents(auditLog))
                .noneMatch(event -> event.at("/objectRef/resource").asString("").contains("report"));
    }

    @Test
    void servesReportsOnlyToLoopbackClients() {
        assertThat(ReportRoutes.isLocal(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 1)))
                .isTrue();
        assertThat(ReportRoutes.isLocal(new InetSocketAddress(InetAddress.ofLiteral("::1"), 1)))
                .isTrue();
        assertThat(ReportRoutes.isLocal(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.6"), 1)))
                .isFalse();
        assertThat(ReportRoutes.isLocal(new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 1)))
                .isFalse();
    }

    @Test
    void rejectsAMalformedReview() {
        PolicyWebhook webhook = replica.context().getBean("validatingPolicies", PolicyWebhook.class);
        assertThatThrownBy(() -> webhook.answer("{".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(MalformedReviewException.class)
                .hasMessageStartingWith("not JSON");
        assertThatThrownBy(() -> webhook.answer(
                        "{\"apiVersion\":\"admission.k8s.io/v1\",\"kind\":\"AdmissionReview\",\"request\":[]}"
                                .getBytes(StandardCharsets.UTF_8)))
                .hasMessage("the AdmissionReview has no request.uid");
    }

    @Test
    void mutationPreservesUnknownFields() {
        PolicyWebhook webhook = replica.context().getBean("mutatingPolicies", PolicyWebhook.class);
        ObjectNode pod = AdmissionTestCluster.parseObject("""
                {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default}, spec: {newer: 1, containers: [{name: web, image: nginx, imagePullPolicy: Always, newer: 2}]}}
                """);
        ObjectNode review =
                Json.object().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        review.set(
                "request",
                ReviewedRequest.identifyingFields(new GroupVersionResource("", "v1", "pods"), pod)
                        .put("uid", "1")
                        .put("operation", "CREATE")
                        .set("object", pod));

        String patch = Json.parse(webhook.answer(Json.bytes(review)).body())
                .at("/response/patch")
                .asString();

        ObjectNode patched = JsonPatch.apply(pod, Base64.getDecoder().decode(patch));
        assertThat(patched.at("/spec/containers")).hasSize(2);
        assertThat(patched.at("/spec/newer").asInt()).isEqualTo(1);
        assertThat(patched.at("/spec/containers/0/newer").asInt()).isEqualTo(2);
    }
}
