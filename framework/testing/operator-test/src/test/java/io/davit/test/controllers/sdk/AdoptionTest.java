package io.davit.test.controllers.sdk;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;
import static io.davit.operator.Resources.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDNoGCKubernetesDependentResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A label assigns each Ferry to the reconciler, to the annotated operator, or to the test itself. */
@OperatorTest
class AdoptionTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({FerryReconciler.class, Ferries.class})
    static class Application {}

    @Workflow(dependents = {@Dependent(type = Engine.class), @Dependent(type = Timetable.class)})
    @ControllerConfiguration(
            finalizerName = "example.com/moor",
            informer = @Informer(labelSelector = "former=reconciler"))
    static class FerryReconciler implements Reconciler<Ferry> {

        @Override
        public UpdateControl<Ferry> reconcile(Ferry ferry, Context<Ferry> context) {
            Ferry patch = new Ferry();
            patch.setMetadata(metadata(ferry, ""));
            patch.setStatus(new Ferry.Status("north", "Sailing", null));
            return UpdateControl.patchStatus(patch);
        }
    }

    static class Engine extends CRUDKubernetesDependentResource<Deployment, Ferry> {

        @Override
        protected Deployment desired(Ferry ferry, Context<Ferry> context) {
            return formerDeployment(ferry);
        }
    }

    /** Has annotations instead of an owner reference, and makes the reconciler add its finalizer. */
    static class Timetable extends CRUDNoGCKubernetesDependentResource<ConfigMap, Ferry> {

        @Override
        protected ConfigMap desired(Ferry ferry, Context<Ferry> context) {
            return formerConfigMap(ferry);
        }
    }

    @Operator(selector = "!former", formerFieldManagers = "ferryreconciler", formerFinalizers = "example.com/moor")
    static class Ferries {

        @Desired(awaited = false)
        Deployment engine(Ferry ferry) {
            return deployment(ferry).build();
        }

        @Desired
        ConfigMap timetable(Ferry ferry) {
            return new ConfigMapBuilder().addToData("summer", "hourly").build();
        }

        @Desired(keep = true)
        List<Secret> keys(Ferry ferry, List<Secret> keys) {
            return IntStream.range(0, ferry.getSpec().cabins())
                    .mapToObj(cabin -> {
                        Optional<String> existingCode = keys.stream()
                                .filter(key -> name(key).equals(name(ferry) + "-" + cabin))
                                .map(key -> text(key, "code"))
                                .findFirst();
                        return keySecret(
                                ferry,
                                cabin,
                                existingCode.orElse(UUID.randomUUID().toString()));
                    })
                    .toList();
        }

        @Reported
        Ferry.Status status(Ferry ferry) {
            return new Ferry.Status("north", null, null);
        }
    }

    @Test
    void takesOverFromAReconcilerWithoutRestartingPods(TestCluster cluster, KubernetesClient client) {
        Ferry ferry = applyFerry(cluster, "anna", "reconciler", 0);
        cluster.await(Ferry.class, "anna", it -> it.getStatus() != null);
        cluster.simulateReady(Deployment.class, "anna");
        List<String> pods = podUids(cluster, ferry);
        Deployment before = cluster.get(Deployment.class, "anna");
        patch(client, before, "kubectl-annotate", "{'metadata':{'annotations':{'team':'blue'}}}");
        patchStatus(client, ferry, "ferryreconciler", "{'status':{'remark':'written with Update'}}");
        // A reconciliation that is under way would go on with the resource's former labels.
        cluster.awaitIdle();

        handOverToOperator(client, ferry);

        Ferry adopted = cluster.awaitReady(ferry);
        cluster.awaitIdle();
        assertThat(adopted.getStatus()).isEqualTo(new Ferry.Status("north", null, null));
        Deployment after = cluster.simulateReady(Deployment.class, "anna");
        assertThat(after.getSpec().getTemplate()).isEqualTo(before.getSpec().getTemplate());
        assertThat(after.getSpec().getRevisionHistoryLimit()).isEqualTo(10);
        assertThat(after.getMetadata().getAnnotations()).containsEntry("team", "blue");
        assertThat(fieldManagers(after)).doesNotContain("ferryreconciler");
        assertThat(podUids(cluster, ferry)).hasSize(1).isEqualTo(pods);
        ConfigMap timetable = cluster.get(ConfigMap.class, "anna");
        assertThat(timetable.getData()).containsOnlyKeys("summer");
        assertThat(timetable.getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getController)
                .containsExactly(true);

        assertThat(adopted.getFinalizers()).containsExactly("example.com/moor");
        cluster.delete(ferry);
        cluster.awaitDeleted(ferry);
        cluster.awaitDeleted(timetable);
    }

    @Test
    void adoptsObjectsWrittenWithoutServerSideApply(TestCluster cluster, KubernetesClient client) {
        Ferry ferry = applyFerry(cluster, "berta", "test", 0);
        Deployment engine = formerDeployment(ferry);
        engine.addOwnerReference(ferry);
        engine.getSpec().getTemplate().getMetadata().setAnnotations(Map.of("kubectl.kubernetes.io/restartedAt", "1"));
        Deployment before = client.resource(engine).create();
        ConfigMap timetable = formerConfigMap(ferry);
        timetable.addOwnerReference(ferry);
        client.resource(timetable).serverSideApply();
        patchStatus(client, ferry, "inspector", "{'status':{'remark':'seaworthy'}}");

        handOverToOperator(client, ferry);

        assertThat(cluster.awaitReady(ferry).getStatus().remark()).isEqualTo("seaworthy");
        Deployment after = cluster.get(Deployment.class, "berta");
        assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
        assertThat(after.getSpec().getTemplate()).isEqualTo(before.getSpec().getTemplate());
        assertThat(after.getSpec().getRevisionHistoryLimit()).isEqualTo(10);
        assertThat(cluster.get(ConfigMap.class, "berta").getData()).containsOnlyKeys("summer");
    }

    @Test
    void keepsGeneratedValuesOfAdoptedSecrets(TestCluster cluster, KubernetesClient client) {
        Ferry ferry = applyFerry(cluster, "clara", "test", 12);
        for (int cabin = 0; cabin < 12; cabin++) {
            Secret key = keySecret(ferry, cabin, "1234");
            key.addOwnerReference(ferry);
            client.resource(key).create();
        }

        handOverToOperator(client, ferry);

        cluster.awaitReady(ferry);
        assertThat(cluster.list(Secret.class))
                .filteredOn(key -> name(key).startsWith("clara"))
                .hasSize(12)
                .allSatisfy(key -> {
                    assertThat(text(key, "code")).isEqualTo("1234");
                    assertThat(key.getMetadata().getOwnerReferences()).isEmpty();
                });
    }

    @Test
    void doesNotAdoptObjectWithMultipleOwners(TestCluster cluster, KubernetesClient client) {
        Ferry ferry = applyFerry(cluster, "dora", "test", 0);
        ConfigMap shared = formerConfigMap(ferry);
        shared.addOwnerReference(ferry);
        shared.addOwnerReference(applyFerry(cluster, "emma", "test", 0));
        ConfigMap before = client.resource(shared).create();

        handOverToOperator(client, ferry);

        cluster.awaitReason(ferry, "Exists");
        assertThat(cluster.get(ConfigMap.class, "dora")).isEqualTo(before);
    }

    @Test
    void adoptsUnownedObjectOnlyAfterLabeling(TestCluster cluster, KubernetesClient client) {
        Ferry ferry = applyFerry(cluster, "frida", "test", 0);
        ConfigMap before = client.resource(formerConfigMap(ferry))
                .fieldManager("ferryreconciler")
                .serverSideApply();

        handOverToOperator(client, ferry);
        cluster.awaitReason(ferry, "Exists");
        assertThat(cluster.get(ConfigMap.class, "frida")).isEqualTo(before);

        patch(client, before, "kubectl-label", "{'metadata':{'labels':{'ferries.example.com/part':''}}}");
        cluster.awaitReady(ferry);
        assertThat(cluster.get(ConfigMap.class, "frida").getData()).containsOnlyKeys("summer");
    }

    private static Ferry applyFerry(TestCluster cluster, String name, String former, int cabins) {
        return cluster.apply("""
                apiVersion: example.com/v1
                kind: Ferry
                metadata: {name: %s, labels: {former: %s}}
                spec: {cabins: %d}
                """.formatted(name, former, cabins));
    }

    private static void handOverToOperator(KubernetesClient client, Ferry ferry) {
        patch(client, ferry, "kubectl-label", "{'metadata':{'labels':null}}");
    }

    private static void patch(KubernetesClient client, HasMetadata object, String manager, String json) {
        client.resource(object).patch(mergePatchContext(manager), json.replace('\'', '"'));
    }

    private static void patchStatus(KubernetesClient client, Ferry ferry, String manager, String json) {
        client.resource(ferry).subresource("status").patch(mergePatchContext(manager), json.replace('\'', '"'));
    }

    private static PatchContext mergePatchContext(String manager) {
        PatchContext context = PatchContext.of(PatchType.JSON_MERGE);
        context.setFieldManager(manager);
        return context;
    }

    private static List<String> fieldManagers(HasMetadata object) {
        return object.getMetadata().getManagedFields().stream()
                .map(ManagedFieldsEntry::getManager)
                .toList();
    }

    private static List<String> podUids(TestCluster cluster, Ferry ferry) {
        return cluster.list(Pod.class).stream()
                .filter(pod -> name(pod).startsWith(name(ferry)))
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }

    private static ObjectMeta metadata(Ferry ferry, String suffix) {
        return new ObjectMetaBuilder()
                .withName(name(ferry) + suffix)
                .withNamespace(ferry.getMetadata().getNamespace())
                .build();
    }

    private static Secret keySecret(Ferry ferry, int cabin, String code) {
        return new SecretBuilder()
                .withMetadata(metadata(ferry, "-" + cabin))
                .addToStringData("code", code)
                .build();
    }

    private static ConfigMap formerConfigMap(Ferry ferry) {
        return new ConfigMapBuilder()
                .withMetadata(metadata(ferry, ""))
                .addToData("summer", "hourly")
                .addToData("winter", "daily")
                .build();
    }

    private static Deployment formerDeployment(Ferry ferry) {
        return deployment(ferry)
                .withMetadata(metadata(ferry, ""))
                .editSpec()
                .withRevisionHistoryLimit(3)
                .endSpec()
                .build();
    }

    private static DeploymentBuilder deployment(Ferry ferry) {
        return new DeploymentBuilder()
                .withNewSpec()
                .withNewSelector()
                .withMatchLabels(labels(ferry))
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels(ferry))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("engine")
                .withImage("engine:1")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec();
    }
}
