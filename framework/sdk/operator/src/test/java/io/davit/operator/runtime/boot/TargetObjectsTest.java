package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.CommonMetadata;
import io.davit.operator.Desired;
import io.davit.operator.Live;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.explain.ResourceReport;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An object in a target behaves as it does at home. */
class TargetObjectsTest extends TargetFixture {

    @Test
    void createsRepairsPrunesAndDeletesObjects() {
        start(Sites.class);
        createReady("a", "eu");
        createReady("b", "us");
        String password = passwordOf(eu, "a");
        assertThat(eu.object(ConfigMap.class, "a").require().getMetadata().getOwnerReferences())
                .isEmpty();
        assertThat(textOf(us, "b")).isEqualTo("first");
        assertThat(textOf(us, "a")).isNull();
        assertThat(home.client().secrets().withName("a").get()).isNull();

        eu.object(ConfigMap.class, "a")
                .edit(page -> page.edit().addToData("text", "drift").build());
        TestServer.await("the drift is reverted", () -> "first".equals(textOf(eu, "a")));
        eu.object(ConfigMap.class, "a").delete();
        TestServer.await("the page is back", () -> "first".equals(textOf(eu, "a")));

        patch("a", "{'spec': {'replicas': 0}}");
        TestServer.await("the page is pruned", () -> textOf(eu, "a") == null);
        assertThat(passwordOf(eu, "a")).isEqualTo(password);

        site("a").delete();
        site("b").delete();
        awaitDeleted("a");
        awaitDeleted("b");
        assertThat(eu.object(Secret.class, "a").get()).isNull();
        assertThat(textOf(us, "b")).isNull();
    }

    @Test
    void takesNoSeriesOfEditsForAWriteLoop() {
        start(Sites.class);
        createReady("a", "eu");

        for (int edit = 0; edit < 25; edit++) {
            patch("a", "{'spec': {'image': 'v%d'}}".formatted(edit));
            awaitReady("a");
        }

        assertThat(textOf(eu, "a")).isEqualTo("v24");
    }

    @Test
    void writesNothingAfterARestart() {
        start(Sites.class);
        createReady("a", "eu");
        awaitIdle();
        List<HasMetadata> before =
                List.of(site("a").require(), eu.object(Secret.class, "a").require());

        start(Sites.class);
        awaitIdle();

        assertThat(List.of(site("a").require(), eu.object(Secret.class, "a").require()))
                .isEqualTo(before);
    }

    @Operator
    static class Servers extends Sites {

        @Related(in = "region")
        Ref<ConfigMap> settings(Site site) {
            return Ref.to("settings");
        }

        @Desired(in = "region")
        Deployment server(Site site, @RestartOnChange ConfigMap settings) {
            return site.workload(Deployment.class, "");
        }

        @Desired
        Secret binding(Site site, Optional<Secret> login) {
            return new SecretBuilder()
                    .addToStringData(
                            "password",
                            login.map(it -> Resources.text(it, "password")).orElse("none"))
                    .build();
        }
    }

    @Test
    void readsRelatedObjectsAndAwaitsReadiness() {
        start(Servers.class);
        create("a", "eu");
        awaitCondition("a", "Missing", "in target eu: ConfigMap tenant-default/settings does not exist");

        eu.client()
                .resource(Template.of("metadata: {name: settings, namespace: tenant-default}")
                        .as(ConfigMap.class))
                .create();
        awaitCondition("a", "False", "in target eu: Deployment tenant-default/a");
        assertThat(explain("a").statesByObject())
                .containsEntry("Secret tenant-default/a", "exists")
                .containsKeys("Deployment tenant-default/a", "ConfigMap tenant-default/settings (related)");

        eu.object(Deployment.class, "a")
                .editStatus(it -> it.edit()
                        .withNewStatus()
                        .withObservedGeneration(1L)
                        .withReplicas(1)
                        .withUpdatedReplicas(1)
                        .withReadyReplicas(1)
                        .withAvailableReplicas(1)
                        .endStatus()
                        .build());
        awaitReady("a");

        eu.object(ConfigMap.class, "settings")
                .edit(it -> it.edit().addToData("a", "b").build());
        TestServer.await(
                "the pods restart",
                () -> eu.object(Deployment.class, "a").require().getMetadata().getGeneration() == 2);
    }

