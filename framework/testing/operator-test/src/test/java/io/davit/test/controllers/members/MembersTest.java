package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

class MembersTest extends QuorumTests {
    private final QuorumOperators.Database database;

    @Autowired
    MembersTest(QuorumOperators.Database database) {
        this.database = database;
    }

    @BeforeEach
    void reset() {
        database.reset();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "pods", "zones"})
    void upgradesTheLeaderLastAndScalesOneMemberAtATime(String operator) {
        create(operator, 3);
        cluster.addInvariant(
                "at most one member is down",
                snapshot -> snapshot.list(Quorum.class).isEmpty()
                        || snapshot.list(Pod.class).stream()
                                        .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
                                        .count()
                                >= Math.max(2, snapshot.list(Pod.class).size() - 1));

        cluster.awaitReady(apply(operator, 3, "db:2"));
        assertThat(steps())
                .containsExactlyInAnyOrder("restart a-0", "restart a-1", "restart a-2")
                .endsWith("restart a-2");
        assertThat(images()).containsExactly("db:2", "db:2", "db:2");

        List<String> upgraded = uids(Pod.class);
        cluster.awaitReady(apply(operator, 5, "db:2"));
        assertThat(steps()).containsExactly("join a-3", "join a-4");

        cluster.awaitReady(apply(operator, 2, "db:2"));
        assertThat(steps()).containsExactly("remove a-4", "remove a-3", "remove a-2");
        assertThat(uids(Pod.class)).hasSize(2).isSubsetOf(upgraded);
        for (String message : List.of(
                "Restarted .*/a-0, because its spec or configuration has changed",
                "Removed .*/a-4, because it is no longer desired")) {
            String uid = cluster.get(Quorum.class, "a").getMetadata().getUid();
            awaitUntil(() -> cluster.list(Event.class).stream()
                    .anyMatch(event -> uid.equals(event.getInvolvedObject().getUid())
                            && event.getMessage().matches(message)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "pods", "zones"})
    void badImageBreaksOneMemberAndIsRolledBack(String operator) {
        create(operator, 3);
        List<String> before = uids(Pod.class);

        awaitMessage(apply(operator, 3, BAD_IMAGE), "1 of 3 members are up to date");
        cluster.advance(Duration.ofHours(1));
        cluster.awaitIdle();
        assertThat(steps()).hasSize(1);

        cluster.awaitReady(apply(operator, 3, "db:1"));
        assertThat(uids(Pod.class)).filteredOn(before::contains).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "pods"})
    void replacesMemberTogetherWithItsVolume(String operator) {
        create(operator, 2);
        List<String> before = uids(PersistentVolumeClaim.class);

        request("davit.io/replace", "a-0");

        awaitUntil(() -> database.steps.contains("join a-0"));
        cluster.awaitReady(cluster.get(Quorum.class, "a"));
        assertThat(steps()).containsExactly("remove a-0", "join a-0");
        assertThat(uids(PersistentVolumeClaim.class))
                .hasSize(2)
                .doesNotContain(before.getFirst())
                .contains(before.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "pods"})
    void revertCancelsDeferredRemovalButNotOneThatHasBegun(String operator) {
        create(operator, 2);
        List<String> before = uids(PersistentVolumeClaim.class);
        database.healthy = () -> false;
        cluster.awaitReason(apply(operator, 1, "db:1"), "Degraded");
        Quorum reverted = apply(operator, 2, "db:1");
        awaitUntil(() -> database.steps.contains("join a-1"));
        cluster.awaitIdle();
        database.healthy = () -> true;
        cluster.advance(Duration.ofDays(1));
        cluster.awaitReady(reverted);
        assertThat(steps()).containsExactly("join a-1");
        assertThat(uids(PersistentVolumeClaim.class)).isEqualTo(before);

        database.losesRemovalResponses = true;
        cluster.awaitReason(apply(operator, 1, "db:1"), "Failed");
        reverted = apply(operator, 2, "db:1");
        cluster.awaitReason(reverted, "Failed");
        database.losesRemovalResponses = false;
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitReady(reverted);
        assertThat(steps()).containsExactly("remove a-1", "join a-1");
        assertThat(uids(PersistentVolumeClaim.class)).hasSize(2).doesNotContain(before.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "zones"})
    void administratorRestartsOneMemberAndBypassesItsGuardOnce(String operator) {
        Quorum quorum = create(operator, 2);
        List<String> before = uids(Pod.class);
        database.healthy = () -> false;

        request("davit.io/restart", "a-0");
        assertThat(cluster.awaitReason(quorum, "Degraded").getMessage()).doesNotContain("bypass");
        cluster.advance(Duration.ofMinutes(15));
        awaitMessage(
                quorum,
                "kubectl annotate --overwrite --field-manager=davit-admin -n %s %s a davit.io/bypass-guard=a-0; this can cause an outage"
                        .formatted(cluster.namespace(), quorum.getFullResourceName()));
        assertThat(uids(Pod.class)).isEqualTo(before);

        request("davit.io/bypass-guard", "a-0");
        awaitUntil(() -> !uids(Pod.class).contains(before.getFirst()));
        assertThat(cluster.get(Quorum.class, "a").getMetadata().getAnnotations())
                .doesNotContainKeys("davit.io/restart", "davit.io/bypass-guard");
        assertThat(uids(Pod.class)).contains(before.getLast());
    }

    @Test
    void waitsForTheBudgetBeforeItCallsTheGuard() {
        create("set", 2);
        HasMetadata budget = cluster.apply("""
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: a}
                spec: {minAvailable: 2, selector: {matchLabels: {set: a}}}
                """);

        Quorum quorum = apply("set", 1, "db:1");
        cluster.awaitReason(quorum, "DisruptionBudget");
        awaitUntil(() -> cluster.awaitReason(quorum, "DisruptionBudget")
                .getMessage()
                .contains("can never allow the eviction of a-1: it requires 2 healthy pods, and there are 2 in all"));
        assertThat(steps()).isEmpty();

        cluster.delete(budget);
        cluster.awaitReady(quorum);
    }

    @Test
    void reportsBudgetThatCannotCountItsPods() {
        create("pods", 2);
        PodDisruptionBudget budget = cluster.apply("""
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: all}
                spec: {maxUnavailable: 1, selector: {}}
                """);
        cluster.await(
                PodDisruptionBudget.class,
                "all",
                it -> !it.getStatus().getConditions().isEmpty());

        Quorum quorum = apply("pods", 2, "db:2");

        assertThat(cluster.awaitReason(quorum, "DisruptionBudget").getMessage())
                .contains("can never allow the eviction", "scale subresource", "set minAvailable to a number");
        cluster.delete(budget);
        cluster.awaitReady(quorum);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "pods"})
    void memberWithNewVolumeJoinsAgain(String operator) {
        Quorum quorum = create(operator, 2);
        cluster.delete(cluster.get(Pod.class, "a-0"));
        request("davit.io/paused", "true");
        cluster.awaitReason(quorum, "Paused");
        PersistentVolumeClaim lost = cluster.list(PersistentVolumeClaim.class).getLast();
        cluster.delete(lost);
        awaitUntil(() -> {
            cluster.find(Pod.class, "a-1").ifPresent(cluster::delete);
            return !uids(PersistentVolumeClaim.class)
                    .contains(lost.getMetadata().getUid());
        });

        request("davit.io/paused", "false");

        cluster.awaitReady(quorum);
        assertThat(steps()).containsExactly("join a-1");
        awaitWarning("VolumeReplaced", "a-1 has come back with a new PVC");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ignoresRequestThatWasRestoredWithTheResource(boolean withMemberState) {
        Quorum original = create("set", 2);
        List<String> volumes = uids(PersistentVolumeClaim.class);
        Quorum restored = Quorum.of("set", "a", 2, "db:1");
        restored.getMetadata().setAnnotations(new HashMap<>(Map.of("davit.io/replace", "a-0")));
        if (withMemberState) {
            restored.getMetadata()
                    .getAnnotations()
                    .put(
                            "set/member-state",
                            original.getMetadata().getAnnotations().get("set/member-state"));
        }
        cluster.delete(original);
        awaitUntil(() -> cluster.list(Pod.class).isEmpty());

        Quorum ready = cluster.awaitReady(cluster.apply(restored));

        assertThat(ready.getMetadata().getAnnotations()).containsEntry("davit.io/replace", "a-0");
        assertThat(steps()).containsExactlyInAnyOrder("join a-0", "join a-1");
        assertThat(uids(PersistentVolumeClaim.class)).hasSize(2).isEqualTo(volumes);
        awaitWarning("RequestIgnored", "davit.io/replace=a-0@2");
    }

    @Test
    void restartsWhenTheMaintenanceWindowOpens(@Autowired Clock clock) {
        create("set", 1);
        database.windowStart = clock.instant().plus(Duration.ofHours(3));
        Quorum quorum = apply("set", 1, "db:2");
        cluster.awaitReason(quorum, "MaintenanceWindow");
        cluster.awaitIdle();

        cluster.advance(Duration.ofHours(3));
        cluster.awaitReady(quorum);
    }

    @Test
    void tasksAndDisruptionsExcludeEachOther() {
        create("set", 1);
        request("example.com/defragment", "1");
        awaitUntil(() -> database.steps.contains("defragment"));
        Quorum quorum = apply("set", 1, BAD_IMAGE);
        awaitMessage(quorum, "a task or an external call is running");
        assertThat(steps()).containsExactly("defragment");

        database.defragmentation.release(2);
        awaitUntil(() -> images().contains(BAD_IMAGE));
        request("example.com/defragment", "2");
        awaitMessage(quorum, "waits for the disruption of a member to end");

        cluster.awaitReady(apply("set", 1, "db:1"));
        assertThat(steps()).containsExactly("restart a-0", "defragment");
    }

    @Test
    void stuckResourceHoldsItsSlotForTenMinutes() {
        create("set", 1);
        cluster.awaitReady(cluster.apply(Quorum.of("set", "b", 1, "db:1")));
        apply("set", 1, BAD_IMAGE);
        awaitUntil(() -> images().contains(BAD_IMAGE));

        Quorum other = cluster.apply(Quorum.of("set", "b", 1, "db:2"));
        awaitMessage(other, "other resources are being disrupted");

        cluster.advance(Duration.ofMinutes(10));
        cluster.awaitReady(other);
    }

    @Test
    void hungObservationPermitsRepairsButNoDisruption() {
        create("pods", 2);
        CompletableFuture<Boolean> response = new CompletableFuture<>();
        database.healthy = response::join;
        try {
            cluster.awaitReason(apply("pods", 2, "db:2"), "Timeout");
            cluster.delete(cluster.get(Pod.class, "a-0"));
            awaitUntil(() -> images().equals(List.of("db:2", "db:1")));
            assertThat(steps()).isEmpty();
        } finally {
            response.complete(true);
        }
    }

    @Test
    void replacesEvictedPodAndUpdatesLabelsInPlace() {
        create("pods", 1);
        Pod pod = cluster.get(Pod.class, "a-0");
        cluster.awaitReady(apply("pods", 2, "db:1"));
        assertThat(cluster.get(Pod.class, "a-0").getMetadata().getLabels())
                .containsKey("of-2")
                .doesNotContainKey("of-1");
        assertThat(uids(Pod.class)).contains(pod.getMetadata().getUid());

        client.resource(pod)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"phase\": \"Failed\", \"reason\": \"Evicted\"}}");

        cluster.await(
                Pod.class,
                "a-0",
                each -> !each.getMetadata().getUid().equals(pod.getMetadata().getUid()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pods", "draining"})
    void rejectedChangeDoesNotStopRepairs(String operator) {
        create(operator, 1);
        Quorum smaller = Quorum.of(operator, "a", 1, "db:1");
        smaller.setSpec(new Quorum.Spec(1, "db:1", "1Gi"));
        Quorum rejected = cluster.apply(smaller);
        cluster.awaitReason(rejected, "Invalid");
        Pod pod = cluster.get(Pod.class, "a-0");

        cluster.delete(pod);

        cluster.await(
                Pod.class,
                "a-0",
                each -> !each.getMetadata().getUid().equals(pod.getMetadata().getUid()));
    }

    @Test
    void observationPermitsOneChangeAndNeverBlocksCreation() {
        create("stepwise", 5);

        cluster.awaitReason(apply("stepwise", 1, "db:1"), "Degraded");

        cluster.awaitIdle();
        assertThat(cluster.get(StatefulSet.class, "a").getSpec().getReplicas()).isEqualTo(4);
    }

    @Test
    void waitingConsumerKeepsOnlyTheVolumesThatItUses() {
        create("draining", 2);
        PersistentVolumeClaim unused = cluster.get(PersistentVolumeClaim.class, "a-1-unused");
        database.healthy = () -> false;

        cluster.awaitReason(apply("draining", 1, "db:1"), "Draining");
        cluster.awaitDeleted(unused);
        PersistentVolumeClaim used = cluster.get(PersistentVolumeClaim.class, "a-1");
        assertThat(used.isMarkedForDeletion()).isFalse();

        database.healthy = () -> true;
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitDeleted(used);
    }

    @Test
    void unsettingReplicasKeepsTheCurrentNumber() {
        create("autoscaled", 3);
        cluster.awaitReady(apply("autoscaled", 0, "db:1"));
        assertThat(cluster.get(StatefulSet.class, "a").getSpec().getReplicas()).isEqualTo(3);

        client.resource(cluster.get(StatefulSet.class, "a"))
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 2}}");
        cluster.awaitReady(apply("autoscaled", 0, "db:2"));
        assertThat(cluster.get(StatefulSet.class, "a").getSpec().getReplicas()).isEqualTo(2);
    }

    private Quorum create(String operator, int replicas) {
        Quorum quorum = cluster.awaitReady(apply(operator, replicas, "db:1"));
        database.steps.clear();
        return quorum;
    }

    /** Returns the steps since the last call, without the repetitions that a conflict causes. */
    private List<String> steps() {
        List<String> steps = database.steps.stream().distinct().toList();
        database.steps.clear();
        return steps;
    }
}
