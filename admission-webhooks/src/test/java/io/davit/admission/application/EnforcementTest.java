package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.application.WebhookInstallation.Replica;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.Selectors;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.KubernetesClients;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Policies stay enforced, or report that they are not. */
class EnforcementTest extends KubernetesTestBase {

    private static final String WEBHOOK_FAILURE_MESSAGE = "failed calling webhook";

    @Override
    String chartValues() {
        return """
        policies:
          ready: {image-tags: Audit}
          reads: [{apiGroups: [""], resources: [configmaps]}]
        """;
    }

    @Override
    Replica startReplica() throws IOException {
        replicaArguments = Stream.concat(Stream.of(replicaArguments), Stream.of("--davit.admission.cache-size=2MB"))
                .distinct()
                .toArray(String[]::new);
        installation.withCheckInterval("2s");
        return super.startReplica();
    }

    @Test
    @Order(1)
    void recordsEventsForAdmittedViolations() {
        ObjectNode pod = pod("default", "late");
        pod.withObject("/spec/containers/0").put("image", "app");
        AdmissionTestCluster.await(
                "the webhooks", () -> !cluster.dryRun(pod).warnings().isEmpty());
        cluster.createOrFail(pod);

        awaitEvent("default", "Policy image-tags audited CREATE of Pod late by admin");
        awaitEvent("default", "Policy memory-limits warned about CREATE of Pod late by admin");
    }

    @Test
    @Order(2)
    void admitsThePodsOfAnAdmittedWorkload() {
        ObjectNode old = Examples.deployment("shop", "old", "app:1");
        old.withObject("/spec/strategy").put("type", "Recreate");
        cluster.createOrFail(old);
        awaitPods("app:1", 3);
        ObjectNode policy = validatingPolicy("team", "pods", "object.metadata.?labels.team.hasValue()");
        Meta.of(policy).annotation(PolicyObjects.POD_TEMPLATES_ANNOTATION, "true");
        Meta.of(policy).annotation(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "true");
        cluster.createOrFail(policy);
        createException("team", "Deployment", "cart");
        awaitDenial(Examples.deployment("shop", "new", "app:1"), "(team)");

        assertThat(cluster.patch(old, """
        {"spec": {"template": {"spec": {"containers": [{"name": "app", "image": "app:2"}]}}}}""").message()).isEmpty();
        cluster.createOrFail(Examples.deployment("shop", "cart", "cart:1"));

        awaitPods("app:2", 3);
        awaitPods("cart:1", 3);
        for (JsonNode owned :
                cluster.reader().get("/api/v1/namespaces/shop/pods").path("items")) {
            ObjectNode copy = pod("shop", "copy");
            Meta.of(copy).node().set("ownerReferences", owned.at("/metadata/ownerReferences"));
            assertThat(cluster.dryRun(copy).message()).contains("(team)");
        }
        cluster.delete(policy);
    }

    @Test
    @Order(3)
    void appliesNamedExceptionToDeleteCollection() {
        cluster.createOrFail(coreObject("Secret", "shop", "temporary"));
        ObjectNode policy = validatingPolicy("keep", "secrets", "false");
        firstResourceRule(policy).withArrayProperty("operations").add("DELETE");
        cluster.createOrFail(policy);
        createException("keep", "Secret", "temporary");
        awaitDenial(coreObject("Secret", "shop", "other"), "(keep)");

        cluster.client().secrets().inNamespace("shop").delete();

        assertThat(cluster.client().secrets().inNamespace("shop").list().getItems())
                .isEmpty();
        cluster.delete(policy);
    }

    @Test
    @Order(4)
    void reportsIneffectivePolicies() {
        assertNotReady(validatingPolicy("singular", "pod", "true"), "NeverMatches", "plural name");
        assertNotReady(validatingPolicy("shell", "pods, pods/exec", "true"), "NeverMatches", "only on CONNECT");
        assertNotReady(
                AdmissionTestCluster.parseObject(
                        Examples.policyExceptionYaml("over", "image-tags", "shop", "", "2020-01-01")),
                "Expired",
                "2020-01-02");
        assertNotReady(validatingPolicy("typo", "pods", "!object.spec.hostNetwrok"), "UndefinedField", "'hostNetwrok'");
        ObjectNode system = validatingPolicy("system", "pods", "true");
        selectNamespaces(system, Selectors.NAMESPACE_NAME_LABEL, "kube-system");
        assertNotReady(system, "NeverMatches", "kube-system");
        ObjectNode lookup = validatingPolicy("lookup", "pods", "true");
        Meta.of(lookup).annotation(PolicyObjects.LOOKUPS_ANNOTATION, "maps: {apiVersion: v1, kind: Configmap}");
        assertNotReady(lookup, "UnknownKind", "Configmap");
        assertNotReady(
                withParameter(validatingPolicy("parameter", "pods", "true")),
                "ParameterNotFound",
                "ConfigMap settings");
    }

