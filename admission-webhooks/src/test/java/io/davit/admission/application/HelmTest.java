package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.application.WebhookInstallation.Replica;
import io.davit.admission.cluster.ApiOwnerSource;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.await.Await;
import io.davit.generator.chart.Helm;
import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The chart, installed by the helm on the PATH. The service runs with the settings and the account of its Deployment. */
@Tag("e2e")
class HelmTest {

    private static final String NAMESPACE = "guard";
    private static final String RELEASE = "davit-admission-webhooks";
    private static final String NAME = NAMESPACE + "-" + RELEASE;

    @TempDir
    private Path workDir;

    /** One verb on one resource, for one account. */
    private record Permission(String account, String verb, String group, String resource) {}

    @Test
    void grantsOnlyUsedPermissionsAndUninstallsCleanly() throws Exception {
        Helm helm = new Helm(workDir);
        Path log = workDir.resolve("audit.log");
        try (AdmissionTestCluster cluster = AdmissionTestCluster.withAuditLog(log)) {
            writeKubeconfig(cluster.config(NAMESPACE));
            cluster.createOrFail(Examples.BOAT_CRD);
            cluster.createOrFail(
                    "{apiVersion: v1, kind: Namespace, metadata: {name: guard, labels: {pod-security.kubernetes.io/warn: restricted}}}");
            // As Windows' editors save it.
            Files.writeString(
                    workDir.resolve("own.yaml"),
                    "\uFEFF"
                            + (Examples.REPLICA_LIMIT_POLICY + "---\n" + Examples.ADD_PILOT_POLICY)
                                    .replace("\n", "\r\n"),
                    StandardCharsets.UTF_16LE);
            String output = helm.run(
                    "install",
                    RELEASE,
                    ChartTest.CHART.toString(),
                    "--namespace",
                    NAMESPACE,
                    "--set",
                    "policies.action=Deny,policies.ready.ingress-hosts=true,policies.ready.memory-limits=Warn",
                    "--set",
                    "policies.parameters.podSecurityVersion=v1.30,scan.maxResults=1000000",
                    "--set-json",
                    "policies.reads=[{\"apiGroups\":[\"\"],\"resources\":[\"configmaps\"]}]",
                    "--set-file",
                    "policies.files.own=" + workDir.resolve("own.yaml"));
            assertThat(output).doesNotContain("would violate").contains("writes that match a Deny policy");
            assertThat(cluster.client()
                            .configMaps()
                            .inNamespace(NAMESPACE)
                            .withName(mountedConfigMap(cluster.client()))
                            .require()
                            .getMetadata()
                            .getAnnotations())
                    .containsEntry("argocd.argoproj.io/sync-options", "PruneLast=true")
                    .containsEntry("argocd.argoproj.io/compare-options", "IgnoreExtraneous");
            Set<Permission> granted = grantedPermissions(cluster.client());

            try (WebhookInstallation installation =
                    new WebhookInstallation(cluster, NAMESPACE, NAME, RELEASE + "-webhook")) {
                exerciseAllPermissions(cluster, installation);
                Await.atMost(Duration.ofSeconds(60))
                        .untilAsserted(
                                () -> assertThat(usedPermissions(log)).containsExactlyInAnyOrderElementsOf(granted));
                assertThat(AdmissionTestCluster.readAuditEvents(log))
                        .noneMatch(event -> event.at("/responseStatus/code").asInt(0) == 403);
            }

            assertThat(cluster.client()
                            .admissionRegistration()
                            .v1()
                            .validatingWebhookConfigurations()
                            .withName(NAME)
                            .get()
                            .getMetadata()
                            .getOwnerReferences())
                    .extracting(OwnerReference::getName)
                    .containsExactly(NAME + "-webhook");
            // The test has put another Service in the place of the chart's.
            cluster.client().services().inNamespace(NAMESPACE).delete();
            cluster.client()
                    .discovery()
                    .v1()
                    .endpointSlices()
                    .inNamespace(NAMESPACE)
                    .delete();
            cluster.client().v1().events().inNamespace(NAMESPACE).delete();
            helm.run("uninstall", RELEASE, "--namespace", NAMESPACE);
            assertThat(remainingObjects(cluster)).isEmpty();
        }
    }

