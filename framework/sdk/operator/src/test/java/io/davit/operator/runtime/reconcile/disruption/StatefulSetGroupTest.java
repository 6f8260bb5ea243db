package io.davit.operator.runtime.reconcile.disruption;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the StatefulSet controller, which is often behind. */
class StatefulSetGroupTest extends MemberTests {

    @Operator(name = "sites")
    static final class Sites {
        private final Guard guard;
        Consumer<StatefulSetSpec> customizer = spec -> {};

        Sites(Guard guard) {
            this.guard = guard;
        }

        @Desired
        StatefulSet members(Site site) {
            StatefulSet set = site.workload(StatefulSet.class, "");
            set.getSpec()
                    .setVolumeClaimTemplates(List.of(Template.of("{metadata: {name: data}, %s}".formatted(CLAIM_SPEC))
                            .as(PersistentVolumeClaim.class)));
            customizer.accept(set.getSpec());
            return set;
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod, Disruption disruption) {
            guard.call(pod, disruption);
        }
    }

    private final Sites sites = new Sites(guard);

    @Test
    void createsTheFirstMembersTogetherAndLeavesTheirRestartsToTheProcedure() {
        install(2);

        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
        assertThat(set().getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
        assertThat(set().getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(roster()).containsExactly("a-0 ACTIVE", "a-1 ACTIVE");
    }

    @Test
    void doesNotBecomeReadyThroughAStatusThatCountsAPodWhichIsDown() {
        install(2);
        namespace.setReady("a-0", false);
        namespace.patchStatus(StatefulSet.class, "a", "readyReplicas: 1");
        assertThat(problems()).isNotEmpty();

        observe("first");
        assertThat(problems()).singleElement().asString().endsWith("waits for the state of the members");

        namespace.setReady("a-0", true);
        assertThat(problems()).isEmpty();
    }

    @Test
    void restartsNoPodUntilTheControllerHasSeenTheTemplate() {
        install(2);
        namespace.edit("a", "image: 'app:2'");
        assertThat(operator.settle("a")).containsExactly("changed StatefulSet a");
        namespace.annotate("a", "davit.io/restart", "a-0");
        assertThat(operator.settle("a")).isEmpty();
        namespace.annotate("a", "davit.io/restart", null);

        observe("second");

        assertThat(operator.settle("a")).containsExactly("restarted Pod a-1");
        namespace.awaitEvent("Normal Restarted Restarted Pod a-1, because its spec or configuration has changed");
    }

    @Test
    void restartsTheNextPodWhenTheLastHasBeenReadyForTheMinimumTime() {
        sites.customizer = spec -> spec.setMinReadySeconds(30);
        install(2);
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        observe("second");
        operator.settle("a");
        namespace.purge(Pod.class, "a-1");
        createPod("a-1", "second", operator.now());
        operator.advance(Duration.ofSeconds(29));
        assertThat(operator.settle("a")).isEmpty();

        operator.advance(Duration.ofSeconds(1));

        assertThat(operator.settle("a")).containsExactly("restarted Pod a-0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orphaned", "failed", "terminating"})
    void leavesAPodToTheControllerWhileThatMustActOnIt(String state) {
        install(2);
        switch (state) {
            case "orphaned" -> namespace.patch(Pod.class, "a-0", "metadata: {ownerReferences: null}");
            case "failed" -> namespace.patchStatus(Pod.class, "a-0", "phase: Failed");
            default ->
                namespace.client().resource(namespace.get(Pod.class, "a-0")).delete();
        }
        namespace.annotate("a", "davit.io/restart", "a-1");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(problems()).anyMatch(problem -> problem.contains("a-0 is not ready"));
    }

    @Test
    void addsOneMemberAtATimeInTheOrderOfTheOrdinals() {
        install(1);
        namespace.edit("a", "replicas: 3");

        assertThat(operator.settle("a")).containsOnly("changed StatefulSet a");
        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
        assertThat(roster()).containsExactly("a-0 ACTIVE", "a-1 ACTIVE");

        createMember("a-1");
        operator.settle("a");
        assertThat(set().getSpec().getReplicas()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Retain", "Delete"})
    void removesTheLastMemberAndItsClaimAsThePolicySaysBeforeItGoesOn(String policy) {
        sites.customizer = spec -> spec.setPersistentVolumeClaimRetentionPolicy(
                new StatefulSetPersistentVolumeClaimRetentionPolicy("Retain", policy));
        install(3);
        namespace.edit("a", "replicas: 1");

        operator.settle("a");
        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
        assertThat(namespace.names(PersistentVolumeClaim.class)).hasSize(policy.equals("Delete") ? 2 : 3);
        namespace.awaitEvent("Normal Removed Removed Pod a-2, because it is no longer desired");

        namespace.purge(Pod.class, "a-2");
        observe("first");
        if (policy.equals("Delete")) {
            assertThat(operator.settle("a"))
                    .as("the claim is still terminating")
                    .isEmpty();
            assertThat(roster()).contains("a-2 REMOVED");
            namespace.purge(PersistentVolumeClaim.class, "data-a-2");
        }
        assertThat(guard.calls).containsExactly("remove a-2");

        operator.settle("a");
        assertThat(guard.calls).containsExactly("remove a-2", "remove a-1");
    }

    @Test
    void scalesUpAgainIfSomeoneHasScaledDownPastTheGuard() {
        install(2);
        namespace.patch(StatefulSet.class, "a", "spec: {replicas: 1}");
        namespace.purge(Pod.class, "a-1");

        operator.settle("a");

        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
        assertThat(guard.calls).isEmpty();
    }

    @Test
    void createsALostStatefulSetWithTheSizeInTheRoster() {
        install(2);
        namespace.delete(StatefulSet.class, "a");
        namespace.edit("a", "replicas: 5");

        assertThat(operator.step("a")).containsExactly("created StatefulSet a");
        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
    }

    @Test
    void replacementDeletesAPodThatHasComeBackWithTheOldClaim() {
        install(2);
        namespace.annotate("a", "davit.io/replace", "a-0");
        assertThat(operator.settle("a")).containsExactly("replaced Pod a-0", "deleted PersistentVolumeClaim data-a-0");
        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
        namespace.purge(Pod.class, "a-0");
        createPod("a-0", "first", Instant.EPOCH);

        assertThat(operator.settle("a")).containsExactly("deleted Pod a-0");

        namespace.purge(Pod.class, "a-0");
        namespace.purge(PersistentVolumeClaim.class, "data-a-0");
        createMember("a-0");
        assertThat(operator.settle("a")).isEmpty();
        assertThat(problems()).isEmpty();
    }

    @Test
    void asksToRepeatAReplacementWhoseRecordWasLostAfterItsClaimWasDeleted() {
        install(2);
        namespace.annotate("a", "davit.io/replace", "a-0");
        assertThat(operator.step("a")).containsExactly("replaced Pod a-0");
        namespace.purge(Pod.class, "a-0");
        createPod("a-0", "first", Instant.EPOCH);
        namespace.create(
                PodDisruptionBudget.class, "a", "spec: {maxUnavailable: 0, selector: {matchLabels: {app: a}}}");
        operator.reconcile("a");
        assertThat(namespace.get(PersistentVolumeClaim.class, "data-a-0").isMarkedForDeletion())
                .isTrue();
        namespace.annotate("a", "sites/member-state", null);

        assertThat(operator.settle("a")).isEmpty();
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("VolumeTerminating")
                .contains("a-0 loses its data at its next restart")
                .contains("davit.io/replace=a-0");

        namespace.delete(PodDisruptionBudget.class, "a");
        namespace.annotate("a", "davit.io/replace", "a-0");
        assertThat(operator.settle("a")).containsExactly("replaced Pod a-0");
        assertThat(problems()).noneMatch(problem -> problem.toString().startsWith("VolumeTerminating"));
    }

    @Test
    void noticesAPodThatHasComeBackWithANewClaim() {
        install(2);
        namespace.purge(Pod.class, "a-0");
        namespace.purge(PersistentVolumeClaim.class, "data-a-0");
        createMember("a-0");

        operator.settle("a");

        namespace.awaitEvent(
                "Warning VolumeReplaced a-0 has come back with a new PVC, and is treated as a new member; if it does not recover");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # spec                                  | problem
        replicas: null                          | it must set replicas
        replicas: -1                            | it must set replicas
        replicas: 501                           | to at most 500
        updateStrategy: {type: RollingUpdate}   | omit updateStrategy
        ordinals: {start: 1}                    | must start at 0
        """)
    void rejectsAStatefulSetWhoseMembersItCouldNotGuard(String fields, String problem) {
        StatefulSetSpec invalid =
                object(StatefulSet.class, "a", "spec: {" + fields + "}").getSpec();
        sites.customizer = spec -> {
            spec.setReplicas(fields.startsWith("replicas") ? invalid.getReplicas() : spec.getReplicas());
            spec.setUpdateStrategy(invalid.getUpdateStrategy());
            spec.setOrdinals(invalid.getOrdinals());
        };
        operator.start(sites);
        namespace.createSite("a", 1);

        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("InvalidResult")
                .contains(problem);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Roster.MAX_MEMBERS})
    void acceptsTheLimitsAndTheDefaults(int replicas) {
        sites.customizer = spec -> {
            spec.setUpdateStrategy(new StatefulSetUpdateStrategy(null, "OnDelete"));
            spec.setOrdinals(new StatefulSetOrdinals(0));
        };
        operator.start(sites);
        namespace.createSite("a", replicas);

        assertThat(operator.step("a")).containsExactly("created StatefulSet a");
    }

    @ParameterizedTest
    @CsvSource({"1, PENDING", "2, SETTLED", "3, SETTLED"})
    void releaseThatScalesDownWaitsForItsTurn(int replicas, String phase) {
        operator.start(sites, new Pacing(1, true, Duration.ofMinutes(1), Duration.ofMinutes(10), "1"));
        createMembers(2);
        sites.customizer = spec -> spec.setReplicas(replicas);
        operator.start(sites, new Pacing(1, true, Duration.ofMinutes(1), Duration.ofMinutes(10), "2"));

        operator.settle("a");

        assertThat(namespace.get(Site.class, "a").getMetadata().getAnnotations().get("sites/rollout-state"))
                .contains(phase);
        assertThat(set().getSpec().getReplicas()).isEqualTo(Math.max(2, replicas));
    }

    private void install(int replicas) {
        operator.start(sites);
        createMembers(replicas);
    }

    private void createMembers(int replicas) {
        namespace.createSite("a", replicas);
        operator.settle("a");
        IntStream.range(0, replicas).forEach(ordinal -> createMember("a-" + ordinal));
        operator.settle("a");
        assertThat(problems()).isEmpty();
    }

    private void createMember(String name) {
        namespace.create(PersistentVolumeClaim.class, "data-" + name, CLAIM_SPEC);
        createPod(name, "first", Instant.EPOCH);
        observe("first");
    }

    private void createPod(String name, String revision, Instant readySince) {
        namespace.create(Pod.class, name, """
                metadata: {
                  labels: {app: a, controller-revision-hash: %s, statefulset.kubernetes.io/pod-name: %s},
                  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: a, uid: '%s', controller: true}]},
                spec: {nodeName: node, containers: [{name: main, image: app}]}
                """.formatted(
                        revision, name, set().getMetadata().getUid()));
        namespace.patchStatus(
                Pod.class,
                name,
                "phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: '%s'}]"
                        .formatted(readySince));
    }

    private void observe(String revision) {
        namespace.patchStatus(
                StatefulSet.class,
                "a",
                "observedGeneration: %d, updateRevision: %s, replicas: %3$d, readyReplicas: %3$d"
                        .formatted(
                                set().getMetadata().getGeneration(),
                                revision,
                                namespace.names(Pod.class).size()));
    }

    private StatefulSet set() {
        return namespace.get(StatefulSet.class, "a");
    }
}