    private ResourceReport.TargetObjects explain(String name) {
        awaitIdle();
        Site site = site(name).require();
        return bean(Operators.class)
                .reports(Key.of(site), site.getMetadata().getUid())
                .getFirst()
                .targets()
                .getFirst();
    }

    @Test
    void takesNoUnknownObjectForAbsent() {
        start(Servers.class);
        create("a", "eu");
        awaitCondition("a", "Missing");
        String password = passwordOf(eu, "a");

        stop();
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        start(Servers.class);
        awaitCondition("a", "TargetUnavailable");
        assertThat(explain("a").problem()).contains("the target eu is unavailable");

        assertThat(Resources.text(home.client().secrets().withName("a").require(), "password"))
                .isEqualTo(password);
    }

    @Operator
    static class Keeping {

        @TargetCluster(retired = Secret.class)
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired(in = "region", keep = true)
        ConfigMap page(Site site) {
            return pageOf(site.getSpec().image());
        }
    }

    @Test
    void deletesRetiredKindsAndKeepsObjectsForTheNextResource() {
        start(Sites.class);
        createReady("a", "eu");

        start(Keeping.class);
        TestServer.await(
                "the Secret is deleted", () -> eu.object(Secret.class, "a").get() == null);
        site("a").delete();
        awaitDeleted("a");
        String uid = eu.object(ConfigMap.class, "a").require().getMetadata().getUid();

        createReady("a", "eu");
        assertThat(eu.object(ConfigMap.class, "a").require().getMetadata().getUid())
                .isEqualTo(uid);
    }

    @Operator
    static class Counting {
        static final AtomicInteger CALLS = new AtomicInteger();

        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired(in = "region")
        Deployment server(Site site) {
            CALLS.incrementAndGet();
            return site.workload(Deployment.class, "");
        }
    }

