package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.application.AdmissionTestCluster.Response;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.scan.ClusterScan;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyExport;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** One policy says the same wherever it runs. {@code -Ddavit.objects=10000} generates more objects. */
@Tag("e2e")
class PolicyResultConsistencyTest {

    private static final int GENERATED_OBJECT_COUNT = Integer.getInteger("davit.objects", 600);
    private static final Map<String, String> PARAMETERS =
            Map.of("registries", "registry.example.com", "labels", "owner");
    private static final List<String> NAMESPACES = List.of("shop", "legacy", "expired", "kube-public");
    private static final Pattern NATIVE_POLICY_MESSAGE_PATTERN = Pattern.compile(
            "Validation failed for ValidatingAdmissionPolicy '(?<policy>[^']+)' with binding '[^']+': (?<message>.*)");

    private static final String EXCEPTIONS_YAML = String.join(
            "---\n",
            Examples.policyExceptionYaml(
                    "legacy", "pod-security-restricted, memory-limits", "legacy", "", "2999-01-01"),
            Examples.policyExceptionYaml(
                    "some", "image-digests", "shop", "random-1*, random-22", "2999-01-01T00:00:00Z"),
            Examples.policyExceptionYaml("over", "pod-security-restricted", "expired", "", "2020-01-01"));

    @Test
    void apiServerWebhookScanAndFileCheckAgree(@TempDir Path directory) throws IOException {
        List<String> names = BuiltInPolicies.names().stream()
                .filter(name -> !name.equals("ingress-hosts"))
                .toList();
        List<Manifest> policies = Examples.policyManifests(names, Action.Warn, PARAMETERS, EXCEPTIONS_YAML);
        Files.writeString(directory.resolve("exceptions.yaml"), EXCEPTIONS_YAML);
        List<String> arguments = new ArrayList<>(
                List.of("--davit.admission.directory=" + directory, "--davit.admission.scan.enabled=false"));
        names.forEach(name -> arguments.add("--davit.admission.ready." + name + "=true"));
        PARAMETERS.forEach((name, value) -> arguments.add("--davit.admission.parameters." + name + "=" + value));
        Map<String, Set<String>> exported = new TreeMap<>();
        Map<String, Set<String>> webhookMessages = new TreeMap<>();
        List<Manifest> valid = new ArrayList<>();
        try (AdmissionTestCluster nativeCluster = AdmissionTestCluster.start();
                AdmissionTestCluster webhookCluster = AdmissionTestCluster.start();
                WebhookInstallation installation =
                        new WebhookInstallation(webhookCluster, "guard", "guard", "policies");
                ManifestCheck check = new ManifestCheck()) {
            NAMESPACES.forEach(nativeCluster::ensureNamespace);
            NAMESPACES.forEach(webhookCluster::ensureNamespace);
            PolicyExport.export(policies, BuiltInPolicies.JAVA_POLICIES, Clock.systemUTC())
                    .forEach(nativeCluster::createOrFail);
            installation.start(arguments.toArray(String[]::new));
            for (ObjectNode object : generateObjects(names)) {
                Response response = webhookCluster.create(object);
                if (response.isOk()) {
                    String title = Manifest.titleOf(response.body());
                    valid.add(new Manifest(title, 1, object));
                    webhookMessages.put(
                            title,
                            response.warnings().stream()
                                    .filter(each -> names.stream().anyMatch(name -> each.endsWith("(" + name + ")")))
                                    .collect(Collectors.toSet()));
                    exported.put(title, nativePolicyMessages(nativeCluster.dryRun(object)));
                }
            }
            Map<String, Set<String>> checked = new TreeMap<>();
            check.check(policies, valid)
                    .forEach(each -> checked.put(
                            each.manifest().file(),
                            each.findings().stream()
                                    .map(finding -> policyMessage(finding.message(), finding.policy()))
                                    .collect(Collectors.toSet())));

            assertThat(valid).hasSizeGreaterThan(GENERATED_OBJECT_COUNT);
            assertThat(exported.values()).contains(Set.of());
            names.forEach(name -> assertThat(exported.values().stream().flatMap(Set::stream))
                    .anyMatch(each -> each.endsWith("(" + name + ")")));
            assertSameMessages(webhookMessages, exported);
            assertSameMessages(checked, exported);
            assertScanResults(webhookCluster, Examples.compile(policies), exported);
        }
    }

    /** All examples of the policies, and generated workloads. */
    private static List<ObjectNode> generateObjects(List<String> policies) {
        List<ObjectNode> objects = new ArrayList<>();
        policies.stream()
                .map(BuiltInPolicies::loadWithExamples)
                .flatMap(policy -> Stream.concat(policy.goodExamples().stream(), policy.badExamples().stream()))
                .forEach(example -> {
                    Meta.of(example.object()).name("example-" + objects.size());
                    objects.add(example.object());
                });
        RandomWorkloads random = new RandomWorkloads(1);
        // Some combinations are invalid.
        for (int i = 0; i < GENERATED_OBJECT_COUNT + GENERATED_OBJECT_COUNT / 20; i++) {
            objects.add(random.randomWorkload(NAMESPACES.get(i % NAMESPACES.size())));
        }
        return objects;
    }