    @Test
    void staysClosedWithTheValuesOfAnEarlierRelease() throws Exception {
        String values = "failurePolicy=Ignore,watchdog.enabled=true,failClosed=";
        for (boolean failClosed : List.of(true, false)) {
            assertThat(new Helm(workDir)
                            .run("template", RELEASE, ChartTest.CHART.toString(), "--set", values + failClosed))
                    .contains("failure-policy\\\":\\\"" + (failClosed ? "Fail" : "Ignore"));
        }
    }

    private void exerciseAllPermissions(AdmissionTestCluster cluster, WebhookInstallation installation)
            throws IOException {
        KubernetesClient client = cluster.client();
        Replica replica =
                installation.start(cluster.config(NAMESPACE, RELEASE), List.of(), deploymentArguments(client, workDir));
        replica.awaitRegistered();
        AdmissionTestCluster.await("a scan", () -> replica.get("/policyreports").contains("PolicyReport"));
        assertThat(replica.get("/actuator/prometheus")).contains("davit_admission_scan_missed_resources 0.0");

        cluster.createOrFail(Examples.limitConfigMap("default", 2));
        ObjectNode deployment = Examples.deployment("default", "web", "nginx");
        AdmissionTestCluster.await(
                "the limit",
                () -> cluster.dryRun(deployment).message().contains("at most 2 in default (replica-limit)"));
        assertThat(cluster.dryRun(deployment).message())
                .contains("(image-tags)")
                .doesNotContain("(memory-limits)", "rights are not");
        assertThat(cluster.dryRun(AdmissionTestCluster.parseObject(Examples.BOAT_MANIFEST))
                        .body()
                        .get("crew"))
                .hasSize(2);
        assertThatThrownBy(() -> replica.context().getBean(WatchedObjects.class).getNamespace("too-new"))
                .hasMessageContaining("not found");

        ApiOwnerSource owners =
                new ApiOwnerSource(WatchedObjects.createReader(replica.context().getBean(ClusterClient.class)));
        Map.of(
                        "",
                        List.of("replicationcontrollers"),
                        "apps",
                        List.of("daemonsets", "deployments", "replicasets", "statefulsets"),
                        "batch",
                        List.of("cronjobs", "jobs"))
                .forEach((group, resources) -> resources.forEach(resource -> assertThat(
                                owners.get(new GroupVersionResource(group, "v1", resource), "default", "none"))
                        .isEmpty()));
        for (String kind : List.of("ValidatingPolicy", "MutatingPolicy", "PolicyException")) {
            ObjectNode empty = AdmissionTestCluster.parseObject(
                    "{apiVersion: davit.io/v1, kind: %s, metadata: {name: empty}, spec: {}}".formatted(kind));
            cluster.createOrFail(empty);
            AdmissionTestCluster.await(
                    "the status", () -> cluster.get(empty).toString().contains("Not in effect"));
        }
        AdmissionTestCluster.await("a repeated Event", () -> {
            cluster.create(deployment);
            replica.context().getBean(OperatorClock.class).advance(Duration.ofMinutes(5));
            return client.v1().events().inNamespace("default").list().getItems().stream()
                    .anyMatch(each -> each.getReason().equals("PolicyViolation") && each.getCount() > 1);
        });

        client.secrets().inNamespace(NAMESPACE).withName(NAME + "-webhook").delete();
        client.admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(NAME)
                .delete();
        client.admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName(NAME)
                .delete();
        AdmissionTestCluster.await(
                "the repair",
                () -> !cluster.dryRun(deployment).isOk()
                        && client.secrets()
                                        .inNamespace(NAMESPACE)
                                        .withName(NAME + "-webhook")
                                        .get()
                                != null);

        var configuration = client.admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName(NAME);
        configuration.patch(PatchContext.of(PatchType.JSON), "[{\"op\":\"remove\",\"path\":\"/webhooks/0\"}]");
        AdmissionTestCluster.await(
                "the entry", () -> !cluster.dryRun(deployment).isOk());

        installation.stop(replica);
        assertThat(cluster.dryRun(deployment).message()).contains("failed calling webhook");
    }

    static String mountedConfigMap(KubernetesClient client) {
        return client
                .apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName(RELEASE)
                .get()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getVolumes()
                .stream()
                .filter(each -> each.getName().equals("policies"))
                .findFirst()
                .orElseThrow()
                .getConfigMap()
                .getName();
    }

