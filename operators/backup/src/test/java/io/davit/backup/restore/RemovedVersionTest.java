package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.crds.backup.Restore;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;

/** A run has a Pool with {@code connections: 80} in v1. Another kind of its group stays at v1. */
@OperatorTest
@ContextConfiguration(classes = ClusterRestorerTest.Application.class)
class RemovedVersionTest {

    private static final String COPY = "namespaceMapping: {SOURCE: COPY}\n";

    private KubernetesClient client;
    private RestoreScenario scenario;
    private String group;
    private CustomResourceDefinition pools;

    @BeforeEach
    void backUp(TestCluster cluster, KubernetesClient client) {
        this.client = client;
        scenario = new RestoreScenario(cluster, client);
        group = scenario.sourceNamespace + ".example.org";
        define("App", "apps", "v1", "replicas");
        pools = define("Pool", "pools", "v1", "connections");
        for (String kindAndSpec : List.of("kind: Pool, spec: {connections: 80}", "kind: App, spec: {replicas: 3}")) {
            scenario.cluster.apply(
                    "---\n{apiVersion: %s/v1, metadata: {name: main}, %s}".formatted(group, kindAndSpec));
        }
        scenario.backUp(List.of("*." + group));
    }

    private CustomResourceDefinition define(String kind, String plural, String version, String field) {
        CustomResourceDefinition crd = scenario.cluster.apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %2$s.%5$s}
                spec:
                  group: %5$s
                  scope: Namespaced
                  names: {kind: %1$s, plural: %2$s}
                  versions:
                  - name: %3$s
                    served: true
                    storage: true
                    schema:
                      openAPIV3Schema:
                        type: object
                        properties: {spec: {type: object, properties: {%4$s: {type: integer, default: 10}}}}
                """.formatted(kind, plural, version, field, group));
        Await.atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(client.raw("/apis/" + group + "/" + version)).contains(plural));
        return crd;
    }

    private void redefinePool(String version, String field) {
        scenario.cluster.delete(pools);
        scenario.cluster.awaitDeleted(pools);
        define("Pool", "pools", version, field);
    }

    private @Nullable Object restoredSpec(String version, String plural) {
        String json = client.raw(
                "/apis/%s/%s/namespaces/%s/%s/main".formatted(group, version, scenario.targetNamespace, plural));
        return json == null
                ? null
                : client.getKubernetesSerialization()
                        .unmarshal(json, GenericKubernetesResource.class)
                        .get("spec");
    }

    private void assertOnlyThePoolFails(String version) {
        Restore.Status status = scenario.restore(COPY);

        assertThat(status.changes())
                .filteredOn(change -> change.action().equals("Failed"))
                .singleElement()
                .asString()
                .contains("pools.", "would lose fields", "spec.connections", "patches");
        assertThat(restoredSpec(version, "pools")).isNull();
        assertThat(restoredSpec("v1", "apps")).isEqualTo(Map.of("replicas", 3));
    }

    @Test
    void anObjectWithARenamedFieldFailsAloneUntilAPatchMovesTheValue() {
        redefinePool("v2", "maxConnections");
        assertOnlyThePoolFails("v2");

        Restore.Status patched = scenario.restore(COPY + """
                patches:
                - target: {kind: Pool}
                  patch: |
                    - {op: move, from: /spec/connections, path: /spec/maxConnections}
                """);

        assertThat(patched.failed()).as("%s", patched).isZero();
        assertThat(restoredSpec("v2", "pools")).isEqualTo(Map.of("maxConnections", 80));
    }

    @Test
    void anObjectAlsoFailsIfItsOwnVersionHasLostTheField() {
        redefinePool("v1", "maxConnections");
        assertOnlyThePoolFails("v1");
    }

    @Test
    void anObjectThatFitsTheNewVersionIsRestoredWithAWarning() {
        redefinePool("v2", "connections");

        Restore.Status status = scenario.restore(COPY);

        assertThat(status.failed()).as("%s", status).isZero();
        assertThat(status.warnings()).singleElement().asString().contains("pools.", "/v2 without conversion");
        assertThat(restoredSpec("v2", "pools")).isEqualTo(Map.of("connections", 80));
    }
}