    @Test
    @Order(5)
    void cacheEvictionFailsLookupsOnlyInEvictedNamespace() {
        ObjectNode policy = validatingPolicy("settings", "serviceaccounts", "'settings' in variables.maps");
        Meta.of(policy).annotation(PolicyObjects.LOOKUPS_ANNOTATION, "maps: {apiVersion: v1, kind: ConfigMap}");
        ObjectNode audit = withParameter(validatingPolicy("audit", "secrets", "true"));
        audit.withArray("/spec/validationActions").removeAll().add("Audit");
        Stream.of(
                        coreObject("ConfigMap", "shop", "settings"),
                        coreObject("ConfigMap", "platform", "settings"),
                        policy,
                        audit)
                .forEach(cluster::createOrFail);
        awaitConditionReason(policy, "Active");
        List<ObjectNode> large = IntStream.range(0, 5)
                .mapToObj(i -> coreObject("ConfigMap", "shop", "large-" + i)
                        .set("data", Json.object().put("json", "x".repeat(500_000))))
                .toList();

        large.forEach(cluster::createOrFail);

        assertThat(awaitConditionReason(policy, "OverBudget").toString())
                .contains("ConfigMap objects in the namespace shop");
        awaitConditionReason(audit, "OverBudget");
        awaitDenial(coreObject("ServiceAccount", "shop", "a"), "exceed the memory budget");
        assertThat(cluster.dryRun(coreObject("ServiceAccount", "platform", "a")).message())
                .isEmpty();
        assertThat(cluster.dryRun(coreObject("Secret", "shop", "a")).message()).isEmpty();

        large.forEach(cluster::delete);

        awaitConditionReason(policy, "Active");
        assertThat(cluster.dryRun(coreObject("ServiceAccount", "shop", "a")).message())
                .isEmpty();
        cluster.delete(audit);
    }

    @Test
    @Order(6)
    void suspendsTheWatchOfAKindWithTooManyObjects() {
        GroupVersionKind kind = new GroupVersionKind("", "v1", "Secret");
        List<RequiredObjects> required = List.of(new RequiredObjects(kind, "platform"));
        List<ObjectNode> secrets = IntStream.range(0, 12)
                .mapToObj(i -> coreObject("Secret", "platform", "s" + i))
                .toList();
        secrets.forEach(cluster::createOrFail);
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        InstantSource clock = () -> Objects.requireNonNull(now.get());
        // With HTTP/1.1, aborting a list closes a pooled connection, which the deletions must not share.
        try (KubernetesClient client = KubernetesClients.create(cluster.config("platform"));
                WatchedObjects watched =
                        new WatchedObjects(ClusterClient.of(client), 10_000, clock.withZone(ZoneOffset.UTC))) {
            watched.watch(required);
            secrets.stream().skip(1).forEach(cluster::delete);
            watched.refresh(required);
            assertThat(watched.knownObjects().evicted()).containsExactly(new RequiredObjects(kind, ""));

            now.set(Instant.EPOCH.plus(Duration.ofMinutes(5)));
            watched.refresh(required);

            assertThat(watched.knownObjects().evicted()).isEmpty();
            assertThat(watched.knownObjects().all(kind)).hasSize(1);
        }
    }

    @Test
    @Order(7)
    void outageBlocksOnlyRequestsThatAPolicyCouldDeny() throws InterruptedException {
        cluster.createOrFail("{apiVersion: v1, kind: Namespace, metadata: {name: prod, labels: {env: prod}}}");
        cluster.createOrFail("""
        apiVersion: davit.io/v1
        kind: MutatingPolicy
        metadata: {name: once}
        spec:
          reinvocationPolicy: Never
          matchConstraints:
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
            objectSelector: {matchLabels: {mutate: me}}
          mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/type', value: object.type + '!'}]"}}]
        """);
        ObjectNode policy = validatingPolicy("prod", "pods", "false");
        selectNamespaces(policy, "env", "prod");
        policy.withArray("/spec/matchConditions")
                .addObject()
                .put("name", "web")
                .put("expression", "object.metadata.name.startsWith('web')");
        cluster.createOrFail(policy);
        ObjectNode mutated = coreObject("Secret", "prod", "a");
        Meta.of(mutated).label("mutate", "me");
        AdmissionTestCluster.await(
                "the mutation",
                () -> cluster.dryRun(mutated).body().path("type").asString("").equals("Opaque!"));
        awaitDenial(pod("prod", "web"), "(prod)");
        assertThat(checkConnection()).isZero();

        installation.isolate(replica);

        assertThat(awaitConditionReason(policy, "WebhookUnavailable").toString())
                .contains(WEBHOOK_FAILURE_MESSAGE);
        awaitEvent(NAMESPACE, "Policies are not being evaluated");
        assertThat(checkConnection()).isOne();
        assertThat(List.of(pod("prod", "web"), mutated))
                .allSatisfy(each -> assertThat(cluster.dryRun(each).message()).contains(WEBHOOK_FAILURE_MESSAGE));
        assertThat(List.of(pod("prod", "other"), pod("shop", "web"), coreObject("Secret", "prod", "a")))
                .allSatisfy(each -> assertThat(cluster.dryRun(each).message()).isEmpty());

        cluster.patch(policy, "{\"spec\": {\"matchConditions\": null}}");
        awaitDenial(pod("prod", "other"), WEBHOOK_FAILURE_MESSAGE);

        installation.reconnect(replica);
        awaitConditionReason(policy, "Active");
    }