    /** Those of the Deployment, with its ConfigMap in a directory here. */
    static String[] deploymentArguments(KubernetesClient client, Path home) throws IOException {
        Path policies = Files.createDirectory(home.resolve("policies"));
        for (var file : client.configMaps()
                .inNamespace(NAMESPACE)
                .withName(mountedConfigMap(client))
                .get()
                .getBinaryData()
                .entrySet()) {
            Files.write(policies.resolve(file.getKey()), Base64.getDecoder().decode(file.getValue()));
        }
        String json = client
                .apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName(RELEASE)
                .get()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getEnv()
                .stream()
                .filter(each -> each.getName().equals("SPRING_APPLICATION_JSON"))
                .findFirst()
                .orElseThrow()
                .getValue();
        return new String[] {"--spring.application.json=" + json, "--davit.admission.directory=" + policies};
    }

    private static Set<Permission> grantedPermissions(KubernetesClient client) {
        Set<Permission> permissions = new HashSet<>();
        client.rbac()
                .clusterRoleBindings()
                .list()
                .getItems()
                .forEach(binding -> addPermissions(
                        binding.getSubjects(),
                        () -> client.rbac()
                                .clusterRoles()
                                .withName(binding.getRoleRef().getName())
                                .get()
                                .getRules(),
                        permissions));
        client.rbac()
                .roleBindings()
                .inNamespace(NAMESPACE)
                .list()
                .getItems()
                .forEach(binding -> addPermissions(
                        binding.getSubjects(),
                        () -> client.rbac()
                                .roles()
                                .inNamespace(NAMESPACE)
                                .withName(binding.getRoleRef().getName())
                                .get()
                                .getRules(),
                        permissions));
        return permissions;
    }

    private static void addPermissions(
            List<Subject> subjects, Supplier<List<PolicyRule>> rules, Set<Permission> permissions) {
        subjects.stream()
                .map(Subject::getName)
                .filter(RELEASE::equals)
                .forEach(account -> rules.get()
                        .forEach(rule -> rule.getVerbs()
                                .forEach(verb -> rule.getResources()
                                        .forEach(resource -> permissions.add(new Permission(
                                                account,
                                                verb,
                                                rule.getApiGroups().getFirst(),
                                                resource))))));
    }

    /** An apply that creates is logged as a patch, and needs both verbs. */
    private static Set<Permission> usedPermissions(Path log) {
        Set<Permission> permissions = new HashSet<>();
        for (ObjectNode event : AdmissionTestCluster.readAuditEvents(log)) {
            String account =
                    event.at("/user/username").asString("").replace("system:serviceaccount:" + NAMESPACE + ":", "");
            // Every user may ask who they are.
            if (account.equals(RELEASE)
                    && event.has("objectRef")
                    && !event.at("/objectRef/resource").asString("").equals("selfsubjectreviews")) {
                boolean created = event.at("/responseStatus/code").asInt(0) == 201;
                Stream.of(
                                event.path("verb").asString(),
                                created ? "create" : event.path("verb").asString())
                        .forEach(verb -> permissions.add(new Permission(
                                account,
                                verb,
                                event.at("/objectRef/apiGroup").asString(""),
                                event.at("/objectRef/resource").asString()
                                        + (event.at("/objectRef/subresource").isString()
                                                ? "/"
                                                        + event.at("/objectRef/subresource")
                                                                .asString()
                                                : ""))));
            }
        }
        return permissions;
    }

    /** Whatever is in the namespace, or named after the release. */
    private static List<String> remainingObjects(AdmissionTestCluster cluster) {
        List<String> left = new ArrayList<>();
        ServedResource.discover(cluster.reader())
                .forEach(resource -> cluster.reader().list(resource, "", object -> {
                    if (Meta.of(object).namespace().equals(NAMESPACE)
                            || Meta.of(object).name().contains(RELEASE)) {
                        left.add(Manifest.titleOf(object));
                    }
                }));
        return left;
    }

    private void writeKubeconfig(Config config) throws IOException {
        Files.writeString(workDir.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters: [{name: test, cluster: {server: "%s", certificate-authority-data: %s}}]
                users: [{name: test, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                """.formatted(
                        config.getMasterUrl().replaceAll("/$", ""), config.getCaCertData(), config.getOauthToken()));
    }
}
