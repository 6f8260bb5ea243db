package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Stalled;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Nothing in a target is changed without proof that it belongs to the resource, in a namespace that the operator may use. */
class TargetOwnershipTest extends TargetFixture {

    private double unknownObjects() {
        return bean(MeterRegistry.class)
                .get("davit.operator.target.unknown.objects")
                .tag("target", "eu")
                .gauge()
                .value();
    }

    @Test
    void reportsTheObjectsOfALostResourceAndAdoptsThemAfterItsRestore() {
        start(Sites.class);
        createReady("a", "eu");
        String password = passwordOf(eu, "a");
        stop();
        Site lost = lose("a");

        start(Sites.class);
        awaitIdle();
        TestServer.await("both objects are reported", () -> unknownObjects() == 2);

        restore(lost);
        awaitReady("a");
        assertThat(passwordOf(eu, "a")).isEqualTo(password);
        assertThat(unknownObjects()).isZero();
        site("a").delete();
        awaitDeleted("a");
        assertThat(textOf(eu, "a")).isNull();
    }

    @Test
    void givesANewResourceOfTheSameNameNothingUntilItIsHandedOver() {
        start(Sites.class);
        createReady("a", "eu");
        String password = passwordOf(eu, "a");
        stop();
        lose("a");
        start(Sites.class);

        create("a", "eu");
        awaitCondition("a", "Exists", "Site default/a of the installation production");
        site("a").delete();
        awaitDeleted("a");
        assertThat(textOf(eu, "a")).isEqualTo("first");

        create("a", "eu");
        assertThat(awaitCondition("a", "by removing its annotations " + OPERATOR + "/target-owner-digest"))
                .doesNotContain("kubectl");
        String handOver = "{\"metadata\": {\"annotations\": {\"%s/target-owner-digest\": null}}}".formatted(OPERATOR);
        eu.object(Secret.class, "a").patch(PatchContext.of(PatchType.JSON_MERGE), handOver);
        eu.object(ConfigMap.class, "a").patch(PatchContext.of(PatchType.JSON_MERGE), handOver);
        awaitReady("a");
        assertThat(passwordOf(eu, "a")).isEqualTo(password);
    }

    @Operator
    static class Held extends Sites {
        final CountDownLatch entered = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);

