package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.Operators;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Tests what happens when two features of an operator meet. */
class FeatureInteractionsTest extends QuorumTests {
    private final CombinedOperators.Script script;

    @Autowired
    FeatureInteractionsTest(CombinedOperators.Script script) {
        this.script = script;
    }

    @BeforeEach
    void reset() {
        script.reset();
    }

    @Test
    void revertDuringTheGuardCancelsDeferredRemoval() {
        cluster.awaitReady(apply("compacted", 2, "db:1"));
        List<String> volumes = uids(PersistentVolumeClaim.class);
        script.guard = () -> {
            script.guard = () -> {};
            apply("compacted", 2, "db:1");
            script.calls.add("reverted");
            throw new Waiting("Closed", "outside the maintenance window");
        };

        apply("compacted", 1, "db:1");

        awaitUntil(() -> script.calls.contains("reverted"));
        cluster.awaitReady(cluster.get(Quorum.class, "a"));
        assertThat(uids(PersistentVolumeClaim.class)).hasSize(2).isEqualTo(volumes);
    }

    @ParameterizedTest
    @CsvSource({"2, db:2", "1, db:1"})
    void permissionEndsWhenAnotherMemberFailsDuringTheGuard(int replicas, String image) {
        cluster.awaitReady(apply("compacted", 2, "db:1"));
        String offered = uids(Pod.class).getLast();
        script.guard = () -> {
            script.guard = () -> {
                throw new Waiting("AskedAgain", "the guard was called again");
            };
            cluster.delete(cluster.get(Pod.class, "a-0"));
        };

        cluster.awaitReason(apply("compacted", replicas, image), "AskedAgain");

        assertThat(uids(Pod.class)).contains(offered);
    }

    @Test
    void rollbackRepairsTheMemberBeforeTheTaskThatPrecedesIt() {
        cluster.awaitReady(apply("backed-up", 2, "db:1"));
        breakOneMember("backed-up");
        script.task = () -> {
            if (images().contains(BAD_IMAGE)) {
                throw new Stalled("Degraded", "a backup needs all members");
            }
        };

        cluster.awaitReady(apply("backed-up", 2, "db:1"));

        assertThat(images()).containsExactly("db:1", "db:1");
        assertThat(script.calls).filteredOn("backup"::equals).hasSize(3);
    }

    @Test
    void rollbackGetsThroughForWorkloadThatStillServes() {
        cluster.awaitReady(apply("deployed", 2, "db:1"));
        breakOneMember("deployed");

        cluster.awaitReady(apply("deployed", 2, "db:1"));

        awaitUntil(() -> images().equals(List.of("db:1")));
    }

    @Test
    void taskThatPrecedesFixStartsOnceTheDisruptionIsOverdue() {
        cluster.awaitReady(apply("backed-up", 2, "db:1"));
        breakOneMember("backed-up");

        Quorum fixed = apply("backed-up", 2, "db:3");
        awaitMessage(fixed, "waits for the disruption of a member to end");
        cluster.awaitIdle();
        assertThat(imageOfStatefulSet("a")).isEqualTo(BAD_IMAGE);
        cluster.advance(Duration.ofMinutes(10));

        cluster.awaitReady(fixed);
        assertThat(images()).containsExactly("db:3", "db:3");
    }

    @Test
    void rollbackOfTwoTiersTakesNoSecondMemberDown() {
        cluster.awaitReady(apply("tiers", 2, "db:1"));
        cluster.addInvariant(
                "at most one member is down",
                snapshot -> snapshot.list(Quorum.class).isEmpty()
                        || snapshot.list(Pod.class).stream()
                                        .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
                                        .count()
                                >= 3);
        breakOneMember("tiers");

        cluster.awaitReady(apply("tiers", 2, "db:1"));

        assertThat(images()).containsExactly("db:1", "db:1", "db:1", "db:1");
    }

    @Test
    void firstTierProceedsOnceTheSecondIsStuckBehindIt() {
        cluster.awaitReady(apply("tiers", 2, "db:1"));
        breakOneMember("tiers");

        Quorum fixed = apply("tiers", 2, "db:3");
        awaitMessage(fixed, "a-proxies-1 is not ready");
        assertThat(imageOfStatefulSet("a-proxies")).isEqualTo(BAD_IMAGE);
        cluster.advance(Duration.ofMinutes(10));

        cluster.awaitReady(fixed);
        assertThat(images()).containsExactly("db:3", "db:3", "db:3", "db:3");
    }

    @ParameterizedTest
    @CsvSource({"'', Invalid", "unknown, UnknownImage", "pending, Scanning", "forbidden, ForbiddenImage"})
    void editThatDoesNotGetThroughStopsNoFailover(String image, String reason) {
        cluster.awaitReady(apply("failover", 2, "db:1"));
        List<String> pods = uids(Pod.class);
        Quorum edited = apply("failover", 1, image);
        cluster.awaitReason(edited, reason);
        cluster.awaitIdle();

        script.primaryUp = false;
        cluster.advance(Duration.ofMinutes(1));

        cluster.await(ConfigMap.class, "a", it -> "a-1".equals(it.getData().get("primary")));
        cluster.awaitReason(edited, reason);
        assertThat(uids(Pod.class)).hasSize(2).isEqualTo(pods);
    }

