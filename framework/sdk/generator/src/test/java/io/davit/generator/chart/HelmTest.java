package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.Samples;
import io.davit.generator.TestServer;
import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.rbac.RbacGenerator;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The charts as the real helm renders them. */
@Tag("e2e")
@Tag("main-job")
class HelmTest {

    @TempDir
    private Path folder;

    private Helm helm;

    @BeforeEach
    void createHelm() {
        helm = new Helm(folder);
    }

    private String writeSampleChart(Samples sample) throws IOException {
        return writeChart(ChartTest.generateChart(sample));
    }

    /** Writes the chart of an application with validating and conversion webhooks. */
    private String writeChartWithWebhooks() throws IOException {
        return writeChart(ChartWebhooks.generateChart(
                new Application("versions", "1.0", "", "registry.example.com/versions", true),
                CrdGenerator.of(Samples.VERSIONS.classes()),
                RbacGenerator.generate(Samples.VERSIONS.classes(), warning -> {}),
                Set.of("cronjobs.batch.example.com")));
    }

    private String writeChart(Map<String, String> files) throws IOException {
        return helm.writeChart(files).toString();
    }

    @ParameterizedTest
    @EnumSource
    void passesHelmLint(Samples sample) throws Exception {
        assertThat(helm.run("lint", "--strict", writeSampleChart(sample))).contains("0 chart(s) failed");
    }

    @Test
    void createsARoleInEachWatchedNamespace() throws Exception {
        String chart = writeSampleChart(Samples.SHAREDSECRET);

        assertThat(renderRoles(chart, "replicas=1"))
                .containsSubsequence("kind: ClusterRole", "[namespaces]", "[secrets]", "# SharedSecrets\n", "[secrets]")
                .doesNotContain("namespace: east");
        assertThat(renderRoles(chart, "watchNamespaces={east,west}"))
                .containsSubsequence(
                        "kind: ClusterRole",
                        "[namespaces]",
                        "kind: Role\n",
                        "namespace: east",
                        "[secrets]",
                        "kind: Role\n",
                        "namespace: west",
                        "[secrets]");
    }

    @Test
    void passesTheNamespaceSelectorAndGrantsTheWatchOfNamespaces() throws Exception {
        String chart = writeSampleChart(Samples.WEBPAGE);
        String selector = "watchNamespaceSelector=team=shop";

        assertThat(helm.run("template", "shop", chart)).doesNotContain("NAMESPACESELECTOR", "[namespaces]");
        assertThat(helm.run("template", "shop", chart, "--set", selector))
                .containsSubsequence("DAVIT_OPERATOR_NAMESPACESELECTOR", "\"team=shop\"");
        assertThat(renderRoles(chart, selector)).containsSubsequence("kind: ClusterRole", "[namespaces]", "[webpages]");
        assertThat(renderRoles(chart, selector + ",watchNamespaces={east}"))
                .containsSubsequence("kind: ClusterRole", "[namespaces]", "namespace: east", "[webpages]");
    }

    @Test
    void grantsAccessToStateKeySecretInReleaseNamespace() throws Exception {
        assertThat(helm.run(
                        "template",
                        "shop",
                        writeSampleChart(Samples.SCHEMA),
                        "--namespace",
                        "operators",
                        "--show-only",
                        "templates/rbac-own.yaml"))
                .containsSubsequence(
                        "kind: Role\n", "namespace: operators", "-state-key]", "verbs: [get]", "kind: RoleBinding");
    }

    private String renderRoles(String chart, String value) throws Exception {
        return helm.run("template", "shop", chart, "--show-only", "templates/rbac.yaml", "--set", value);
    }