    private static Set<String> nativePolicyMessages(Response response) {
        assertThat(response.isOk()).as(response.message()).isTrue();
        return response.warnings().stream()
                .map(NATIVE_POLICY_MESSAGE_PATTERN::matcher)
                .filter(Matcher::matches)
                .map(warning -> policyMessage(warning.group("message"), warning.group("policy")))
                .collect(Collectors.toSet());
    }

    private static String policyMessage(String message, String policy) {
        return message + " (" + policy + ")";
    }

    private static void assertSameMessages(Map<String, Set<String>> actual, Map<String, Set<String>> expected) {
        expected.forEach((object, verdict) ->
                assertThat(actual.getOrDefault(object, Set.of())).as(object).isEqualTo(verdict));
    }

    private static void assertScanResults(
            AdmissionTestCluster cluster, PolicySet policies, Map<String, Set<String>> expected) {
        ScanReports reports = new ScanReports(ScanReports.Limits.NONE, Instant.EPOCH);
        ClusterScan.run(policies, AdmissionScope.API_SERVER, cluster.reader(), reports);
        Map<String, Set<String>> scanned = new TreeMap<>();
        reports.listedResults().stream()
                .filter(each -> each.status() != ScanReports.Status.skip)
                .forEach(each -> Stream.of(each.message().split("; "))
                        .forEach(message -> scanned.computeIfAbsent(
                                        Manifest.titleOf(each.object()), any -> new HashSet<>())
                                .add(policyMessage(message, each.policy()))));
        assertThat(reports.skippedResources()).isEmpty();
        assertThat(reports.listedResults()).anyMatch(each -> each.status() == ScanReports.Status.skip);
        assertSameMessages(scanned, expected);
    }

    /** The admission plugin PodSecurity is written in Java, from the same standard. */
    @ParameterizedTest
    @ValueSource(strings = {"v1.26", "v1.28", "v1.30", "v1.31", "v1.33", "v1.34", "v1.36"})
    void agreesWithPodSecurityAdmission(String version) {
        try (AdmissionTestCluster cluster = AdmissionTestCluster.start()) {
            for (String level : List.of("baseline", "restricted")) {
                cluster.createOrFail("""
                        apiVersion: v1
                        kind: Namespace
                        metadata:
                          name: %1$s
                          labels: {pod-security.kubernetes.io/warn: %1$s, pod-security.kubernetes.io/warn-version: %2$s}
                        """.formatted(level, version));
                PolicySet policies = Examples.compile(Examples.policyManifests(
                        Stream.of("baseline", level)
                                .distinct()
                                .map(each -> "pod-security-" + each)
                                .toList(),
                        Action.Deny,
                        Map.of(BuiltInPolicies.POD_SECURITY_VERSION, version),
                        ""));
                KnownObjects knownObjects = new KnownObjects();
                RandomWorkloads random = new RandomWorkloads(version.hashCode());
                for (int i = 0; i < GENERATED_OBJECT_COUNT / 5; i++) {
                    Response response = cluster.dryRun(random.randomPod(level));
                    if (response.isOk()) {
                        ReviewedRequest request = ReviewedRequest.forCreate(
                                new GroupVersionResource("", "v1", "pods"), response.body(), knownObjects::namespace);
                        assertThat(policies.validate(request, knownObjects).stream()
                                        .anyMatch(result -> !result.violations().isEmpty()))
                                .as("%s %s", response.body().get("spec"), response.warnings())
                                .isEqualTo(response.warnings().stream()
                                        .anyMatch(each -> each.contains("would violate PodSecurity")));
                    }
                }
            }
        }
    }

    @Test
    void expiresExportedExceptionByClusterClock() {
        String exception = Examples.policyExceptionYaml("over", "image-tags", "default", "", "2020-01-01");
        Clock exportedAt = Clock.fixed(Instant.parse("2019-12-01T00:00:00Z"), ZoneOffset.UTC);
        try (AdmissionTestCluster cluster = AdmissionTestCluster.start()) {
            List<ObjectNode> exported = PolicyExport.export(
                    Examples.policyManifests(List.of("image-tags"), Action.Deny, Map.of(), exception),
                    List.of(),
                    exportedAt);
            assertThat(exported.getFirst().at("/spec/matchConditions").toString())
                    .contains("exception.davit.io/over");
            exported.forEach(cluster::createOrFail);

            assertThat(cluster.create(Examples.deployment("default", "web", "nginx"))
                            .message())
                    .contains("each image must have a tag");
        }
    }
}