    @Test
    void rejectedSpecStopsNoFailoverAfterRestart(@Autowired Operators operators) throws InterruptedException {
        cluster.awaitReady(apply("failover", 1, "db:1"));
        cluster.awaitReady(apply("failover", 2, "db:1"));
        cluster.awaitReason(apply("failover", 1, "forbidden"), "ForbiddenImage");

        operators.reconnect(() -> script.primaryUp = false);

        cluster.await(ConfigMap.class, "a", it -> "a-1".equals(it.getData().get("primary")));
        assertThat(images()).containsExactly("db:1", "db:1");
        assertThat(cluster.list(ControllerRevision.class))
                .filteredOn(it -> it.hasOwnerReferenceFor(cluster.get(Quorum.class, "a")))
                .map(ControllerRevision::getRevision)
                .containsExactly(2L);
    }

    @Test
    void waitingMethodStopsNoReplacementOfMemberThatIsDown() {
        cluster.awaitReady(apply("failover", 2, "db:1"));
        breakOneMember("failover");
        cluster.awaitReason(apply("failover", 2, "pending"), "Scanning");
        PersistentVolumeClaim volume = cluster.get(PersistentVolumeClaim.class, "data-a-1");
        script.calls.clear();

        request("davit.io/replace", "a-1");

        awaitUntil(() -> script.calls.contains("join a-1"));
        assertThat(uids(PersistentVolumeClaim.class))
                .doesNotContain(volume.getMetadata().getUid());
    }

    @Test
    void noMemberRestartsBetweenThePollsOfTask() {
        cluster.awaitReady(apply("compacted", 2, "db:1"));
        script.task = () -> {
            throw new Waiting("Compacting", "the compaction is at 40%");
        };
        request("example.com/compact", "1");
        cluster.awaitReason(cluster.get(Quorum.class, "a"), "Compacting");

        Quorum upgraded = apply("compacted", 2, "db:2");

        awaitUntil(
                () -> cluster.awaitReason(upgraded, "Compacting").getMessage().contains("a task or an external call"));
        cluster.awaitIdle();
        assertThat(images()).containsExactly("db:1", "db:1");
        script.task = () -> {};
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitReady(upgraded);
    }

    @Test
    void membersThatWaitKeepTheirConfigMap() {
        cluster.awaitReady(apply("configured", 2, "db:1"));
        ConfigMap old = settingsOf("a-0");
        script.guard = () -> {
            if (!settingsOf("a-1").equals(old)) {
                throw new Waiting("Degraded", "a-1 does not replicate");
            }
        };
        Quorum changed = Quorum.of("configured", "a", 2, "db:1");
        changed.setSpec(new Quorum.Spec(2, "db:1", "3Gi"));

        cluster.awaitReason(cluster.apply(changed), "Degraded");

        assertThat(settingsOf("a-0").getData()).containsEntry("server.conf", "quota = 2Gi");
        assertThat(settingsOf("a-1").getData()).containsEntry("server.conf", "quota = 3Gi");
        script.guard = () -> {};
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitDeleted(old);
    }

    @Test
    void guessDeletesNothing() {
        cluster.apply(new ConfigMapBuilder()
                .withNewMetadata()
                .withName("issuer")
                .endMetadata()
                .build());
        Quorum quorum = cluster.awaitReady(apply("guessing", 1, "db:1"));
        List<String> secrets = uids(Secret.class);
        cluster.awaitIdle();

        script.task = () -> {
            throw new IllegalStateException("the directory is unavailable");
        };
        cluster.advance(Duration.ofMinutes(1));

        awaitUntil(() -> cluster.awaitReason(quorum, "Invalid").getMessage().contains("the directory is unavailable"));
        cluster.awaitIdle();
        assertThat(uids(Secret.class)).hasSize(2).isEqualTo(secrets);
    }

    @Test
    void replacesEvictedPodThatHasNoGuard() {
        Quorum quorum = cluster.awaitReady(apply("single", 1, "db:1"));
        Pod evicted = cluster.get(Pod.class, "a");

        client.resource(evicted)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"phase\": \"Failed\", \"reason\": \"Evicted\"}}");

        cluster.await(
                Pod.class,
                "a",
                it -> !it.getMetadata().getUid().equals(evicted.getMetadata().getUid()));
        cluster.awaitReady(quorum);
    }

    private void breakOneMember(String operator) {
        // The revision to roll back to can be recorded just after the resource has become ready.
        String lastGroup = operator.equals("tiers") ? "StatefulSet/proxies" : "";
        awaitUntil(() -> String.valueOf(
                        cluster.get(Quorum.class, "a").getMetadata().getAnnotations())
                .contains("\"settled\":{\"" + lastGroup));
        apply(operator, 2, BAD_IMAGE);
        awaitUntil(() -> images().contains(BAD_IMAGE));
        cluster.awaitIdle();
    }

    private String imageOfStatefulSet(String name) {
        return cluster.get(StatefulSet.class, name)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }

    private ConfigMap settingsOf(String pod) {
        return cluster.get(Pod.class, pod).getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals("settings"))
                .map(volume ->
                        cluster.get(ConfigMap.class, volume.getConfigMap().getName()))
                .findFirst()
                .orElseThrow();
    }
}
