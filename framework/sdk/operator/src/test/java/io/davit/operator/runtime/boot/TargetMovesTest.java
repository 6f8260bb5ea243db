package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Resources;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A move creates first, and deletes only what its own confirmation names. */
class TargetMovesTest extends TargetFixture {
    private static final String MOVE = "davit.io/move-to";
    private static final String ABANDON = "davit.io/abandon-target";

    /** Its page is ready only in the target that its image names. */
    @Operator
    static class Gated extends Sites {
        @Ready
        boolean serves(Site site, ConfigMap page) {
            return site.getSpec().image().equals(site.getSpec().note());
        }
    }

    @Operator
    static class Pairs extends Sites {
        @TargetCluster
        String standby(Site site) {
            return site.getSpec().replicas() == 1 ? "eu" : "us";
        }

        @Desired(in = "standby", value = "standby")
        ConfigMap copy(Site site) {
            return pageOf("copy");
        }
    }

    @Operator
    static class Databases extends Sites {
        final Map<String, String> passwords = new ConcurrentHashMap<>();

        @External
        void database(Site site, Secret login) {
            passwords.put(Resources.name(site), Resources.text(login, "password"));
        }

        @Cleanup("database")
        void drop(Site site, Optional<Secret> login) {
            passwords.remove(Resources.name(site), Resources.text(login.orElseThrow(), "password"));
        }
    }

    @Operator
    static class Migrations {
        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired(in = "region", once = true)
        Job migration(Site site) {
            return Template.of("spec: {template: {spec: %s}}".formatted(site.podSpec("restartPolicy: Never")))
                    .as(Job.class);
        }
    }

    @Operator
    static class OwnNamespace extends Sites {
        @Desired(in = "region")
        Namespace namespace(Site site) {
            return new Namespace();
        }
    }

    @Test
    void deletesTheFormerObjectsWhenTheNewOnesAreReadyAlsoAfterARestart() {
        start(Gated.class);
        create("a", "eu");
        patch("a", "{'spec': {'image': 'eu'}}");
        awaitReady("a");

        select("us");
        confirmMove("a", "both copies run");
        awaitCondition("a", "the objects in the target eu keep running until those in us are ready");
        assertThat(pages()).containsExactly("eu", "eu");

        start(Gated.class);
        patch("a", "{'spec': {'image': 'us'}}");
        awaitReady("a");
        assertThat(pages()).containsExactly(null, "us");
    }

    @Test
    void confirmationCountsOnceAndForOneMethod() {
        start(Pairs.class);
        createReady("a", "eu");
        patch("a", "{'spec': {'replicas': 2}}");
        confirmMove("a", "standby/eu/us/");
        awaitReady("a");

        select("us");
        String used = confirmMove("a", "region/eu/us/");
        awaitReady("a");
        select("eu");
        confirmMove("a", "region/us/eu/");
        awaitReady("a");

        annotate("a", MOVE, used);
        select("us");
        assertThat(awaitCondition("a", "TargetChanged")).doesNotContain(used);
        assertThat(pages()).containsExactly("first", null);
    }

    @Test
    void honorsRetain() {
        start(Sites.class);
        createReady("a", "eu");
        annotate("a", "davit.io/deletion-policy", "Retain");

        select("us");
        confirmMove("a", "abandon the objects");

        awaitReady("a");
        assertThat(pages()).containsExactly("first", "first");
    }

    @Test
    void waitsForARunningJob() {
        start(Migrations.class);
        create("a", "eu");
        TestServer.await("the Job", () -> eu.object(Job.class, "a").get() != null);

        select("us");
        confirmMove("a", "TargetChanged");

        awaitCondition("a", "JobRunning");
        assertThat(us.object(Job.class, "a").get()).isNull();
    }

    @Test
    void leavingADeadTargetChangesNoLaterDeletionAndItsReturnIsReported() {
        start(Databases.class);
        createReady("a", "eu");
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        awaitCondition("a", "TargetUnavailable");

        select("us");
        confirmMove("a", "TargetChanged");
        followMessage("a", ABANDON, "the target eu is unavailable");
        awaitReady("a");

        eu.setMode(TestTarget.Mode.WORKING);
        confirmMove("a", "SecondCopy");
        awaitReady("a");
        assertThat(pages()).containsExactly(null, "first");

        site("a").delete();
        awaitDeleted("a");
        assertThat(pages()).containsOnlyNulls();
        assertThat(bean(Databases.class).passwords).isEmpty();
    }

    @Test
    void cleanupUsesItsCopyOfASecretInADeadTarget() {
        start(Databases.class);
        createReady("a", "eu");
        assertThat(bean(Databases.class).passwords).containsKey("a");
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        awaitCondition("a", "TargetUnavailable");

        site("a").delete();

        followMessage("a", ABANDON, "the target eu is unavailable");
        awaitDeleted("a");
        assertThat(bean(Databases.class).passwords).isEmpty();
    }

    @Test
    void resourceThatIsRestoredFromBeforeItsMoveFindsItsObjectsAgain() {
        start(Sites.class);
        createReady("a", "eu");
        Site saved = site("a").require();
        select("us");
        confirmMove("a", "TargetChanged");
        awaitReady("a");
        String password = passwordOf(us, "a");
        stop();
        lose("a");
        start(Sites.class);
        awaitIdle();

        restore(saved);
        awaitCondition("a", "SecondCopy", "has objects in us");
        assertThat(pages()).containsExactly(null, "first");

        select("us");
        awaitCondition("a", "keep those that exist in us", "with their data from eu");
        confirmMove("a", "TargetChanged");
        awaitReady("a");
        assertThat(passwordOf(us, "a")).isEqualTo(password);
    }

    @Test
    void keepsTheObjectsThatTwoTargetsInOneClusterShare() {
        start(
                Sites.class,
                "davit.operator.targets.all.kubeconfig=" + eu.kubeconfig(),
                "davit.operator.targets.all.namespace-prefix=t");
        createReady("a", "eu");
        awaitIdle();

        patch("a", "{'spec': {'image': 'second'}}");

        awaitReady("a");
        assertThat(pages()).containsExactly("second", null);
    }

    @Test
    void deletesNoNamespaceThatOtherResourcesMayUse() {
        start(OwnNamespace.class);
        createReady("green", "eu");

        site("green").delete();
        awaitDeleted("green");

        assertThat(eu.client().namespaces().withName("tenant-green").require().isMarkedForDeletion())
                .isFalse();
        createReady("green", "eu");
    }

    private void select(String target) {
        patch("a", "{'spec': {'note': '%s'}}".formatted(target));
    }

    private List<@Nullable String> pages() {
        return Arrays.asList(textOf(eu, "a"), textOf(us, "a"));
    }
}