    @Test
    void statusChangeCallsNoMethodButDriftDoes() {
        start(Counting.class, "davit.operator.ready-message-delay=0s");
        create("a", "eu");
        awaitCondition("a", "has not observed");
        annotate("a", "team", "shop"); // the first reconciliation has recorded the placement, and left no results
        awaitIdle();
        Counting.CALLS.set(0);

        eu.object(Deployment.class, "a")
                .editStatus(it -> it.edit()
                        .withNewStatus()
                        .withObservedGeneration(1L)
                        .endStatus()
                        .build());
        awaitCondition("a", "0 of 1 replicas are updated");
        assertThat(Counting.CALLS).hasValue(0);

        eu.object(Deployment.class, "a").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 5}}");
        TestServer.await(
                "the drift is reverted",
                () -> eu.object(Deployment.class, "a").require().getSpec().getReplicas() == 1);
    }

    @Operator
    static class Mirrors extends Sites {

        @Desired("mirror")
        ConfigMap mirror(Site site, @Live Optional<ConfigMap> page) {
            return pageOf(site.getSpec().image() + " "
                    + page.map(it -> it.getData().get("text")).orElse("none"));
        }
    }

    @Test
    void liveObjectsComeFromTheTargetAndAreNeverAbsentInAnOutage() {
        start(Mirrors.class);
        createReady("a", "eu");
        Resource<ConfigMap> mirror = home.client().configMaps().withName("a-mirror");
        TestServer.await(
                "the mirror has the page", () -> mirror.require().getData().containsValue("first first"));

        start(Mirrors.class, "davit.operator.enabled=false");
        patch("a", "{'spec': {'image': 'second'}}");
        StringJoiner output = new StringJoiner("\n");
        new UpgradePreview(bean(ClusterFactory.class)).run(Map.of("default", home.config()), output::add);
        assertThat(output.toString()).containsPattern("change  ConfigMap \\S+/a-mirror");

        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        start(Mirrors.class);
        awaitCondition("a", "TargetUnavailable");
        assertThat(mirror.require().getData()).containsEntry("text", "first first");
    }

    @Operator(orderedTeardown = true)
    static class Ordered {

        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired
        ConfigMap base(Site site) {
            return pageOf("base");
        }

        @Desired(in = "region")
        ConfigMap page(Site site, ConfigMap base) {
            return Template.of("metadata: {finalizers: [example.com/hold]}").as(ConfigMap.class);
        }
    }

    @Test
    void tearsDownInOrderAcrossClusters() {
        start(Ordered.class);
        createReady("a", "eu");

        site("a").delete();
        awaitCondition("a", "in target eu: ConfigMap tenant-default/a is being deleted");
        assertThat(home.client().configMaps().withName("a").require().isMarkedForDeletion())
                .isFalse();

        eu.object(ConfigMap.class, "a")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
        TestServer.await(
                "the object at home is deleted",
                () -> !(home.client().configMaps().withName("a").get() instanceof ConfigMap base)
                        || base.isMarkedForDeletion());
    }

    @Test
    void previewsChangesWithoutMakingThem() {
        start(Sites.class);
        createReady("a", "eu");
        createReady("b", "us");
        start(Sites.class, "davit.operator.enabled=false");
        patch("a", "{'spec': {'image': 'second'}}");
        patch("b", "{'spec': {'replicas': 0}}");
        create("c", "eu");

        StringJoiner output = new StringJoiner("\n");
        new UpgradePreview(bean(ClusterFactory.class)).run(Map.of("default", home.config()), output::add);

        assertThat(output.toString())
                .contains(
                        "change  ConfigMap tenant-default/a in target eu",
                        "delete  ConfigMap tenant-default/b in target us",
                        "create  Secret tenant-default/c in target eu");
        assertThat(Arrays.asList(textOf(eu, "a"), textOf(us, "b"), textOf(eu, "c")))
                .containsExactly("first", "first", null);
        assertThat(site("c").require().getMetadata().getAnnotations()).isEmpty();
    }

    static class Labels implements CommonMetadata {

        @Override
        public Map<String, String> labels(HasMetadata resource) {
            return Map.of("site", Resources.name(resource));
        }

        @Override
        public Map<String, String> annotations(HasMetadata resource) {
            return Map.of("example.com/team", "red");
        }
    }

    static class PodLabels extends Labels {

        @Override
        public Map<String, String> podTemplateLabels(HasMetadata resource) {
            return Map.of("team", "red");
        }
    }

    @Operator
    static class Workloads extends Sites {

        @Desired(awaited = false)
        Deployment server(Site site) {
            return site.workload(Deployment.class, "");
        }
    }

    @Test
    void addsCommonMetadataInEveryClusterAndToPodsOnlyOnRequest() {
        Resource<Deployment> server = home.client().apps().deployments().withName("a");
        start(List.of(Workloads.class, Labels.class));
        createReady("a", "eu");

        for (HasMetadata each :
                List.of(server.require(), eu.object(Secret.class, "a").require())) {
            assertThat(each.getMetadata().getLabels()).containsEntry("site", "a");
            assertThat(each.getMetadata().getAnnotations()).containsEntry("example.com/team", "red");
        }
        assertThat(server.require().getSpec().getTemplate().getMetadata().getLabels())
                .containsOnlyKeys("app");

        start(List.of(Workloads.class, PodLabels.class));
        awaitIdle();
        assertThat(server.require().getSpec().getTemplate().getMetadata().getLabels())
                .containsOnlyKeys("app", "team");
    }
}