        @Derived
        String hold(Site site) throws InterruptedException {
            if (site.getSpec().image().equals("hold")) {
                entered.countDown();
                released.await();
            }
            return "";
        }
    }

    @Test
    void givesNoProofToAResourceThatReplacesAnotherDuringAReconciliation() throws InterruptedException {
        start(Held.class);
        createReady("a", "eu");
        patch("a", "{'spec': {'image': 'hold'}}");
        bean(Held.class).entered.await();

        lose("a");
        create("a", "eu");
        TestServer.await(
                "the operator has seen both", bean(Operators.class).clusters().getFirst()::cachesMatchServer);
        bean(Held.class).released.countDown();

        awaitCondition("a", "Exists", "it was created for another resource");
    }

    @Operator
    static class Preferences {
        @Derived
        String preferred(Site site) {
            if (site.getSpec().image().equals("first")) {
                throw new Waiting("Undecided", "the preference is not known yet");
            }
            return site.getSpec().note();
        }

        @TargetCluster
        String region(Site site, Optional<String> preferred) {
            return preferred.orElse("eu");
        }

        @Desired(in = "region")
        ConfigMap page(Site site) {
            return pageOf("page");
        }
    }

    @Test
    void choosesNoTargetOnAGuess() {
        start(Preferences.class);
        awaitIdle();

        create("a", "us");

        awaitCondition("a", "False");
        assertThat(textOf(eu, "a")).isNull();
        patch("a", "{'spec': {'image': 'second'}}");
        awaitReady("a");
        assertThat(textOf(us, "a")).isEqualTo("page");
    }

    @Test
    void keepsTheObjectsOfADeletionThatWasOrphanedWhileTheOperatorWasDown() {
        start(Sites.class);
        createReady("a", "eu");
        createReady("b", "eu");
        stop();
        site("a").withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        site("b").delete();
        orphanDependents(site("a").require());

        start(Sites.class);

        awaitDeleted("a");
        awaitDeleted("b");
        assertThat(textOf(eu, "a")).isEqualTo("first");
        assertThat(textOf(eu, "b")).isNull();
    }

    /** Does what the garbage collector does. */
    private void orphanDependents(Site site) {
        for (ControllerRevision revision :
                home.client().apps().controllerRevisions().list().getItems()) {
            revision.removeOwnerReference(site);
            home.client().resource(revision).update();
        }
        assertThat(site.removeFinalizer("orphan")).isTrue();
        home.client().resource(site).update();
    }

    @Test
    void keepsACopyInAnotherInstallationFromTheObjects() {
        start(Sites.class);
        createReady("a", "eu");
        start(Sites.class, "davit.operator.installation=staging");
        patch("a", "{'spec': {'image': 'second'}}");

        confirmMove("a", "belong to the installation production, but this is staging");
        awaitCondition("a", "Exists");
        site("a").delete();
        awaitDeleted("a");

        assertThat(textOf(eu, "a")).isEqualTo("first");
    }

    @Test
    void leavesACopyOfAnObjectAlone() {
        start(Sites.class);
        createReady("a", "eu");
        ConfigMap copy = eu.object(ConfigMap.class, "a").require();
        copy.setMetadata(copy.getMetadata()
                .edit()
                .withName("copy")
                .withUid(null)
                .withResourceVersion(null)
                .build());
        eu.client().resource(copy).create();
        TestServer.await("the copy is reported", () -> unknownObjects() == 1);

        site("a").delete();
        awaitDeleted("a");

        assertThat(textOf(eu, "copy")).isEqualTo("first");
    }

    @Test
    void treatsACopyOfAResourceAsANewOne() {
        start(Sites.class);
        createReady("a", "eu");
        Site copy = site("a").require();
        copy.getMetadata().setName("b");
        copy.setSpec(new Site.Spec("copy", 1, "us"));

        restore(copy);

        awaitReady("b");
        assertThat(Arrays.asList(textOf(eu, "a"), textOf(us, "b"))).containsExactly("first", "copy");
    }

    @Test
    void movesObjectsOnlyAfterAConfirmation() {
        start(Sites.class);
        createReady("a", "eu");

        patch("a", "{'spec': {'note': 'us'}}");
        awaitCondition("a", "TargetChanged");
        assertThat(Arrays.asList(textOf(eu, "a"), textOf(us, "a"))).containsExactly("first", null);
        patch("a", "{'spec': {'note': 'eu'}}");
        awaitReady("a");

        patch("a", "{'spec': {'note': 'us'}}");
        confirmMove("a", "delete the objects with their data");
        awaitReady("a");
        assertThat(Arrays.asList(textOf(eu, "a"), textOf(us, "a"))).containsExactly(null, "first");

        patch("a", "{'spec': {'note': 'eu'}}");
        awaitCondition("a", "TargetChanged");
    }

    @Test
    void findsItsTargetAfterAReplaceHasDroppedTheRecord() {
        start(Sites.class);
        createReady("a", "eu");

        stop();
        replace("a", "{'note': 'mars'}");
        start(Sites.class);
        awaitIdle();

        patch("a", "{'spec': {'note': 'us'}}");

        awaitCondition("a", "TargetChanged", "the objects are in the target eu");
        assertThat(textOf(us, "a")).isNull();
    }

    @Test
    void keepsTheObjectsOfARestoredResourceThroughAReplace() {
        start(Sites.class);
        createReady("a", "eu");
        stop();
        restore(lose("a"));
        start(Sites.class);
        awaitReady("a");

        replace("a", "{'image': 'second'}");

        awaitReady("a");
        assertThat(textOf(eu, "a")).isEqualTo("second");
    }

    @Operator
    static class Checked {

        @Check
        void check(Site site) {
            if (site.getSpec().replicas() == 0) {
                throw new Stalled("NoReplicas", "a site needs a replica");
            }
        }

        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired(in = "region")
        ConfigMap page(Site site) {
            return pageOf(site.getSpec().image());
        }
    }

    @Test
    void deletesItsObjectsAfterAReplaceWithARejectedSpec() {
        start(Checked.class);
        createReady("a", "eu");
        replace("a", "{'replicas': 0}");
        awaitCondition("a", "NoReplicas");
        assertThat(textOf(eu, "a")).isEqualTo("first");

        site("a").delete();

        awaitDeleted("a");
        assertThat(textOf(eu, "a")).isNull();
    }

    @Test
    void writesNothingToAnotherClusterAtTheSameAddress() {
        start(Sites.class);
        createReady("a", "eu");
        createReady("b", "eu");

        eu.replaceCluster();
        awaitCondition("a", "TargetChanged", "another cluster");
        site("b").delete();
        awaitCondition("b", "TargetChanged", "davit.io/abandon-target=");
        assertThat(eu.client().secrets().inNamespace("tenant-default").list().getItems())
                .isEmpty();

        confirmMove("a", "abandon the objects");
        awaitReady("a");
        assertThat(textOf(eu, "a")).isEqualTo("first");
    }

    @Operator
    static class AnyNamespace {

        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Related(in = "region", anyNamespace = true, required = false)
        Ref<Secret> secret(Site site) {
            return Ref.to(site.getSpec().image(), "secret");
        }

        @Desired(in = "region", anyNamespace = true)
        ConfigMap page(Site site) {
            return Template.of("metadata: {namespace: '${it}'}")
                    .with("it", site.getSpec().image())
                    .as(ConfigMap.class);
        }

        @Desired(in = "region")
        Namespace namespace(Site site) {
            return new Namespace();
        }
    }

    @Test
    void usesOnlyTheAllowedNamespaces() {
        start(AnyNamespace.class);
        create("a", "eu");
        patch("a", "{'spec': {'image': 'kube-system'}}");

        awaitCondition("a", "NamespaceNotAllowed", "secret: in target eu", "page: in target eu");
        assertThat(eu.client()
                        .configMaps()
                        .inNamespace("kube-system")
                        .withName("a")
                        .get())
                .isNull();

        patch("a", "{'spec': {'image': 'tenant-a'}}");
        TestServer.await(
                "the page is in the site's own namespace",
                () -> eu.client()
                                .configMaps()
                                .inNamespace("tenant-a")
                                .withName("a")
                                .get()
                        != null);
    }

    @Test
    void stallsWithoutATargetOrANamespaceAndStillDeletes() {
        start(Sites.class, "davit.operator.targets.us.namespaces=tenant-other");
        create("a", "us");
        create("b", "mars");

        awaitCondition("a", "NamespaceNotAllowed", "tenant-default");
        assertThat(awaitCondition("b", "UnknownTarget")).endsWith("the targets are eu");
        site("a").delete();
        site("b").delete();
        awaitDeleted("a");
        awaitDeleted("b");
    }
}
