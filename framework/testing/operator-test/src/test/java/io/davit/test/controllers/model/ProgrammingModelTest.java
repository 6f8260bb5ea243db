package io.davit.test.controllers.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.davit.test.controllers.model.ModelOperators.Monitor;
import io.davit.test.controllers.model.ModelOperators.Server;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@OperatorTest
class ProgrammingModelTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({
        ModelOperators.OptionalKind.class,
        ModelOperators.Untyped.class,
        ModelOperators.SeveralKinds.class,
        ModelOperators.Partial.class,
        ModelOperators.SeveralReferences.class,
        ModelOperators.NestedReferences.class,
        ModelOperators.RequiredReference.class,
        ModelOperators.Derived.class,
        ModelOperators.WithoutStatus.class,
        ModelOperators.CustomReadiness.class,
        ModelOperators.Once.class,
        ModelOperators.Ordered.class,
        ModelOperators.Restarting.class
    })
    static class Application {}

    private static final String SECRET_YAML =
            "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: {key: %s}";

    @Test
    @Tag("slow")
    void missingCrdBlocksOnlyResourcesThatUseIt(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(Thing.of("optional", "plain", "plain")));
        Thing monitored = cluster.apply(Thing.of("optional", "monitored"));
        assertThat(cluster.awaitReason(monitored, "MissingKind").getMessage())
                .contains("does not serve monitors of late.example.org/v1");

        HasMetadata crd = cluster.apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: monitors.late.example.org}
                spec:
                  group: late.example.org
                  names: {kind: Monitor, plural: monitors}
                  scope: Namespaced
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
                """);
        cluster.awaitReady(monitored);
        assertThat(cluster.find(Monitor.class, "optional")).isPresent();

        cluster.delete(crd);
        cluster.awaitReason(monitored, "MissingKind");
        cluster.delete(monitored);
    }

    @Test
    void appliesUntypedObjects(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(Thing.of("untyped", "ConfigMap")));
        assertThat(cluster.get(ServiceAccount.class, "untyped").getAutomountServiceAccountToken())
                .isFalse();

        Thing undeclared = cluster.apply(Thing.of("untyped", "Pod"));
        assertThat(cluster.awaitReason(undeclared, "InvalidResult").getMessage())
                .isEqualTo("Untyped.settings returned a Pod of v1; add its class to @Desired(kinds = …)");
        assertThat(cluster.find(ConfigMap.class, "untyped")).isPresent();
        cluster.delete(undeclared);
    }

    @Test
    void appliesAndPrunesATemplateOfSeveralKinds(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(Thing.of("template", "2")));
        assertThat(cluster.find(Secret.class, "template")).isPresent();

        cluster.awaitReady(cluster.apply(Thing.of("template", "1")));
        assertThat(cluster.find(Secret.class, "template")).isEmpty();
        assertThat(configMapValue(cluster, "template")).isEqualTo("1");
    }

    @Test
    void appliesPartialFieldsToUnownedObject(TestCluster cluster, KubernetesClient client) {
        ConfigMap registry =
                cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: registry}\ndata: {other: x}");
        Thing first = cluster.awaitReady(cluster.apply(Thing.of("partial", "first", "1")));
        cluster.awaitReady(cluster.apply(Thing.of("partial", "second", "2")));
        Map<String, String> all = Map.of("other", "x", "first", "1", "second", "2");
        assertThat(cluster.get(ConfigMap.class, "registry").getData()).isEqualTo(all);

        mergePatch(client, registry, "{'data':{'first':'changed'}}");
        cluster.await(ConfigMap.class, "registry", it -> it.getData().equals(all));

        cluster.delete(first);
        cluster.awaitIdle();
        ConfigMap left = cluster.get(ConfigMap.class, "registry");
        assertThat(left.getData()).isEqualTo(all);
        assertThat(left.getMetadata().getLabels()).isEmpty();
        assertThat(left.getMetadata().getOwnerReferences()).isEmpty();
    }

    @Test
    void waitsUntilAllReferencedObjectsExist(TestCluster cluster) {
        cluster.apply(SECRET_YAML.formatted("one", "a"));
        Thing thing = cluster.apply(Thing.of("several", "two,one"));
        assertThat(cluster.awaitReason(thing, "Missing").getMessage()).endsWith("/two does not exist");

        cluster.apply(SECRET_YAML.formatted("two", "a"));
        assertThat(cluster.awaitReady(thing).getStatus().note()).isEqualTo("[two, one]");
    }

    @Test
    void resolvesNestedReference(TestCluster cluster) {
        String database = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\ndata: {secret: %s}";
        cluster.apply(SECRET_YAML.formatted("admin", "a"));
        cluster.apply(database.formatted("admin"));
        Thing thing = cluster.awaitReady(cluster.apply(Thing.of("nested", "db")));
        assertThat(thing.getStatus().note()).isEqualTo("admin");

        cluster.apply(database.formatted("root"));
        cluster.awaitReason(thing, "Missing");
        cluster.apply(SECRET_YAML.formatted("root", "a"));
        cluster.awaitReady(thing);

        cluster.delete(thing);
        cluster.awaitDeleted(thing);
        assertThat(ModelOperators.CLEANED_UP_NAMES).contains("root");
    }

    @Test
    void distinguishesADanglingReferenceFromAnUnsetOne(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(Thing.of("required", "none")));
        cluster.apply(SECRET_YAML.formatted("tls", "a"));
        cluster.awaitReady(cluster.apply(Thing.of("required", "tls")));

        cluster.awaitReason(cluster.apply(Thing.of("required", "misspelled")), "Missing");
        assertThat(configMapValue(cluster, "required")).isEqualTo("true");
    }

    @Test
    void inheritsTheMethodsOfAGenericBaseClass(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(Thing.of("derived", "x")));

        assertThat(cluster.find(ServiceAccount.class, "derived")).isPresent();
        assertThat(configMapValue(cluster, "derived")).isEqualTo("x");
    }

    @Test
    void treatsDependencyWithoutStatusAsNotReady(TestCluster cluster) {
        Thing thing = cluster.apply(Thing.of("statusless", "x"));
        assertThat(cluster.awaitReason(thing, "Progressing").getMessage()).contains("has not reported a status");
        assertThat(cluster.find(ConfigMap.class, "statusless")).isEmpty();

        cluster.simulateReady(Server.class, "statusless");
        cluster.awaitReady(thing);
    }

    @Test
    void usesReadyMethodForReadiness(TestCluster cluster) {
        assertThat(cluster.awaitReason(cluster.apply(Thing.of("custom", "pending")), "Progressing")
                        .getMessage())
                .contains("CustomReadiness.isApproved returned false");
        cluster.awaitReason(cluster.apply(Thing.of("custom", "denied")), "Denied");
        assertThat(cluster.find(Secret.class, "custom")).isEmpty();

        cluster.awaitReady(cluster.apply(Thing.of("custom", "approved")));
        assertThat(cluster.find(Secret.class, "custom")).isPresent();
    }

    @Test
    void runsAJobOncePerPodTemplate(TestCluster cluster) {
        Thing thing = cluster.apply(Thing.of("once", "db:1"));
        Job first = cluster.simulateReady(Job.class, "once");
        cluster.awaitReady(thing);

        cluster.apply(Thing.of("once", "db:slow"));
        cluster.await(Job.class, "once", it -> !uid(it).equals(uid(first)) && hasStarted(it));
        cluster.awaitIdle();
        assertThat(configMapValue(cluster, "once")).isEqualTo("db:1");

        cluster.awaitReason(cluster.apply(Thing.of("once", "db:2")), "JobRunning");
        cluster.delete(cluster.get(Job.class, "once"));
        cluster.awaitReady(cluster.get(Thing.class, "once"));
        assertThat(configMapValue(cluster, "once")).isEqualTo("db:2");
    }

    @Test
    void tearsDownInReverseDependencyOrder(TestCluster cluster, KubernetesClient client) {
        Thing thing = cluster.awaitReady(cluster.apply(Thing.of("ordered", "x")));
        ConfigMap user = cluster.get(ConfigMap.class, "ordered");
        mergePatch(client, user, "{'metadata':{'finalizers':['example.com/slow']}}");

        cluster.delete(thing);
        cluster.await(ConfigMap.class, "ordered", HasMetadata::isMarkedForDeletion);
        cluster.awaitIdle();
        assertThat(cluster.get(Secret.class, "ordered").isMarkedForDeletion()).isFalse();

        mergePatch(client, user, "{'metadata':{'finalizers':null}}");
        cluster.awaitDeleted(thing);
        assertThat(cluster.find(Secret.class, "ordered")).isEmpty();
        assertThat(ModelOperators.CLEANED_UP_NAMES).containsOnlyOnce("ordered");
    }

    @Test
    void restartsPodsOnlyWhenTheDataChanges(TestCluster cluster, KubernetesClient client) {
        Secret password = cluster.apply(SECRET_YAML.formatted("password", "a"));
        cluster.awaitReady(cluster.apply(Thing.of("restart", "password")));
        String before = checksum(cluster.get(Deployment.class, "restart"));

        mergePatch(client, password, "{'metadata':{'labels':{'a':'b'}}}");
        cluster.awaitIdle();
        assertThat(checksum(cluster.get(Deployment.class, "restart"))).isEqualTo(before);

        cluster.apply(SECRET_YAML.formatted("password", "b"));
        cluster.await(Deployment.class, "restart", it -> !checksum(it).equals(before));
    }

    @Test
    void skipsWritesWhenPauseAnnotationIsSet(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(Thing.of("derived", "paused", "before")));
        Thing paused = Thing.of("derived", "paused", "after");
        paused.getMetadata().setAnnotations(Map.of("davit.io/paused", "true"));
        cluster.awaitReason(cluster.apply(paused), "Paused");
        assertThat(configMapValue(cluster, "paused")).isEqualTo("before");

        cluster.awaitReady(cluster.apply(Thing.of("derived", "paused", "after")));
        assertThat(configMapValue(cluster, "paused")).isEqualTo("after");
    }

    private static String configMapValue(TestCluster cluster, String name) {
        return String.valueOf(cluster.get(ConfigMap.class, name).getData().get("value"));
    }

    private static boolean hasStarted(Job job) {
        return job.getStatus().getStartTime() != null;
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }

    private static String checksum(Deployment server) {
        return String.valueOf(
                server.getSpec().getTemplate().getMetadata().getAnnotations().get("restart/checksum"));
    }

    private static void mergePatch(KubernetesClient client, HasMetadata object, String json) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }
}
