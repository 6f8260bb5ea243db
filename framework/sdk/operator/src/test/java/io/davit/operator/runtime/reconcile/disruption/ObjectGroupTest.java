package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Join;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that a method returns itself. */
class ObjectGroupTest extends MemberTests {

    @Operator(name = "sites")
    static final class OfPods {
        private final Guard guard;
        boolean fails;
        boolean claimsFail;
        int spareClaims;

        OfPods(Guard guard) {
            this.guard = guard;
        }

        @Desired
        List<PersistentVolumeClaim> claims(Site site) {
            if (claimsFail) {
                throw new IllegalStateException("the method fails");
            }
            return Stream.concat(Stream.of("shared"), names(site.getSpec().replicas() + spareClaims))
                    .map(name -> Template.of("{metadata: {name: %s}, %s}".formatted(name, CLAIM_SPEC))
                            .as(PersistentVolumeClaim.class))
                    .toList();
        }

        @Desired
        List<Pod> members(Site site, List<PersistentVolumeClaim> claims) {
            if (fails) {
                throw new Waiting("Broken", "the method fails");
            }
            String volumes =
                    "volumes: [{name: own, persistentVolumeClaim: {claimName: %s}}, {name: shared, persistentVolumeClaim: {claimName: shared}}]";
            return names(site.getSpec().replicas())
                    .map(name -> Template.of("{metadata: {name: %s, labels: {%s: 'true'}}, spec: %s}"
                                    .formatted(name, site.getSpec().note(), site.podSpec(volumes.formatted(name))))
                            .as(Pod.class))
                    .toList();
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod, Disruption disruption) {
            guard.call(pod, disruption);
        }
    }

    @Operator(name = "sites")
    record OfDeployments(Guard system) {
        @Desired
        List<Deployment> members(Site site) {
            return names(2).map(name -> site.workload(Deployment.class, "")
                            .edit()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .toList();
        }

        @BeforeDisruption("members")
        void guard(Site site, Deployment member, Disruption disruption) {
            system.call(member, disruption);
        }
    }

    /** It looks at the roster right after its members have been created. */
    @Operator(name = "sites")
    static final class Recording {
        private final Supplier<String> roster;
        String rosterAtCreation = "";

        Recording(Supplier<String> roster) {
            this.roster = roster;
        }

        @Desired
        List<Pod> members(Site site) {
            return plainPods(site);
        }

        @Desired
        ConfigMap peers(Site site, List<Pod> members) {
            rosterAtCreation = roster.get();
            return new ConfigMap();
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}
    }

    @Operator(name = "sites")
    static final class Joining {
        @Desired
        List<Pod> members(Site site) {
            return plainPods(site);
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}

        @Join("members")
        void join(Site site, Pod pod) {}
    }

    private final OfPods pods = new OfPods(guard);

    @Test
    void changesLabelsInPlaceAndRemovesOnlyItsOwn() {
        installPods(1);
        namespace.patch(Pod.class, "a-0", "metadata: {labels: {role: primary}}");
        namespace.edit("a", "note: second");

        assertThat(operator.settle("a")).containsExactly("changed Pod a-0");
        assertThat(namespace.get(Pod.class, "a-0").getMetadata().getLabels())
                .containsKeys("second", "role")
                .doesNotContainKey("first");
    }

