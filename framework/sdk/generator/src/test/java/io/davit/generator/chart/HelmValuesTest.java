package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.generator.Samples;
import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.generator.template.ChartRenderer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the values of a generated chart do to its manifests. */
@Tag("e2e")
@Tag("main-job")
class HelmValuesTest {

    private static final String IMAGE_DIGEST = "sha256:" + "a".repeat(64);
    private static final String POD_SPEC_POINTER = "/spec/template/spec";

    @TempDir
    private Path folder;

    private Helm helm;
    private Path chartDirectory;

    @BeforeEach
    void writeChart() throws IOException {
        helm = new Helm(folder);
        chartDirectory = helm.writeChart(ChartTest.generateChart(Samples.WEBPAGE));
    }

    /** The management port has no authentication, and the endpoint {@code operators} shows every tenant's reconciles. */
    @Test
    void serviceMonitorExposesOnlyHealthAndMetrics() throws Exception {
        assertThat(renderFirstOfKind("Deployment", "serviceMonitor: {enabled: true}")
                        .at(POD_SPEC_POINTER + "/containers/0/env"))
                .filteredOn(each -> each.path("name").asText().equals("MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE"))
                .extracting(each -> each.path("value").asText())
                .containsExactly("health,prometheus");
    }

    @Test
    void appliesImageAndSchedulingValuesToPodSpec() throws Exception {
        JsonNode pod =
                renderFirstOfKind("Deployment", """
                global: {imageRegistry: mirror, imagePullSecrets: [a, {name: b}], priorityClassName: low}
                imagePullSecrets: [{name: b}, {name: c}]
                priorityClassName: high
                image: {repository: web, digest: "%s"}
                topologySpreadConstraints:
                - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}
                - {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}
                """.formatted(IMAGE_DIGEST)).at(POD_SPEC_POINTER);

        assertThat(pod.get("imagePullSecrets").findValuesAsText("name")).containsExactly("a", "b", "c");
        assertThat(pod.get("priorityClassName").asText()).isEqualTo("high");
        assertThat(pod.at("/containers/0/image").asText()).isEqualTo("mirror/web@" + IMAGE_DIGEST);
        assertThat(pod.get("topologySpreadConstraints").findValues("matchLabels"))
                .map(JsonNode::toString)
                .containsExactly(
                        "{\"app.kubernetes.io/instance\":\"shop\",\"app.kubernetes.io/name\":\"webpage\"}",
                        "{\"a\":\"b\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                   | example.com/v1           | 1000
            {}                                   | security.openshift.io/v1 | none
            global: {assignedUIDs: true}         | example.com/v1           | none
            global: {assignedUIDs: false}        | security.openshift.io/v1 | 1000
            podSecurityContext: {runAsUser: 200} | security.openshift.io/v1 | 200
            """)
    void omitsDefaultRunAsUserOnOpenShift(String values, String api, String user) throws Exception {
        JsonNode deployment = Helm.filterByKind(
                        "Deployment", helm.template(chartDirectory, values, "--api-versions", api))
                .getFirst();

        assertThat(deployment
                        .at(POD_SPEC_POINTER + "/securityContext/runAsUser")
                        .asText("none"))
                .isEqualTo(user);
    }

    @Test
    void explicitEnvOverridesEgressProxyVariable() throws Exception {
        JsonNode env = renderFirstOfKind("Deployment", """
                global: {egressProxy: {url: "http://proxy:3128", noProxy: [10.0.0.0/8]}}
                env: [{name: HTTP_PROXY, value: ""}]
                """).at(POD_SPEC_POINTER + "/containers/0/env");

        assertThat(env.findValuesAsText("name")).contains("HTTPS_PROXY").doesNotHaveDuplicates();
        assertThat(env.findValuesAsText("value"))
                .containsOnlyOnce("http://proxy:3128")
                .anyMatch(value -> value.startsWith("$(KUBERNETES_SERVICE_HOST),") && value.endsWith(",10.0.0.0/8"));
    }

    @Test
    void restrictedEgressIncludesDns() throws Exception {
        assertThat(renderFirstOfKind("NetworkPolicy", "networkPolicy: {enabled: true}")
                        .at("/spec/egress"))
                .hasToString("[{}]");
        assertThat(renderFirstOfKind(
                                "NetworkPolicy", "networkPolicy: {enabled: true, egress: [{ports: [{port: 6443}]}]}")
                        .at("/spec/egress")
                        .findValuesAsText("port"))
                .containsOnly("53", "5353", "6443");
    }

    @Test
    void standardAlertsTakeThresholdsAndLabelsAndCanBeDisabled() throws Exception {
        JsonNode rules = renderFirstOfKind("PrometheusRule", """
                alerts: {enabled: true, notReadySeconds: 1209600, disabled: [OperatorResourceStalled], ruleLabels: {team: web}}
                """).at("/spec/groups/0/rules");

        assertThat(rules.findValuesAsText("alert"))
                .startsWith("OperatorResourceNotReady")
                .noneMatch(name -> name.contains("Webhook"));
        assertThat(rules.at("/0/expr").asText()).contains("> 1209600");
        assertThat(rules.findValuesAsText("team")).hasSize(rules.size());
        assertThat(rules.toString()).doesNotContain("${");
    }

    @Test
    void alertsHaveTheNamespaceOfTheReleaseUnlessItIsOverridden() throws Exception {
        Files.writeString(
                Files.createDirectories(chartDirectory.resolve("files/alerts")).resolve("own.yaml"),
                "- {name: own, rules: [{alert: Down, expr: absent(up), labels: {namespace: '${releaseNamespace}'}}]}");
        JsonNode groups = Helm.filterByKind(
                        "PrometheusRule",
                        helm.template(chartDirectory, "alerts: {enabled: true}", "--namespace", "east"))
                .getFirst()
                .path("spec");

        assertThat(groups.findValuesAsText("namespace"))
                .hasSameSizeAs(groups.findValues("alert"))
                .containsOnly("east");
        assertThat(renderFirstOfKind("PrometheusRule", "alerts: {enabled: true, ruleLabels: {namespace: ops}}")
                        .at("/spec/groups/0")
                        .findValuesAsText("namespace"))
                .containsOnly("ops");
    }

    @Test
    void podNamesItsInstallationOnceEvenWithoutAlerts() throws Exception {
        String variable = "DAVIT_OPERATOR_MONITORING_INSTALLATION";
        for (String values : List.of("{}", "env: [{name: %s, value: own}]".formatted(variable))) {
            assertThat(renderFirstOfKind("Deployment", values).findValuesAsText("name"))
                    .containsOnlyOnce(variable);
        }
    }

    @Test
    void imageAndConfigurationNameTheRelease() throws Exception {
        List<String> names = new ArrayList<>();
        for (String values : List.of(
                "{}",
                "image: {tag: other}",
                "configuration: {keycloakImage: other}",
                "configuration: {password: hunter2}",
                "env: [{name: PROXY_IMAGE, value: other}]")) {
            names.addAll(releaseNames(values));
        }

        assertThat(names).hasSize(5).doesNotHaveDuplicates().allMatch(name -> name.matches("[0-9a-f]{16}"));
        assertThat(releaseNames("{replicas: 2, podLabels: {team: shop}}")).containsExactly(names.getFirst());
        assertThat(releaseNames("env: [{name: DAVIT_OPERATOR_ROLLOUT_RELEASE, value: own}]"))
                .containsExactly("own");
    }

    private List<String> releaseNames(String values) throws Exception {
        return renderFirstOfKind("Deployment", values)
                .at(POD_SPEC_POINTER + "/containers/0/env")
                .valueStream()
                .filter(variable -> variable.path("name").asText().equals("DAVIT_OPERATOR_ROLLOUT_RELEASE"))
                .map(variable -> variable.path("value").asText())
                .toList();
    }

    /** {@code helm upgrade --reuse-values} omits the values that the installed chart did not have. */
    @Test
    void standardAlertsHaveDefaultsWithoutTheirValues() throws Exception {
        assertThat(renderFirstOfKind("PrometheusRule", """
                alerts: {enabled: true, stalledSeconds: null, notReadySeconds: null, deletionSeconds: null, disabled: null,
                  ruleLabels: null, guideUrl: null}
                """))
                .isEqualTo(renderFirstOfKind("PrometheusRule", "alerts: {enabled: true}"));
    }

    @Test
    void installationsInTwoNamespacesHaveDashboardsOfTheirOwn() throws Exception {
        Set<String> keys = new HashSet<>();
        for (String namespace : List.of("east", "west")) {
            List<JsonNode> manifests =
                    helm.template(chartDirectory, "dashboards: {enabled: true}", "--namespace", namespace);
            Map.Entry<String, JsonNode> file = Helm.filterByKind("ConfigMap", manifests)
                    .getFirst()
                    .path("data")
                    .properties()
                    .iterator()
                    .next();
            JsonNode dashboard = new ObjectMapper().readTree(file.getValue().asText());
            String installation = namespace + "/shop-webpage";

            assertThat(keys.add(file.getKey()) && keys.add(dashboard.path("uid").asText()))
                    .isTrue();
            assertThat(dashboard.findValuesAsText("expr")).isNotEmpty().allMatch(query -> query.contains(installation));
            assertThat(Helm.filterByKind("Deployment", manifests).getFirst().findValuesAsText("value"))
                    .contains(installation);
        }
    }

    /** Plain manifests and OLM bundles are rendered without Helm. */
    @ParameterizedTest
    @ValueSource(strings = {"{}", "{webhooks: {certManager: {enabled: true}}, leaderElection: false}", """
            global: {assignedUIDs: true, egressProxy: {secretName: proxy, noProxy: [a]}, trustedCA: {configMapName: ca}}
            networkPolicy: {enabled: true, egress: [{ports: [{port: 6443}]}]}
            crds: {exclude: [webpages.example.com]}
            """, """
            global: {imageRegistry: mirror, imagePullSecrets: [a, {name: b}], commonLabels: {cost: "007"}}
            watchNamespaces: [red, blue]
            configuration: {z: 1, a: {b: [true, text]}}
            env: [{name: A, value: "1"}]
            podSecurityContext: {runAsUser: null}
            podDisruptionBudget: {enabled: true}
            serviceMonitor: {enabled: true}
            alerts: {enabled: true, disabled: [OperatorQueueLagging]}
            dashboards: {enabled: true}
            strategy: {rollingUpdate: {maxSurge: 0}}
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]
            extraObjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}]
            """})
    void chartRendererOutputMatchesHelmTemplate(String values) throws Exception {
        Map<String, String> files = ChartWebhooks.generateChart(
                new Application("shop", "1.0", "", "shop", true),
                CrdGenerator.of(List.of(WebPage.class)),
                RbacGenerator.generate(Samples.WEBPAGE.classes(), warning -> {}),
                Set.of("webpages.example.com"));

        List<JsonNode> expected = helm.template(helm.writeChart(files), values, "--namespace", "web");

        assertThat(new ChartRenderer(files)
                        .render("web", List.of(values)).values().stream().<JsonNode>flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void appliesCommonLabelsWithoutChangingSelectors() throws Exception {
        List<JsonNode> objects = render("""
                global: {commonLabels: {team: other, cost: "007"}}
                commonLabels: {team: web, app.kubernetes.io/name: mine}
                podLabels: {team: pods, app.kubernetes.io/instance: mine}
                podDisruptionBudget: {enabled: true}
                serviceMonitor: {enabled: true}
                """);

        assertThat(objects).hasSizeGreaterThan(8).allSatisfy(object -> {
            assertThat(object.at("/metadata/labels/team").textValue()).isEqualTo("web");
            assertThat(object.at("/metadata/labels/cost").textValue()).isEqualTo("007");
        });
        JsonNode deployment = Helm.filterByKind("Deployment", objects).getFirst();
        assertThat(deployment.at("/spec/template/metadata/labels/team").asText())
                .isEqualTo("pods");
        assertThat(deployment.at("/spec/selector"))
                .isEqualTo(renderFirstOfKind("Deployment", "{}").at("/spec/selector"));
        assertThat(deployment.at("/spec/template/metadata/labels").properties())
                .containsAll(deployment.at("/spec/selector/matchLabels").properties());
    }

    @Test
    void keepsZeroValuesInTheStrategyAndThePdb() throws Exception {
        List<JsonNode> objects = render("""
                strategy: {rollingUpdate: {maxUnavailable: 0}}
                podDisruptionBudget: {enabled: true, maxUnavailable: 0}
                """);

        assertThat(Helm.filterByKind("Deployment", objects).getFirst().at("/spec/strategy/rollingUpdate"))
                .hasToString("{\"maxSurge\":\"25%\",\"maxUnavailable\":0}");
        assertThat(Helm.filterByKind("PodDisruptionBudget", objects).getFirst().at("/spec/maxUnavailable"))
                .hasToString("0");
        assertThat(renderFirstOfKind("Deployment", "leaderElection: false").at("/spec/strategy"))
                .hasToString("{\"type\":\"Recreate\"}");
    }

    @Test
    void doesNotExpandTemplatesInExtraObjects() throws Exception {
        assertThat(Helm.filterByKind("ConfigMap", render("""
                        extraObjects:
                        - {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {rule: "{{ $labels.pod }}\\n---\\n"}}
                        - |
                          {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {rule: "{{ fail }}"}}
                        """)))
                .map(object -> object.at("/data/rule").asText())
                .containsExactly("{{ $labels.pod }}\n---\n", "{{ fail }}");
    }

    @Test
    void servesMetricsByDefault() throws Exception {
        List<JsonNode> objects = render("{}");

        assertThat(Helm.filterByKind("Service", objects)).hasSize(1);
        assertThat(Helm.filterByKind("ServiceMonitor", objects)).isEmpty();
        assertThat(Helm.filterByKind("Deployment", objects).getFirst().toString())
                .contains("\"prometheus.io/port\":\"8081\"", "\"health,prometheus\"");
        assertThat(render("metrics: {enabled: false}").toString()).doesNotContain("prometheus", "-metrics");
        assertThat(renderFirstOfKind(
                                "Deployment", "env: [{name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE, value: '*'}]")
                        .toString())
                .containsOnlyOnce("EXPOSURE_INCLUDE");
    }

    @Test
    void aggregatedRolesAreReadOnlyByDefault() throws Exception {
        assertThat(renderAggregatedRoles("{}"))
                .singleElement()
                .asString()
                .contains("aggregate-to-view", "webpages")
                .doesNotContain("create");

        Files.writeString(chartDirectory.resolve("files/rbac/aggregated.yaml"), "edit: [webpages.example.com]");

        assertThat(renderAggregatedRoles("{}"))
                .singleElement()
                .asString()
                .contains("aggregate-to-edit", "create")
                .doesNotContain("status");
        assertThat(renderAggregatedRoles("rbac: {aggregate: false}")).isEmpty();
        assertThat(renderAggregatedRoles("crds: {install: false}")).isEmpty();
    }

    @Test
    void rendersDefaultsForValuesOmittedByReuseValues() throws Exception {
        assertThat(render("""
                        {global: null, strategy: null, podDisruptionBudget: null, metrics: null, topologySpreadConstraints: null,
                         priorityClassName: null, commonLabels: null, extraObjects: null, image: {digest: null}, rbac: {aggregate: null}}
                        """)).isEqualTo(render("{}"));
    }

    @Test
    void rendersNumericNamespaceAsString() throws Exception {
        assertThat(helm.template(chartDirectory, "watchNamespaces: ['456']", "--namespace", "123"))
                .flatMap(object -> object.findValues("namespace"))
                .map(JsonNode::textValue)
                .containsOnly("123", "456");
    }

    @Test
    void enablesSharding() throws Exception {
        assertThat(renderFirstOfKind("Deployment", "{replicas: 3, sharding: true}")
                        .toString())
                .contains("{\"name\":\"DAVIT_OPERATOR_SHARDING_ENABLED\",\"value\":\"true\"}");
        assertThat(renderFirstOfKind("Deployment", "replicas: 3").toString()).doesNotContain("SHARDING");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.digest=abc | digest
            commonLabels.team=1 | commonLabels
            extraObjects[0].kind=ConfigMap | apiVersion
            leaderElection=false,sharding=true | sharding requires leaderElection
            sharding=3 | sharding
            leaderElection=false,strategy.type=RollingUpdate | a rolling update needs leaderElection
            podDisruptionBudget.enabled=true,podDisruptionBudget.minAvailable=1,podDisruptionBudget.maxUnavailable=1 | not both
            """)
    void rejectsInvalidValues(String values, String message) throws Exception {
        assertThat(helm.runExpectingFailure("template", chartDirectory.toString(), "--set", values))
                .contains(message);
    }

    @Test
    void kubeVersionCheckAllowsVendorSuffixButNotOldVersion() throws Exception {
        assertThat(helm.template(chartDirectory, "{}", "--kube-version", "v1.25.0-eks-123"))
                .isNotEmpty();
        assertThat(helm.runExpectingFailure("template", chartDirectory.toString(), "--kube-version", "v1.24.9"))
                .contains("requires kubeVersion: >=1.25.0-0");
    }

    private List<JsonNode> renderAggregatedRoles(String values) throws Exception {
        return Helm.filterByKind("ClusterRole", render(values)).stream()
                .filter(role -> role.at("/metadata/labels").toString().contains("aggregate-to-"))
                .toList();
    }

    private JsonNode renderFirstOfKind(String kind, String values) throws Exception {
        return Helm.filterByKind(kind, render(values)).getFirst();
    }

    private List<JsonNode> render(String values) throws Exception {
        return helm.template(chartDirectory, values);
    }
}
