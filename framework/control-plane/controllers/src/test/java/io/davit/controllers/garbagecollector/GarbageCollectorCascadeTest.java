package io.davit.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentList;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Deletes a Deployment with the requests that {@code kubectl delete --cascade} sends, and waits for its end as that does. */
@ExtendWith(DavitExtension.class)
class GarbageCollectorCascadeTest {

    private static final String DEPLOYMENTS_PATH = "/apis/apps/v1/namespaces/default/deployments";

    private static final OperatorClock clock = new OperatorClock(Clock.systemUTC());

    private static KubernetesClient client;
    private static ControlPlane controllers;

    @BeforeAll
    static void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(davit.config("admin"), ControlPlane.controllers(), clock);
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    /** A Deployment with its ReplicaSet and its pod, as its controllers leave them. */
    private record OwnerChain(Deployment deployment, ReplicaSet set, Pod pod) {

        static OwnerChain createOwnerChain(String name) {
            Deployment deployment = create(workloadManifest("Deployment", name), null);
            ReplicaSet set = create(workloadManifest("ReplicaSet", name), deployment);
            Pod pod = create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: default}
                spec: {containers: [{name: one, image: none}]}
                """.formatted(name), set);
            return new OwnerChain(deployment, set, pod);
        }

        private static String workloadManifest(String kind, String name) {
            return """
                apiVersion: apps/v1
                kind: %s
                metadata: {name: %2$s, namespace: default}
                spec:
                  selector: {matchLabels: {app: %2$s}}
                  template:
                    metadata: {labels: {app: %2$s}}
                    spec: {containers: [{name: one, image: none}]}
                """.formatted(kind, name);
        }

        private static <T extends HasMetadata> T create(String yaml, @Nullable HasMetadata owner) {
            T object = client.getKubernetesSerialization().unmarshal(yaml);
            if (owner != null) {
                object.addOwnerReference(owner).setController(true);
                object.getMetadata().getOwnerReferences().getFirst().setBlockOwnerDeletion(true);
            }
            return client.resource(object).create();
        }
    }

    private static void deleteDeploymentAndWait(String name, String policy) throws InterruptedException {
        client.raw(DEPLOYMENTS_PATH + "/" + name, "DELETE", Map.of("propagationPolicy", policy));
        DeploymentList left = client.getKubernetesSerialization()
                .unmarshal(
                        client.raw(DEPLOYMENTS_PATH + "?fieldSelector=metadata.name%3D" + name
                                + "&limit=500&resourceVersion=0"),
                        DeploymentList.class);
        if (left.getItems().isEmpty()) {
            return;
        }
        CountDownLatch deleted = new CountDownLatch(1);
        try (var ignored = client.apps()
                .deployments()
                .inNamespace("default")
                .withName(name)
                .watch(
                        new ListOptionsBuilder()
                                .withResourceVersion(left.getMetadata().getResourceVersion())
                                .withAllowWatchBookmarks(true)
                                .withTimeoutSeconds(491L)
                                .build(),
                        new DeletionWatcher(deleted))) {
            assertThat(deleted.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static void setFinalizers(ReplicaSet set, List<String> finalizers) {
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", Map.of("finalizers", finalizers)));
        client.resource(set).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private record DeletionWatcher(CountDownLatch deleted) implements Watcher<Deployment> {

        @Override
        public void eventReceived(Action action, Deployment deployment) {
            if (action == Action.DELETED) {
                deleted.countDown();
            }
        }

        @Override
        public void onClose(WatcherException problem) {
            // The wait then ends without the event.
        }
    }

    @Test
    void foregroundDeletionRemovesDependentsFirst() throws Exception {
        OwnerChain chain = OwnerChain.createOwnerChain("foreground");

        deleteDeploymentAndWait("foreground", "Foreground");

        assertThat(client.resource(chain.set()).get()).isNull();
        assertThat(client.resource(chain.pod()).get()).isNull();
    }

    @Test
    void backgroundDeletionRemovesTheOwnerFirst() throws Exception {
        OwnerChain chain = OwnerChain.createOwnerChain("background");
        // In a foreground deletion, this would block the Deployment.
        setFinalizers(chain.set(), List.of("example.com/hold"));

        client.raw(DEPLOYMENTS_PATH + "/background", "DELETE", Map.of("propagationPolicy", "Background"));

        assertThat(client.resource(chain.deployment()).get()).isNull();
        client.resource(chain.set()).waitUntilCondition(ReplicaSet::isMarkedForDeletion, 30, TimeUnit.SECONDS);
        setFinalizers(chain.set(), List.of());

        client.resource(chain.set()).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
        client.resource(chain.pod()).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
    }

    @Test
    void orphanDeletionKeepsAllDescendants() throws Exception {
        OwnerChain chain = OwnerChain.createOwnerChain("orphan");

        deleteDeploymentAndWait("orphan", "Orphan");

        assertThat(client.resource(chain.set()).get().getMetadata().getOwnerReferences())
                .isEmpty();
        assertThat(client.resource(chain.pod()).get().getMetadata().getOwnerReferences())
                .hasSize(1);
    }

    @Test
    void deletesDependentsInStuckTerminatingNamespace() {
        List<HasMetadata> all = client.load(new ByteArrayInputStream("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: held}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: holds, namespace: held, finalizers: [example.com/hold]}
                spec: {containers: [{name: one, image: none}]}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: owner, namespace: held}
                """.getBytes(StandardCharsets.UTF_8)))
                .items();
        HasMetadata namespace = client.resource(all.get(0)).create();
        client.serviceAccounts()
                .inNamespace("held")
                .withName("default")
                .waitUntilCondition(Objects::nonNull, 30, TimeUnit.SECONDS);
        Pod pod = (Pod) client.resource(all.get(1)).create();
        HasMetadata owner = client.resource(all.get(2)).create();
        Secret dependent = new SecretBuilder()
                .withNewMetadata()
                .withName("dependent")
                .withNamespace("held")
                .endMetadata()
                .build();
        dependent.addOwnerReference(owner);
        client.resource(dependent).create();

        client.resource(namespace).delete();
        client.resource(owner).delete();
        assertThat(client.resource(dependent).get()).isNotNull();
        clock.advance(Duration.ofMinutes(1));

        client.resource(dependent).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
        client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        client.resource(namespace).waitUntilCondition(Objects::isNull, 30, TimeUnit.SECONDS);
    }
}