    @Test
    void rendersAlertsAndDashboards() throws Exception {
        Path chart = Path.of(writeSampleChart(Samples.WEBPAGE));
        Path alerts = Files.createDirectories(chart.resolve("files/alerts"));
        Files.writeString(alerts.resolve("web.yaml"), "- {name: web, rules: []}\n");
        Path dashboards = Files.createDirectories(chart.resolve("files/dashboards"));
        Files.writeString(dashboards.resolve("web.json"), "{\"title\": \"Web\"}\n");

        String values = "alerts.enabled=true,alerts.labels.a=b,dashboards.enabled=true";
        assertThat(helm.run("template", chart.toString(), "--set", values))
                .contains("kind: PrometheusRule", "a: b", "- {name: web, rules: []}", "{\"title\": \"Web\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "probes=false",
                "serviceMonitor.enabled=true",
                "configuration.logging.level.root=debug",
                "leaderElection=false",
                "rbac.create=false,serviceAccount.create=false,crds.install=false",
                "podLabels.a=b,podAnnotations.a=b,nodeSelector.a=b,imagePullSecrets[0].name=a"
            })
    void rendersDeploymentWithValueOverrides(String value) throws Exception {
        assertThat(helm.run("template", writeSampleChart(Samples.WEBPAGE), "--set", value))
                .contains("kind: Deployment");
    }

    @Test
    void rendersWebhookResources() throws Exception {
        String chart = writeChartWithWebhooks();

        assertThat(helm.run("lint", "--strict", chart)).contains("0 chart(s) failed");
        assertThat(helm.run("template", "shop", chart, "--namespace", "east"))
                .contains("strategy: Webhook", "name: shop-versions-webhook\n", "namespace: east\n")
                .contains("name: DAVIT_WEBHOOK_SERVICE\n          value: shop-versions-webhook\n")
                .contains("resourceNames: [east-shop-versions-webhook]")
                .doesNotContain("-of-the-release", "cert-manager.io");
        assertThat(helm.run("template", "shop", chart, "--set", "webhooks.certManager.enabled=true"))
                .contains(
                        "isCA: true",
                        "mountPath: /etc/davit/webhook",
                        "secretName: default-shop-versions-webhook-tls\n");
        assertThat(helm.run(
                        "template",
                        "shop",
                        chart,
                        "--set",
                        "webhooks.certManager.enabled=true,webhooks.certManager.issuerRef.name=ours"))
                .contains("name: ours\n", "subject:\n    organizations:\n    - shop-versions-webhook\n")
                .doesNotContain("isCA");
        assertThat(helm.runExpectingFailure("template", chart, "--set", "webhooks.enabled=false"))
                .contains("cronjobs.batch.example.com has multiple versions and requires a conversion webhook");
        assertThat(helm.run(
                        "template",
                        chart,
                        "--set",
                        "webhooks.enabled=false,webhooks.certManager.enabled=true,crds.install=false"))
                .doesNotContain("ValidatingWebhookConfiguration", "secretName");
    }

    /** Otherwise, an operator that needs its own conversion webhook to sync its caches would never become ready. */
    @Test
    void usesTcpReadinessProbeWithConversionWebhook() throws Exception {
        assertThat(renderDeployment(writeSampleChart(Samples.WEBPAGE), "replicas=1"))
                .contains("path: /actuator/health/readiness");
        String chart = writeChartWithWebhooks();

        assertThat(renderDeployment(chart, "replicas=1"))
                .contains("tcpSocket:\n            port: webhook\n")
                .doesNotContain("/actuator/health/readiness");
        assertThat(renderDeployment(chart, "webhooks.enabled=false,crds.install=false"))
                .contains("path: /actuator/health/readiness");
    }

    private String renderDeployment(String chart, String value) throws Exception {
        return helm.run("template", "shop", chart, "--show-only", "templates/deployment.yaml", "--set", value);
    }

    @Test
    void allowsCreatingSecretsOnlyInReleaseNamespace() throws Exception {
        String chart = writeChartWithWebhooks();
        try (TestServer server = TestServer.start()) {
            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            helm.run("install", "shop", chart);

            assertThat(canCreateSecrets(server.client(), "default")).isTrue();
            assertThat(canCreateSecrets(server.client(), "kube-system")).isFalse();
        }
    }

