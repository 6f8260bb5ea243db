package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.cluster.ClusterReader;
import io.davit.await.Await;
import io.davit.generator.chart.Helm;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs the guide's policies behind kube-apiserver, with the chart's CRDs, settings and RBAC rules. */
class KubernetesTest extends KubernetesTestBase {

    @Override
    String chartValues() {
        return """
                failurePolicy: Fail
                scan: {policyReports: true, interval: 1s}
                policies:
                  ready: {external-addresses: Deny}
                  reads: [{apiGroups: [""], resources: [configmaps], namespace: platform}]
                """;
    }

    @Test
    @Order(1)
    void checksPodTemplatesAndHonorsPolicyExceptions() throws IOException {
        ObjectNode policy = manifestFromGuide("name: team-label");
        ObjectNode deployment = Examples.deployment("shop", "cart", "nginx:1");
        cluster.createOrFail(policy);
        awaitDenial(deployment, "(team-label)");
        assertThat(awaitConditionReason(policy, "Active").path("status").asString())
                .isEqualTo("True");

        ObjectNode exception = manifestFromGuide("kind: PolicyException");
        exception.withObjectProperty("spec").put("until", "2999-01-01");
        cluster.createOrFail(exception);
        ObjectNode legacy = deployment.deepCopy();
        legacy.withObject("/spec/template/metadata/labels").put("tier", "legacy");
        AdmissionTestCluster.await("the exception", () -> cluster.dryRun(legacy).isOk());
        assertThat(cluster.dryRun(deployment).isOk()).isFalse();
        Meta.of(legacy).namespace("default");
        assertThat(cluster.dryRun(legacy).isOk()).isFalse();

        cluster.delete(policy);
        AdmissionTestCluster.await(
                "the deletion", () -> cluster.dryRun(deployment).isOk());
        assertThat(awaitConditionReason(exception, "UnknownPolicy")
                        .path("message")
                        .asString())
                .contains("team-label");
    }

    @Test
    @Order(2)
    void forbidsNamespaceAdminToCreatePolicyException() throws IOException {
        cluster.createOrFail("""
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: tenant, namespace: shop}}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: tenant, namespace: shop}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
                subjects: [{kind: ServiceAccount, name: tenant, namespace: shop}]
                """);
        ObjectNode exception = manifestFromGuide("kind: PolicyException");
        Meta.of(exception).name("own");
        Meta.of(exception).namespace("shop");
        try (AdmissionTestCluster tenant = AdmissionTestCluster.of(cluster.config("shop", "tenant"))) {
            assertThat(tenant.create(exception).code()).isEqualTo(403);
        }
    }

    @Test
    @Order(3)
    void restrictsLookupsToPermittedResources() throws IOException {
        ObjectNode policy = manifestFromGuide("name: known-team");
        ObjectNode namespace = AdmissionTestCluster.parseObject(
                "{apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {team: red}}}");
        cluster.createOrFail(policy);
        awaitDenial(namespace, "(known-team)");
        cluster.createOrFail(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: teams, namespace: platform}, data: {red: ''}}");
        AdmissionTestCluster.await(
                "the ConfigMap", () -> cluster.dryRun(namespace).isOk());

