package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.explain.Explanation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Uses an API server without operators, whose writes the test simulates. */
class TestClusterTest {

    static final String CONFIG_MAP_YAML = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";

    static final KubernetesJson KUBERNETES_JSON = new KubernetesJson();

    TestCluster cluster;

    @AfterAll
    static void stopCluster() {
        SharedCluster.stop();
    }

    @BeforeEach
    void createNamespace(TestInfo test) {
        String name = test.getTestMethod().orElseThrow().getName().toLowerCase(java.util.Locale.ROOT);
        cluster = newCluster(name, Duration.ofSeconds(10));
        cluster.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}");
    }

    static TestCluster newCluster(String namespace, Duration timeout) {
        RunningOperators none = new RunningOperators() {
            @Override
            public boolean isIdle() {
                return SharedCluster.get().isIdle();
            }

            @Override
            public Optional<String> startupProblem() {
                return Optional.empty();
            }

            @Override
            public Optional<Explanation> explain(ObjectRef resource) {
                return Optional.empty();
            }

            @Override
            public void advanceClock(Duration by) {}
        };
        TestRun run = new TestRun(
                TestClusterTest.class,
                new GenericResourceClient(SharedCluster.get().client(), KUBERNETES_JSON.serialization()),
                SharedCluster.get().crds(),
                false,
                false,
                timeout,
                none,
                new AppliedObjects(),
                new Invariants());
        return new HttpTestCluster(run, namespace);
    }

    @Test
    void appliesYaml() {
        ConfigMap applied = cluster.apply(CONFIG_MAP_YAML + "data: {colour: blue, size: '1'}");
        assertThat(applied.getMetadata().getNamespace()).isEqualTo("appliesyaml");

        cluster.apply(CONFIG_MAP_YAML + "data: {colour: red}");
        assertThat(cluster.get(ConfigMap.class, "settings").getData()).isEqualTo(java.util.Map.of("colour", "red"));
    }

    @Test
    void appliesYamlFileFromTestPackage() {
        ConfigMap first = cluster.apply("settings.yaml");
        assertThat(first.getData()).containsEntry("colour", "blue");
        assertThat(cluster.list(ConfigMap.class))
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("more-settings", "settings");

        assertThatThrownBy(() -> cluster.apply("colours.yaml"))
                .hasMessage("no file 'colours.yaml' in the package of TestClusterTest:"
                        + " put it at src/test/resources/io/davit/test/colours.yaml");
    }

    @Test
    void appliesModifiedCopyOfReadObject() {
        cluster.apply(CONFIG_MAP_YAML + "data: {colour: blue, size: '1'}");
        ConfigMap read = cluster.get(ConfigMap.class, "settings");
        ConfigMap changed =
                cluster.apply(new ConfigMapBuilder(read).removeFromData("size").build());
        assertThat(changed.getData()).containsOnlyKeys("colour");
    }

    private static boolean lacksSettings(ClusterSnapshot state) {
        return state.list(ConfigMap.class).stream()
                .noneMatch(each -> each.getMetadata().getName().equals("settings"));
    }

    @Test
    void reportsATransientViolationOfAnInvariant() {
        cluster.addInvariant("no settings", TestClusterTest::lacksSettings);
        cluster.delete(cluster.apply(CONFIG_MAP_YAML));

        assertThatThrownBy(cluster::awaitIdle)
                .hasMessageStartingWith(
                        "the invariant \"no settings\" is violated after ConfigMap settings was created");
    }

    @Test
    void showsInvariantsAllKindsAtTheSameMoment() {
        String secretYaml = CONFIG_MAP_YAML.replace("ConfigMap", "Secret");
        cluster.addInvariant(
                "the Secret outlives the ConfigMap",
                state -> lacksSettings(state) || !state.list(Secret.class).isEmpty());
        Secret secret = cluster.apply(secretYaml);
        cluster.delete(cluster.apply(CONFIG_MAP_YAML));
        cluster.delete(secret);
        cluster.awaitIdle();

        cluster.apply(secretYaml);
        cluster.apply(CONFIG_MAP_YAML);
        cluster.delete(secret);
        cluster.apply(secretYaml);
        assertThatThrownBy(() -> cluster.await(ConfigMap.class, "other"))
                .hasMessageContaining("is violated after Secret settings was deleted");
    }

    @Test
    void treatsAnExceptionAsAViolation() {
        assertThatThrownBy(() -> cluster.addInvariant(
                        "immutable",
                        state -> state.list(Secret.class).getFirst().getImmutable()))
                .hasMessageContaining("does not hold when it is added: java.util.NoSuchElementException");
    }

    @Test
    void rejectsUnknownFields() {
        assertThatThrownBy(() -> cluster.apply(CONFIG_MAP_YAML + "dota: {colour: blue}"))
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("dota");
        assertThatThrownBy(() -> cluster.apply("apiVersion: v1\nkind: ConfigMapp\nmetadata: {name: x}"))
                .hasMessageContaining("ConfigMapp");
        assertThatThrownBy(() -> cluster.apply("ConfigMap settings")).hasMessageContaining("apiVersion");
    }

    @Test
    void listsExistingObjectsWhenOneIsMissing() {
        cluster.apply("settings.yaml");
        assertThatThrownBy(() -> cluster.get(ConfigMap.class, "setings"))
                .hasMessage(
                        "ConfigMap setings does not exist."
                                + " Existing ConfigMap objects in namespace listsexistingobjectswhenoneismissing: more-settings, settings");
        assertThatThrownBy(() -> cluster.get(Secret.class, "login"))
                .hasMessage(
                        "Secret login does not exist. There is no Secret in namespace listsexistingobjectswhenoneismissing");
    }

    @Test
    void awaitReturnsObjectOncePredicateHolds() {
        cluster.apply(CONFIG_MAP_YAML);
        Thread.startVirtualThread(() -> cluster.apply(CONFIG_MAP_YAML + "data: {colour: red}"));
        ConfigMap changed = cluster.await(
                ConfigMap.class, "settings", it -> "red".equals(it.getData().get("colour")));
        assertThat(changed.getData()).containsEntry("colour", "red");
    }

    @Test
    void reportsWhyAWaitFailed() {
        cluster.apply(CONFIG_MAP_YAML);
        TestCluster impatient = newCluster("reportswhyawaitfailed", Duration.ofMillis(300));
        assertThatThrownBy(() -> impatient.await(ConfigMap.class, "settings", it -> false))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ConfigMap settings is not as expected after 0.3 s: the condition is false");
        assertThatThrownBy(() -> impatient.await(
                        ConfigMap.class,
                        "settings",
                        it -> Integer.parseInt(it.getMetadata().getName()) > 0))
                .hasMessageContaining("the condition threw java.lang.NumberFormatException");
        assertThatThrownBy(() -> impatient.awaitDeleted(cluster.get(ConfigMap.class, "settings")))
                .hasMessageContaining(
                        "ConfigMap settings still exists after 0.3 s: its deletion has not been requested");
    }

    @Tag("slow")
    @Test
    void simulatesWorkloadReadiness() {
        String pods = """
                selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: web}]}
                """;
        cluster.apply("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 2\n  " + pods);
        cluster.apply("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: web}\nspec:\n  " + pods);
        cluster.apply("apiVersion: apps/v1\nkind: ReplicaSet\nmetadata: {name: web}\nspec:\n  " + pods);
        cluster.apply("apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: web}\nspec:\n  " + pods);
        cluster.apply("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: web}
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: web, image: web}]}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec: {containers: [{name: web, image: web}]}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: web}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {type: LoadBalancer, ports: [{port: 80}]}
                """);
        for (Class<? extends HasMetadata> kind : List.of(
                Deployment.class,
                StatefulSet.class,
                ReplicaSet.class,
                DaemonSet.class,
                Job.class,
                Pod.class,
                PersistentVolumeClaim.class,
                Service.class)) {
            cluster.awaitReady(cluster.simulateReady(kind, "web"));
        }
        assertThatThrownBy(() -> cluster.simulateReady(Namespace.class, cluster.namespace()))
                .hasMessageContaining("nothing to pretend");
    }
}
