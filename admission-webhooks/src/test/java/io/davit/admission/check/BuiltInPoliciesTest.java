package io.davit.admission.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.library.PolicyTestSuite;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.scan.ClusterScan;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicySet;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@TestInstance(Lifecycle.PER_CLASS)
class BuiltInPoliciesTest {

    private final ManifestCheck check = new ManifestCheck();

    static List<String> names() {
        return BuiltInPolicies.names();
    }

    static List<String> celPolicyNames() {
        return names().stream()
                .filter(name -> BuiltInPolicies.JAVA_POLICIES.stream()
                        .noneMatch(java -> java.name().equals(name)))
                .toList();
    }

    @AfterAll
    void close() {
        check.close();
    }

    @ParameterizedTest
    @MethodSource("names")
    void acceptsGoodExamplesAndRejectsBadExamples(String name) {
        PolicyTestSuite policy = BuiltInPolicies.loadWithExamples(name);
        assertThat(check.check(policy.manifests(), policy.goodExamples()))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.findings()).isEmpty());
        assertThat(check.check(policy.manifests(), policy.badExamples()))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.findings())
                        .isNotEmpty()
                        .allMatch(finding -> finding.policy().equals(name)));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("names")
    void hasBadExampleForEachValidation(String name) {
        PolicyTestSuite policy = BuiltInPolicies.loadWithExamples(name);
        // Some rules hold only in older versions of the Pod Security Standards.
        List<Manifest> oldest = BuiltInPolicies.manifestsFor(
                Map.of(name, Action.Deny),
                Map.of(
                        BuiltInPolicies.POD_SECURITY_VERSION,
                        "v1.25",
                        "registries",
                        "registry.example.com",
                        "labels",
                        "owner"));
        List<String> messages = Stream.concat(
                        check.check(policy.manifests(), policy.badExamples()).stream(),
                        check
                                .check(
                                        oldest,
                                        Stream.concat(policy.goodExamples().stream(), policy.badExamples().stream())
                                                .toList())
                                .stream())
                .flatMap(each -> each.findings().stream())
                .map(Finding::message)
                .toList();
        for (JsonNode rule : policy.manifests().getFirst().object().at("/spec/validations")) {
            String message = rule.path("message").asString("").replace("an allowed registry", "registry.example.com");
            boolean namesOffenders = rule.path("messageExpression").asString("").contains("violated by");
            assertThat(messages).anyMatch(each -> each.startsWith(message + (namesOffenders ? ": violated by " : "")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"net.ipv4.tcp_notsent_lowat", "net.ipv4.tcp_slow_start_after_idle"})
    void allowsTheSysctlsOfKubernetes137FromThatVersionOn(String sysctl) {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec:
                  securityContext: {sysctls: [{name: %s, value: "1"}]}
                  containers: [{name: web, image: "nginx:1.29"}]
                """.formatted(sysctl);
        Function<String, List<String>> findings = version -> findingMessages(
                List.of("pod-security-baseline"), Map.of(BuiltInPolicies.POD_SECURITY_VERSION, version), pod);

        assertThat(findings.apply("v1.36")).singleElement().asString().contains(sysctl);
        assertThat(findings.apply("v1.37")).isEmpty();
        assertThat(findings.apply("v1.38")).isEmpty();
    }

    @Test
    void namesOnlyOffendingContainersInMessage() {
        assertThat(findingMessages(
                        List.of("image-registries"), Map.of("registries", "docker.io/library,ghcr.io/acme/web"), """
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec:
                  initContainers: [{name: setup, image: "acme/setup:1"}]
                  containers:
                  - {name: proxy, image: "nginx:1.29"}
                  - {name: web, image: "ghcr.io/acme/web:1"}
                  - {name: other, image: "ghcr.io/acme/website:1"}
                """))
                .containsExactly(
                        "each image must come from docker.io/library or ghcr.io/acme/web: violated by"
                                + " container other with image ghcr.io/acme/website:1, container setup with image acme/setup:1");
    }

    @Test
    void reportsBaselineViolationOnce() {
        String pod = BuiltInPolicies.loadWithExamples("pod-security-baseline")
                .badExamples()
                .getFirst()
                .object()
                .toString();
        String message = "hostNetwork, hostPID and hostIPC must not be true";
        assertThat(findingMessages(List.of("pod-security-restricted"), Map.of(), pod))
                .containsOnlyOnce(message);
        assertThat(findingMessages(List.of("pod-security-baseline", "pod-security-restricted"), Map.of(), pod))
                .containsOnlyOnce(message);
    }

    @Test
    void allowsClusterRoleAggregation() {
        try (DryRunApiServer api = new DryRunApiServer()) {
            manifestsFor(List.of("escalating-rights", "wildcard-rights"), Map.of())
                    .forEach(each -> create(api, each.object()));
            String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
            ObjectNode edit = (ObjectNode) Json.parse("""
                    {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "edit"},
                     "rules": [{"apiGroups": [""], "resources": ["*"], "verbs": ["impersonate"]}]}""");
            assertThat(api.apply(roles, edit).message()).contains("denied request");
            assertThat(api.apply(roles, edit, "clusterrole-aggregation-controller", "")
                            .isOk())
                    .isTrue();
        }
    }

    @Test
    void allowsUnsetReplicasWithHpa() {
        Manifest single = BuiltInPolicies.loadWithExamples("several-replicas")
                .badExamples()
                .getFirst();
        assertThat(findingMessages(List.of("several-replicas"), Map.of(), single.object() + """

                ---
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: web}
                spec: {minReplicas: 2, maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
                """))
                .isEmpty();
        try (DryRunApiServer api = new DryRunApiServer()) {
            BuiltInPolicies.loadWithExamples("several-replicas")
                    .manifests()
                    .forEach(each -> create(api, each.object()));
            create(api, single.object());
        }
    }

    @Test
    void reportsNoViolationsInNewCluster() {
        PolicySet policies = new PolicySet(
                PolicyManifestValidator.validate(
                        manifestsFor(names(), Map.of("registries", "registry.example.com", "labels", "owner")),
                        BuiltInPolicies.JAVA_POLICIES),
                BuiltInPolicies.JAVA_POLICIES,
                Clock.systemUTC());
        ScanReports reports = new ScanReports(ScanReports.Limits.NONE, Instant.EPOCH);
        try (DryRunApiServer api = new DryRunApiServer()) {
            ClusterScan.run(policies, AdmissionScope.API_SERVER, api.reader(), reports);
            assertThat(reports.listedResults()).isEmpty();

            ObjectNode binding = api.get("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/cluster-admin")
                    .body();
            binding.withObjectProperty("metadata").retain("name");
            binding.withArrayProperty("subjects")
                    .addObject()
                    .put("kind", "User")
                    .put("name", "jane");
            create(api, binding);
            ClusterScan.run(policies, AdmissionScope.API_SERVER, api.reader(), reports);
            assertThat(reports.listedResults())
                    .extracting(ScanReports.ListedResult::policy)
                    .containsExactly("cluster-admin-bindings");
        }
    }

    private List<String> findingMessages(List<String> policies, Map<String, String> parameters, String manifests) {
        return check
                .check(
                        manifestsFor(policies, parameters),
                        Manifests.read("test.yaml", manifests.getBytes(StandardCharsets.UTF_8)))
                .stream()
                .flatMap(each -> each.findings().stream())
                .map(Finding::message)
                .toList();
    }

    private static List<Manifest> manifestsFor(List<String> policies, Map<String, String> parameters) {
        return BuiltInPolicies.manifestsFor(
                policies.stream().collect(Collectors.toMap(name -> name, name -> Action.Deny)), parameters);
    }

    /** The API server itself evaluates them as the check does. */
    @ParameterizedTest
    @MethodSource("celPolicyNames")
    @Tag("slow")
    void matchesApiServerAdmissionResult(String name) {
        PolicyTestSuite policy = BuiltInPolicies.loadWithExamples(name);
        try (DryRunApiServer api = new DryRunApiServer()) {
            policy.manifests().forEach(each -> create(api, each.object()));
            for (Manifest good : policy.goodExamples()) {
                assertThat(dryRun(api, good).isOk()).as(good.title()).isTrue();
            }
            for (Manifest bad : policy.badExamples()) {
                assertThat(dryRun(api, bad).message())
                        .as(bad.title())
                        .contains("ValidatingAdmissionPolicy '" + name + "' with binding '" + name
                                + "' denied request: ");
            }
        }
    }

    private static DryRunApiServer.Response dryRun(DryRunApiServer api, Manifest manifest) {
        return api.dryRun(collectionPath(api, manifest.object()), manifest.object());
    }

    private static void create(DryRunApiServer api, ObjectNode object) {
        DryRunApiServer.Response response = api.apply(collectionPath(api, object), object);
        assertThat(response.isOk()).as(response.message()).isTrue();
    }

    private static String collectionPath(DryRunApiServer api, ObjectNode object) {
        return Objects.requireNonNull(api.findResource(new Manifest("", 1, object).kind()))
                .path("default");
    }
}