    @Test
    @Order(8)
    void failsClosedWhenNewReplicaCannotReadLookup() throws IOException {
        installation.stop(replica);
        assertThat(cluster.dryRun(pod("prod", "web")).message()).contains(WEBHOOK_FAILURE_MESSAGE);

        cluster.client()
                .rbac()
                .clusterRoles()
                .withName(WEBHOOK_CONFIGURATION_NAME + "-policies")
                .accept(role ->
                        role.getRules().removeIf(rule -> rule.getResources().contains("configmaps")));
        replica = startReplica();

        awaitDenial(pod("prod", "web"), "(prod)");
        awaitDenial(coreObject("ServiceAccount", "shop", "a"), "cannot read its parameters or lookups (settings)");
    }

    private int checkConnection() throws InterruptedException {
        try (AdmissionTestCluster serviceAccountCluster =
                AdmissionTestCluster.of(cluster.config(NAMESPACE, RELEASE_NAME))) {
            return WebhookConnectivityCheck.run(
                    serviceAccountCluster.client(), WEBHOOK_CONFIGURATION_NAME, Duration.ZERO, System.out);
        }
    }

    private void assertNotReady(ObjectNode policy, String reason, String message) {
        cluster.createOrFail(policy);
        assertThat(awaitConditionReason(policy, reason).toString()).contains("False", message);
        cluster.delete(policy);
    }

    private void createException(String policy, String kind, String name) {
        ObjectNode exception = AdmissionTestCluster.parseObject("""
        {apiVersion: davit.io/v1, kind: PolicyException, metadata: {name: %1$s},
         spec: {policies: [%1$s], namespaces: [shop], kinds: [%2$s], names: [%3$s], until: "2999-01-01", reason: old}}""".formatted(policy, kind, name));
        cluster.createOrFail(exception);
        awaitConditionReason(exception, "Active");
    }

    private void awaitPods(String image, int count) {
        AdmissionTestCluster.await(
                "the pods of " + image,
                () -> cluster.client().pods().inNamespace("shop").list().getItems().stream()
                                .filter(pod -> pod.getSpec()
                                        .getContainers()
                                        .getFirst()
                                        .getImage()
                                        .equals(image))
                                .count()
                        == count);
    }

    private void awaitEvent(String namespace, String message) {
        AdmissionTestCluster.await(
                message,
                () -> cluster.client().v1().events().inNamespace(namespace).list().getItems().stream()
                        .anyMatch(each -> each.getMessage().contains(message)));
    }

    private static ObjectNode validatingPolicy(String name, String resource, String expression) {
        return AdmissionTestCluster.parseObject("""
        apiVersion: davit.io/v1
        kind: ValidatingPolicy
        metadata: {name: %s}
        spec:
          validationActions: [Deny]
          matchConstraints:
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [%s]}]
          validations: [{expression: "%s"}]
        """.formatted(name, resource, expression));
    }

    private static ObjectNode firstResourceRule(ObjectNode policy) {
        return policy.withObject("/spec/matchConstraints/resourceRules/0");
    }

    private static void selectNamespaces(ObjectNode policy, String label, String value) {
        policy.withObject("/spec/matchConstraints/namespaceSelector/matchLabels")
                .put(label, value);
    }

    private static ObjectNode withParameter(ObjectNode policy) {
        policy.withObject("/spec/paramKind").put("apiVersion", "v1").put("kind", "ConfigMap");
        policy.withObject("/spec/paramRef")
                .put("namespace", "shop")
                .put("name", "settings")
                .put("parameterNotFoundAction", "Allow");
        return policy;
    }

    private static ObjectNode coreObject(String kind, String namespace, String name) {
        return AdmissionTestCluster.parseObject(
                "{apiVersion: v1, kind: %s, metadata: {name: %s, namespace: %s}}".formatted(kind, name, namespace));
    }

    private static ObjectNode pod(String namespace, String name) {
        ObjectNode pod = coreObject("Pod", namespace, name);
        pod.withArray("/spec/containers").addObject().put("name", "app").put("image", "app:1");
        return pod;
    }
}