    private static boolean canCreateSecrets(KubernetesClient client, String namespace) {
        String account = client.apps()
                .deployments()
                .list()
                .getItems()
                .getFirst()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getServiceAccountName();
        return client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser("system:serviceaccount:default:" + account)
                        .withNewResourceAttributes()
                        .withNamespace(namespace)
                        .withResource("secrets")
                        .withVerb("create")
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    /** An upgrade must not reset the fields that the operator has set. */
    @Test
    void upgradesKeepWebhookRegistrations() throws Exception {
        String chart = writeChartWithWebhooks();
        try (TestServer server = TestServer.start()) {
            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            KubernetesClient client = server.client();
            helm.run("install", "shop", chart);
            var configuration = client.admissionRegistration()
                    .v1()
                    .validatingWebhookConfigurations()
                    .withName("default-shop-versions");
            configuration.edit(empty -> new ValidatingWebhookConfigurationBuilder(empty)
                    .addNewWebhook()
                    .withName("a.example.com")
                    .withNewClientConfig()
                    .withUrl("https://127.0.0.1:1/")
                    .endClientConfig()
                    .withSideEffects("None")
                    .withAdmissionReviewVersions("v1")
                    .endWebhook()
                    .build());

            helm.run("upgrade", "shop", chart, "--set", "replicas=2");
            assertThat(configuration.get().getWebhooks()).hasSize(1);
            helm.run("uninstall", "shop");
            assertThat(configuration.get()).isNull();
        }
    }

    @Test
    void rejectsUnknownOrConflictingValues() throws Exception {
        String chart = writeSampleChart(Samples.WEBPAGE);

        assertThat(helm.runExpectingFailure("template", chart, "--set", "leaderElection=false,replicas=2"))
                .contains("multiple replicas require leaderElection: true");
        assertThat(helm.runExpectingFailure("template", chart, "--set", "replica=2"))
                .contains("'replica' not allowed");
    }

    @Test
    void installsUpgradesAndKeepsCrdsOnUninstall() throws Exception {
        String chart = writeSampleChart(Samples.WEBPAGE);
        try (TestServer server = TestServer.start()) {
            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            KubernetesClient client = server.client();
            client.namespaces().withName("default").edit(HelmTest::withRestrictedPodSecurity);

            helm.run("install", "shop", chart);
            helm.run("upgrade", "shop", chart, "--set", "replicas=2");
            assertThat(client.apps().deployments().list().getItems())
                    .singleElement()
                    .satisfies(operator ->
                            assertThat(operator.getSpec().getReplicas()).isEqualTo(2));

            assertThat(client.resource(buildOperatorPod(client))
                            .create()
                            .getMetadata()
                            .getUid())
                    .as("accepted where pods are restricted")
                    .isNotNull();

            helm.run("uninstall", "shop");
            assertThat(client.apps().deployments().list().getItems()).isEmpty();
            assertThat(client.apiextensions()
                            .v1()
                            .customResourceDefinitions()
                            .list()
                            .getItems())
                    .hasSize(1);
        }
    }

    @Test
    void anUpgradeKeepsACrdThatLeavesTheChart() throws Exception {
        String chart = writeSampleChart(Samples.WEBPAGE);
        try (TestServer server = TestServer.start()) {
            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            helm.run("install", "shop", chart);
            var crd = server.client()
                    .apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("webpages.example.com");
            String uid = crd.require().getMetadata().getUid();

            Files.delete(Path.of(chart, "files/crds/webpages.example.com.yaml"));
            helm.run("upgrade", "shop", chart);
            assertThat(helm.run("get", "manifest", "shop")).doesNotContain("kind: CustomResourceDefinition");
            assertThat(crd.require().isMarkedForDeletion()).isFalse();

            helm.run("rollback", "shop");
            assertThat(crd.require().getMetadata().getUid()).isEqualTo(uid);
        }
    }

    private static Namespace withRestrictedPodSecurity(Namespace namespace) {
        return new NamespaceBuilder(namespace)
                .editMetadata()
                .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                .endMetadata()
                .build();
    }

    /** Builds the pod as the Deployment controller would. */
    private static Pod buildOperatorPod(KubernetesClient client) {
        Deployment operator = client.apps().deployments().list().getItems().getFirst();
        return new PodBuilder()
                .withNewMetadata()
                .withName("operator")
                .withNamespace("default")
                .endMetadata()
                .withSpec(operator.getSpec().getTemplate().getSpec())
                .build();
    }
}