        cluster.patch(policy, """
                {"metadata": {"annotations": {"davit.io/lookups": "configMaps: {apiVersion: v1, kind: Secret}"}}}""");
        assertThat(awaitConditionReason(policy, "ObjectsUnavailable")
                        .path("message")
                        .asString())
                .contains("Generation 1 remains in effect", "policies.reads", "secrets");
        assertThat(cluster.dryRun(namespace).isOk()).isTrue();
        cluster.delete(policy);
        AdmissionTestCluster.await(
                "the deletion",
                () -> cluster.dryRun(AdmissionTestCluster.parseObject(
                                "{apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {team: blue}}}"))
                        .isOk());
    }

    @Test
    @Order(4)
    void reportsOneResultPerWorkloadAndPolicy() {
        cluster.createOrFail(Examples.deployment("shop", "web", "nginx"));
        AdmissionTestCluster.await(
                "the pods",
                () -> cluster.client()
                                .pods()
                                .inNamespace("shop")
                                .list()
                                .getItems()
                                .size()
                        == 3);
        cluster.createOrFail(
                "{apiVersion: v1, kind: Pod, metadata: {name: alone, namespace: shop}, spec: {containers: [{name: a, image: nginx}]}}");

        Await.atMost(Duration.ofSeconds(60))
                .ignoreException(ClusterReader.RequestFailedException.class)
                .untilAsserted(() -> assertThat(cluster.reader()
                                .get("/apis/wgpolicyk8s.io/v1alpha2/namespaces/shop/policyreports/"
                                        + WEBHOOK_CONFIGURATION_NAME)
                                .path("results")
                                .valueStream()
                                .filter(each -> each.path("policy").asString().equals("image-tags"))
                                .map(each -> each.at("/resources/0/kind").asString() + " "
                                        + each.at("/resources/0/name").asString()))
                        .containsExactly("Deployment web", "Pod alone"));

        cluster.client().apps().deployments().inNamespace("shop").delete();
        cluster.client().pods().inNamespace("shop").withName("alone").delete();
        Await.atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.reader()
                                .get("/apis/wgpolicyk8s.io/v1alpha2/namespaces/shop/policyreports")
                                .toString())
                        .doesNotContain("image-tags"));
    }

    @Test
    @Order(5)
    void reinvokesMutationForInjectedSidecar() throws IOException {
        Path policies = Files.createDirectory(workDir.resolve("injector"));
        Files.writeString(policies.resolve("sidecar"), mutatingPolicy("sidecar", "Never", """
                [JSONPatch{op: 'add', path: '/spec/containers/-', value: {'name': 'proxy', 'image': 'envoy:1'}}]"""));
        cluster.createOrFail(mutatingPolicy("directory", "IfNeeded", """
                object.spec.containers.transformList(i, c,
                  JSONPatch{op: 'add', path: '/spec/containers/' + string(i) + '/workingDir', value: '/app'})"""));
        cluster.createOrFail(mutatingPolicy("once", "Never", """
                [JSONPatch{op: 'add', path: '/spec/containers/0/args/-', value: 'once'}]"""));
        ObjectNode pod = AdmissionTestCluster.parseObject(
                "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: 'a:1', args: [run]}]}}");
        try (WebhookInstallation injector = new WebhookInstallation(cluster, "injector", "later", "injector")) {
            injector.start("--davit.admission.directory=" + policies, "--davit.admission.resources=false");

            Await.atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                JsonNode containers = cluster.dryRun(pod).body().at("/spec/containers");
                assertThat(containers.findValuesAsString("workingDir")).containsExactly("/app", "/app");
                assertThat(containers.at("/0/args").toString()).isEqualTo("[\"run\",\"once\"]");
            });
        }
    }

    private static String mutatingPolicy(String name, String reinvocation, String patch) {
        return """
                apiVersion: davit.io/v1
                kind: MutatingPolicy
                metadata: {name: %s}
                spec:
                  reinvocationPolicy: %s
                  matchConstraints:
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods], resourceNames: [a]}]
                  mutations: [{patchType: JSONPatch, jsonPatch: {expression: "%s"}}]
                """.formatted(name, reinvocation, patch.replace('\n', ' '));
    }

    @Test
    @Order(6)
    void keepsLastValidPolicyAfterInvalidUpdate() throws IOException {
        ObjectNode policy = Examples.manifestFromGuide("policies.md", "name: replica-limit")
                .put("apiVersion", "davit.io/v1")
                .put("kind", "ValidatingPolicy");
        policy.withArray("/spec/validationActions").add("Deny");
        cluster.createOrFail(Examples.deployment("default", "web", "nginx:1"));
        cluster.createOrFail(policy);
        AdmissionTestCluster.await("the limit", () -> scale(6).contains("at most 5 replicas"));
        assertThat(scale(0)).isEmpty();
        AdmissionTestCluster.await(
                "the Event",
                () -> cluster.client().v1().events().inNamespace("default").list().getItems().stream()
                        .anyMatch(each -> each.getReason().equals("PolicyViolation")
                                && each.getMessage().contains("replica-limit denied UPDATE of Scale web by admin")));
        awaitConditionReason(policy, "Active");

        cluster.patch(policy, "{\"spec\": {\"validations\": [{\"expression\": \"object.spec.replicas <=\"}]}}");
        assertThat(awaitConditionReason(policy, "Invalid").path("message").asString())
                .contains("Generation 1 remains in effect", "spec.validations[0].expression");
        assertThat(scale(7)).contains("at most 5 replicas");

        installation.kill(replica);
        replica = startReplica();
        AdmissionTestCluster.await("the new replica", () -> scale(8).contains("at most 5 replicas"));

        cluster.patch(policy, "{\"spec\": {\"validations\": [{\"expression\": \"true\"}]}}");
        AdmissionTestCluster.await("the fix", () -> scale(9).isEmpty());
        awaitConditionReason(policy, "Active");
    }

    /** Returns the error, or an empty string. */
    private String scale(int replicas) {
        return cluster.patch(
                        Examples.deployment("default", "web/scale", "nginx:1"),
                        "{\"spec\": {\"replicas\": %d}}".formatted(replicas))
                .message();
    }

    @Test
    @Order(7)
    void allowsOnlyFinalizerRemovalWhileWebhookIsDown() {
        ObjectNode service = AdmissionTestCluster.parseObject("""
                {apiVersion: v1, kind: Service, metadata: {name: held, finalizers: [example.com/keep]}, spec: {ports: [{port: 80}]}}""");
        cluster.createOrFail(service);
        cluster.delete(service);
        assertThat(cluster.patch(service, "{\"spec\": {\"externalIPs\": [\"192.0.2.1\"]}}")
                        .message())
                .contains("(external-addresses)");

        installation.kill(replica);
        assertThat(cluster.patch(service, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}")
                        .message())
                .contains("failed calling webhook");
        assertThat(cluster.patch(service, "{\"metadata\": {\"finalizers\": null}}")
                        .isOk())
                .isTrue();
    }

    @Test
    @Order(8)
    void keepsThePolicyFilesOfRunningReplicasInAnUpgrade() throws Exception {
        String running = HelmTest.mountedConfigMap(cluster.client());
        var before = cluster.client()
                .configMaps()
                .inNamespace(NAMESPACE)
                .withName(running)
                .require();
        cluster.client().services().inNamespace(NAMESPACE).delete();

        new Helm(workDir)
                .run(
                        "upgrade",
                        RELEASE_NAME,
                        ChartTest.CHART.toString(),
                        "--namespace=" + NAMESPACE,
                        "--reuse-values",
                        "--set=policies.files.team=broken");

        assertThat(HelmTest.mountedConfigMap(cluster.client())).isNotEqualTo(running);
        assertThat(cluster.client().resource(before).require().getBinaryData()).isEqualTo(before.getBinaryData());
    }

    private static ObjectNode manifestFromGuide(String part) throws IOException {
        return Examples.manifestFromGuide("webhook-service.md", part);
    }
}