    @Test
    void podThatGetsNewLabelsAndANewSpecStaysOutdated() {
        installPods(2);
        namespace.edit("a", "note: second, image: 'app:2'");

        assertThat(operator.settle("a"))
                .containsExactly("changed Pod a-0", "changed Pod a-1", "restarted Pod a-0", "created Pod a-0");
        assertThat(problems()).anyMatch(problem -> problem.contains("1 of 2 members are up to date"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void removalDeletesOnlyAClaimThatIsNeitherSharedNorDesired(int spareClaims) {
        installPods(2);
        pods.spareClaims = spareClaims;
        namespace.edit("a", "replicas: 1");

        operator.settle("a");

        assertThat(guard.calls).containsExactly("remove a-1");
        assertThat(namespace.names(PersistentVolumeClaim.class))
                .contains("a-0", "shared")
                .hasSize(2 + spareClaims);
        assertThat(roster().contains("a-1 REMOVED"))
                .as("whether the claim is still terminating")
                .isEqualTo(spareClaims == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacementDeletesTheMembersOwnClaim(boolean missing) {
        installPods(2);
        namespace.annotate("a", "davit.io/replace", "a-0");
        if (missing) {
            namespace.delete(Pod.class, "a-0");
            namespace.delete(ServiceAccount.class, "default");
        }

        operator.settle("a");

        assertThat(guard.calls).containsExactly("remove a-0");
        assertThat(namespace.names(PersistentVolumeClaim.class)).containsExactly("a-1", "shared");
        assertThat(namespace.names(Pod.class)).containsExactly("a-1");
        namespace.awaitEvent("Normal Replaced Replaced Pod a-0, because an administrator requested it");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForATerminatingMemberAfterTheRosterIsLost(boolean orphaned) {
        installPods(3);
        namespace.patch(Pod.class, "a-2", "metadata: {finalizers: [example.com/drain]}");
        namespace.edit("a", "replicas: 1");
        operator.settle("a");
        namespace.annotate("a", "sites/member-state", null);
        if (orphaned) {
            namespace.patch(Pod.class, "a-2", "metadata: {ownerReferences: null}");
        }

        operator.settle("a");
        assertThat(guard.calls).containsExactly("remove a-2");

        namespace.patch(Pod.class, "a-2", "metadata: {finalizers: null}");
        operator.settle("a");
        assertThat(guard.calls).containsExactly("remove a-2", "remove a-1");
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 3"})
    void addsOneMemberAtATimeAfterTheRosterIsLostUnlessTheOthersMayNeedAQuorum(boolean ready, int created) {
        installPods(1);
        namespace.setReady("a-0", ready);
        namespace.annotate("a", "sites/member-state", null);
        namespace.edit("a", "replicas: 3");

        operator.settle("a");

        assertThat(namespace.names(Pod.class)).hasSize(created);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 3"})
    void repairCreatesOneMemberAfterTheRosterIsLostUnlessTheOthersMayNeedAQuorum(boolean ready, int created) {
        installPods(1);
        namespace.setReady("a-0", ready);
        namespace.annotate("a", "sites/member-state", null);
        namespace.edit("a", "replicas: 3");
        pods.claimsFail = true;

        operator.step("a");

        assertThat(namespace.names(Pod.class)).hasSize(created);
    }

    @Test
    void removesNoMemberWhileOneIsMissingAfterTheRosterIsLost() {
        operator.start(new Joining());
        namespace.createSite("a", 3);
        operator.settle("a");
        namespace.names(Pod.class).forEach(pod -> namespace.setReady(pod, true));
        operator.settle("a");
        namespace.annotate("a", "sites/member-state", null);
        namespace.purge(Pod.class, "a-1");
        namespace.edit("a", "replicas: 2");

        operator.settle("a");

        assertThat(namespace.names(Pod.class)).containsExactly("a-0", "a-1", "a-2");
    }

    @Test
    void recordsTheFirstMembersBeforeItCreatesThem() {
        Recording recording = new Recording(() -> roster().toString());
        operator.start(recording);
        namespace.createSite("a", 2);

        operator.step("a");

        assertThat(recording.rosterAtCreation).contains("a-0", "a-1");
    }

    @Test
    void provenRevisionIsKeptByAStartingPodAndRestoredToALostOne() {
        installPods(2);
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        namespace.setReady("a-0", true);
        operator.settle("a");
        assertThat(guard.calls).containsExactly("restart a-0", "restart a-1");

        namespace.purge(Pod.class, "a-0");
        namespace.edit("a", "image: 'app:3'");
        operator.settle("a");

        assertThat(guard.calls).containsExactly("restart a-0", "restart a-1");
        assertThat(problems()).anyMatch(problem -> problem.contains("a-0 is not ready with the new revision"));

        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");

        assertThat(guard.calls).containsExactly("restart a-0", "restart a-1", "restart a-0");
    }

    @Test
    void restartsNoPodThatItsMethodCouldNotCreateAgain() {
        installPods(2);
        namespace.setReady("a-0", false);
        namespace.annotate("a", "davit.io/restart", "a-0");
        pods.fails = true;

        assertThat(operator.settle("a")).isEmpty();
        assertThat(guard.calls).isEmpty();
    }

    @Test
    void restartsNoPodWhoseSuccessorTheApiServerWouldReject() {
        installPods(2);
        namespace.edit("a", "image: ''");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(guard.calls).isEmpty();
        assertThat(problems()).anyMatch(problem -> problem.startsWith("Invalid"));
    }

    @Test
    void createsAFailedPodAgainWithoutItsGuard() {
        installPods(2);
        namespace.patchStatus(Pod.class, "a-1", "phase: Failed");

        assertThat(operator.settle("a")).containsExactly("deleted Pod a-1", "created Pod a-1");
        assertThat(guard.calls).isEmpty();
        namespace.awaitEvent("Normal Deleted Deleted Pod a-1, because the kubelet has evicted or stopped it");
    }

    @Test
    void noticesAPodThatHasANewClaim() {
        installPods(2);
        namespace.purge(PersistentVolumeClaim.class, "a-0");

        operator.settle("a");

        namespace.awaitEvent("Warning VolumeReplaced a-0");
    }

    @ParameterizedTest
    @CsvSource({"another member fails, false", "the resource changes, false", "another member is labeled, true"})
    void confirmsThePermissionAfterTheGuardHasReturned(String event, boolean restarts) {
        installPods(2);
        namespace.annotate("a", "davit.io/restart", "a-0");
        guard.action = switch (event) {
            case "another member fails" -> () -> namespace.setReady("a-1", false);
            case "the resource changes" -> () -> namespace.annotate("a", "davit.io/restart", null);
            default -> () -> namespace.patch(Pod.class, "a-1", "metadata: {labels: {role: primary}}");
        };

        operator.reconcileOrRetry("a");

        assertThat(guard.calls).containsExactly("restart a-0");
        assertThat(namespace.names(Pod.class).contains("a-0")).isEqualTo(!restarts);
    }

    @Test
    void actsOnNoSnapshotThatTheApiServerDoesNotConfirm() {
        installPods(2);
        namespace.annotate("a", "davit.io/restart", "a-0");
        operator.disconnect();
        namespace.setReady("a-1", false);

        assertThat(operator.step("a")).isEmpty();
        assertThat(guard.calls).isEmpty();
    }

    @Test
    void namesABypassInTheEvent() {
        installPods(2);
        namespace.annotate("a", "davit.io/restart", " a-0 ");
        namespace.annotate("a", "davit.io/bypass-guard", "a-0");

        assertThat(operator.settle("a")).containsExactly("restarted Pod a-0", "created Pod a-0");
        assertThat(guard.calls).isEmpty();
        namespace.awaitEvent(
                "Normal Restarted Restarted Pod a-0, because an administrator requested it; its guard was bypassed");
    }

    @Test
    void namesTheCommandThatRebuildsAMalformedRoster() {
        installPods(1);
        namespace.annotate("a", "sites/member-state", "{");

        assertThat(problems())
                .allMatch(
                        problem -> problem.startsWith("MemberStateCorrupt") && problem.endsWith("sites/member-state-"))
                .isNotEmpty();
    }

    @Test
    void resourceHoldsTheOnlySlotUntilItsMemberIsBack() {
        installDeployments();
        namespace.annotate("a", "davit.io/restart", "a-0");
        operator.settle("a");
        operator.awaitCaches();
        DisruptionSlots slots = operator.slots();
        assertThat(slots.tryReserve(namespace.key("b"), operator.now().plusSeconds(599)))
                .isFalse();
        assertThat(slots.tryReserve(namespace.key("b"), operator.now().plusSeconds(600)))
                .isTrue();
        slots.endReservation(namespace.key("b"));

        namespace.setAvailable("a-0", true);
        operator.settle("a");

        assertThat(slots.tryReserve(namespace.key("b"), operator.now())).isTrue();
        assertThat(slots.tryReserve(namespace.key("b"), operator.now())).isTrue();
        assertThat(slots.tryReserve(namespace.key("c"), operator.now())).isFalse();
    }

    @Test
    void restartsAWorkloadOnceOnRequest() {
        installDeployments();
        namespace.annotate("a", "davit.io/restart", "a-1");

        assertThat(operator.settle("a")).containsExactly("restarted Deployment a-1");
        namespace.setAvailable("a-1", true);

        assertThat(operator.settle("a")).isEmpty();
        assertThat(templateOf("a-1").getMetadata().getAnnotations())
                .containsEntry(
                        "kubectl.kubernetes.io/restartedAt", operator.now().toString());
    }

    @Test
    void updatesOneWorkloadAtATime() {
        installDeployments();
        namespace.edit("a", "image: 'app:2'");

        assertThat(operator.settle("a")).containsExactly("restarted Deployment a-0");
        assertThat(templateOf("a-0").getMetadata().getAnnotations()).isEmpty();
        assertThat(templateOf("a-0").getSpec().getContainers().getFirst().getImage())
                .isEqualTo("app:2");
        assertThat(templateOf("a-1").getSpec().getContainers().getFirst().getImage())
                .isEqualTo("app:1");
    }

    @Test
    void scalesAWorkloadUpAtOnceAndDownWithItsGuard() {
        installDeployments();
        namespace.edit("a", "replicas: 2");
        assertThat(operator.settle("a")).containsExactly("changed Deployment a-0", "changed Deployment a-1");
        names(2).forEach(name -> namespace.setAvailable(name, true));

        namespace.edit("a", "replicas: 1");

        assertThat(operator.settle("a")).containsExactly("restarted Deployment a-0");
    }

    @Test
    void callsNoGuardForAnUpdateThatTheApiServerWouldReject() {
        installDeployments();
        namespace.edit("a", "image: ''");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(guard.calls).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"davit.io/restart, other, is not a member;", "davit.io/replace, a-0, is not a member pod;"})
    void reportsARequestThatNamesNoSuitableMember(String annotation, String name, String message) {
        installDeployments();
        namespace.annotate("a", annotation, name);

        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("UnknownMember")
                .contains(message)
                .endsWith(annotation + "-");
    }

    private static List<Pod> plainPods(Site site) {
        return names(site.getSpec().replicas())
                .map(name -> Template.of("{metadata: {name: %s}, spec: %s}".formatted(name, site.podSpec("")))
                        .as(Pod.class))
                .toList();
    }

    private void installPods(int replicas) {
        operator.start(pods);
        namespace.createSite("a", replicas);
        operator.settle("a");
        namespace.names(Pod.class).forEach(pod -> namespace.setReady(pod, true));
        namespace
                .names(PersistentVolumeClaim.class)
                .forEach(claim -> namespace.patchStatus(PersistentVolumeClaim.class, claim, "phase: Bound"));
        operator.settle("a");
        assertThat(problems()).isEmpty();
    }

    private void installDeployments() {
        operator.start(new OfDeployments(guard));
        namespace.createSite("a", 1);
        operator.settle("a");
        names(2).forEach(name -> namespace.setAvailable(name, true));
        operator.settle("a");
        assertThat(problems()).isEmpty();
    }

    private PodTemplateSpec templateOf(String deployment) {
        return namespace.get(Deployment.class, deployment).getSpec().getTemplate();
    }

    private static Stream<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "a-" + i);
    }
}
