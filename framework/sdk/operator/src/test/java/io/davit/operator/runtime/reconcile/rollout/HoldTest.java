package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "Work on a resource while it waits" in {@code paced-rollouts.md}. */
class HoldTest extends PacedTests {

    @Operator(name = "sites")
    static final class Plain {
        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "");
        }
    }

    /** Each release names its ConfigMap differently. */
    @Operator(name = "sites")
    static final class Renaming {
        String version = "first";
        boolean observable = true;

        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "schedulerName: " + version);
        }

        @Observed
        String state(Site site) {
            if (!observable) {
                throw new Waiting("Unreachable", "the server does not respond");
            }
            return "up";
        }

        @Desired
        ConfigMap settings(Site site, Optional<String> state) {
            return Template.of("metadata: {name: %s}".formatted(version)).as(ConfigMap.class);
        }
    }

    /** The API server rejects its worker. */
    @Operator(name = "sites")
    record Incomplete(String scheduler) {
        @Desired("server")
        Deployment server(Site site) {
            return site.workload(Deployment.class, "schedulerName: " + scheduler);
        }

        @Desired("worker")
        Deployment worker(Site site) {
            return site.workload(Deployment.class, "restartPolicy: Never");
        }
    }

    /** The release after {@link Plain}, whose server needs a new claim. */
    @Operator(name = "sites")
    static final class Grown {
        @Desired
        PersistentVolumeClaim claims(Site site) {
            return claim();
        }

        @Desired
        Deployment server(Site site, PersistentVolumeClaim claims) {
            return site.workload(Deployment.class, "schedulerName: second");
        }

        @Reported
        Site.Status status(Site site, Deployment server) {
            return new Site.Status(server.getSpec().getTemplate().getSpec().getSchedulerName(), null);
        }
    }

    /** The note in the spec concerns only its members. */
    @Operator(name = "sites")
    static final class TwoTiers {
        String serverScheduler = "first";
        String memberScheduler = "first";

        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "schedulerName: " + serverScheduler);
        }

        @Desired
        List<Pod> members(Site site) {
            String spec = site.podSpec("schedulerName: %s, subdomain: %s"
                    .formatted(memberScheduler, site.getSpec().note()));
            return Stream.of("a-0", "a-1")
                    .map(name -> Template.of("{metadata: {name: %s}, spec: %s}".formatted(name, spec))
                            .as(Pod.class))
                    .toList();
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}
    }

    @Test
    void isNotReadyWhileAnObjectThatItsSpecNeedsHasNeverBeenCreated() {
        release(new Incomplete("first"), "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        namespace.setAvailable("a-server", true);
        operator.settle("a");

        release(new Incomplete("second"), "2");
        operator.settle("a");

        assertThat(namespace.condition("a", "Ready")).startsWith("False UpdatePending");
    }

    @Test
    void keepsARenamedObjectIfItsMethodHasFirstReturnedAGuess() {
        Renaming renaming = new Renaming();
        release(renaming, "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        becomeReady("a");
        renaming.version = "second";
        renaming.observable = false;
        release(renaming, "2");
        operator.settle("a");

        renaming.observable = true;
        operator.settle("a");

        assertThat(namespace.names(ConfigMap.class)).contains("first", "second");
        assertThat(heldObjects()).contains("ConfigMap/first");
    }

    @Test
    void createsOnlyInertObjectsEarly() {
        sites.workers = List.of("old");
        sites.mountedPages = List.of("used");
        install("a");
        sites.pages = List.of("index", "unused", "used");
        sites.workers = List.of("old", "new");
        sites.scheduler = "second";
        release("2");

        assertThat(operator.settle("a")).containsExactly("created ConfigMap a-unused");
        assertThat(heldObjects()).contains("ConfigMap/a-used", "Deployment.apps/new");
    }

    @Test
    void keepsWhatTheReleaseRemoves() {
        install("a");
        sites.pages = List.of();
        awaitSecondRelease();

        assertThat(namespace.names(ConfigMap.class)).contains("a-index");
        assertThat(heldObjects()).contains("ConfigMap/a-index");
    }

    @Test
    void prunesWhatALaterChangeRemovesUnlessAPodUsesIt() {
        sites.pages = List.of("index", "used");
        sites.mountedPages = List.of("used");
        sites.workers = List.of("worker");
        install("a");
        awaitSecondRelease();

        sites.pages = List.of();
        sites.workers = List.of();

        assertThat(operator.settle("a")).containsExactly("deleted ConfigMap a-index");
    }

    @Test
    void holdsANewWorkloadBesideHeldOnesEvenAfterTheRelease() {
        sites.workers = List.of("old");
        install("a");
        awaitSecondRelease();

        sites.workers = List.of("old", "new");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().need()).isEqualTo(Need.CHANGE);
    }

    @Test
    void createsANewWorkloadOfAMethodThatHasNoHeldOne() {
        install("a");
        awaitSecondRelease();

        sites.workers = List.of("new");

        assertThat(operator.settle("a")).containsExactly("created Deployment new");
    }

    @Test
    void appliesAnEditOfOtherObjectsOnceItIsKnownToTouchNoHeldOne() {
        install("a");
        awaitSecondRelease();
        namespace.edit("a", "note: second");

        Report first = operator.reconcile("a");
        assertThat(first.actions()).isEmpty();
        assertThat(first.requeue().delay()).isZero();
        assertThat(namespace.condition("a", "Ready")).isEqualTo("False Progressing the edit is being applied");

        assertThat(operator.step("a")).containsExactly("changed ConfigMap a-index");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
        assertThat(state().applied().inputs().generation()).isEqualTo(2);
        assertThat(state().applied().inputs().release()).isEqualTo("1");
    }

    @Test
    void holdsAnEditOfAHeldObjectAsAWholeUntilItIsReverted() {
        install("a");
        awaitSecondRelease();
        namespace.edit("a", "note: second, image: 'app:2', replicas: 2");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(Edit.NEW);
        assertThat(heldObjects()).contains("ConfigMap/a-index");
        assertThat(server().getSpec().getReplicas()).isOne();
        assertThat(namespace.condition("a", "Ready")).startsWith("False UpdatePending the edit waits");

        namespace.edit("a", "note: first, image: 'app:1', replicas: 1");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(Edit.NONE);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(strings = {"note: second", "replicas: 2"})
    void revertIsAnEditIfAPartOfTheRevertedSpecHasBeenApplied(String harmless) {
        install("a");
        awaitSecondRelease();
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        namespace.edit("a", harmless);
        operator.settle("a");
        namespace.setAvailable("a", true);

        namespace.edit("a", "image: 'app:1', note: first, replicas: 1");
        operator.settle("a");

        assertThat(held().edit()).isEqualTo(Edit.NEW);
        assertThat(namespace.condition("a", "Ready")).startsWith("False");
    }

    @ParameterizedTest
    @CsvSource({"second, second", "third, first"})
    void furtherReleaseOfTheSameNameIsHeldAsAWholeIfItChangesAHeldObject(String scheduler, String settings) {
        install("a");
        sites.scheduler = "second";
        release("1");
        operator.settle("a");

        sites.scheduler = scheduler;
        sites.settings = "second";
        release("1");
        operator.settle("a");

        assertThat(namespace.get(ConfigMap.class, "a-settings").getData()).containsEntry("settings", settings);
    }

    @Test
    void heldEditDoesNotLetAnotherReleaseOfTheSameNameRestartOtherPods() {
        sites.workers = List.of("worker");
        sites.mountedPages = List.of("used");
        install("a");
        sites.pages = sites.mountedPages = List.of("index", "used");
        release("2");
        operator.settle("a");
        namespace.edit("a", "note: second");
        operator.settle("a");
        assertThat(held().edit()).isEqualTo(Edit.NEW);
        assertThat(heldObjects()).doesNotContain("Deployment.apps/worker");

        sites.scheduler = "second";
        release("2");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(heldObjects()).contains("Deployment.apps/worker");
    }

    @ParameterizedTest
    @CsvSource({"false, IN_PROGRESS, False", "true, NONE, True"})
    void editThatHasGoneAheadWaitsWithTheNextReleaseUnlessItHasFinished(boolean finished, Edit edit, String ready) {
        TwoTiers tiers = new TwoTiers();
        release(tiers, "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        namespace.names(Pod.class).forEach(pod -> namespace.setReady(pod, true));
        becomeReady("a");
        tiers.serverScheduler = "second";
        release(tiers, "2");
        operator.settle("a");
        namespace.edit("a", "note: second");
        assertThat(operator.settle("a")).containsExactly("restarted Pod a-0", "created Pod a-0");
        namespace.setReady("a-0", true);
        if (finished) {
            operator.settle("a");
            namespace.setReady("a-1", true);
            becomeReady("a");
        }

        tiers.memberScheduler = "second";
        release(tiers, "3");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(edit);
        assertThat(namespace.condition("a", "Ready")).startsWith(ready);
    }

    @Test
    void objectThatOnlyARevertedEditHadChangedIsNoLongerHeld() {
        install("a");
        awaitSecondRelease();
        namespace.edit("a", "note: second, image: 'app:2'");
        operator.settle("a");
        namespace.edit("a", "note: first, image: 'app:1'");
        operator.settle("a");

        namespace.edit("a", "note: third");

        assertThat(operator.settle("a")).containsExactly("changed ConfigMap a-index");
    }

    @Test
    void scalesWithTheOldTemplateAfterItHasRecordedTheSize() {
        install("a");
        awaitSecondRelease();
        namespace.edit("a", "replicas: 3");

        assertThat(operator.reconcile("a").requeue().delay()).isZero();
        assertThat(state().applied().replicas().values()).containsExactly(3);
        assertThat(server().getSpec().getReplicas()).isOne();

        operator.settle("a");
        assertThat(server().getSpec().getReplicas()).isEqualTo(3);
        assertThat(server().getSpec().getTemplate().getSpec().getSchedulerName())
                .isEqualTo("first");
        assertThat(held().edit()).isEqualTo(Edit.NONE);
    }

    @Test
    void staysUnreadyUntilTheSizeOfAMethodThatReturnsLateIsApplied() {
        install("a");
        awaitSecondRelease();
        sites.serverFails = true;
        namespace.edit("a", "replicas: 3");
        operator.settle("a");
        sites.serverFails = false;

        operator.reconcile("a");
        assertThat(server().getSpec().getReplicas()).isOne();
        assertThat(namespace.condition("a", "Ready")).startsWith("False");

        operator.settle("a");
        assertThat(server().getSpec().getReplicas()).isEqualTo(3);
        becomeReady("a");
    }

    @Test
    void holdsAChangeOfSizeThatArrivesWithTheRelease() {
        install("a");
        namespace.edit("a", "replicas: 3");
        awaitSecondRelease();

        assertThat(server().getSpec().getReplicas()).isOne();
        assertThat(held().edit()).isEqualTo(Edit.NEW);
    }

    @Test
    void holdsANewLabelWithoutBecomingUnready() {
        install("a");
        awaitSecondRelease();
        namespace.patch(Site.class, "a", "metadata: {labels: {team: blue}}");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().need()).isEqualTo(Need.CHANGE);
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void followsAFailoverWithTheSelectorOnly() {
        install("a");
        namespace.patch(Deployment.class, "a", "spec: {template: {metadata: {labels: {pool: first}}}}");
        namespace.setAvailable("a", true);
        awaitSecondRelease();
        sites.primary = "1";

        operator.reconcile("a");

        assertThat(namespace.get(Service.class, "a").getSpec().getSelector())
                .isEqualTo(Map.of("member", "1", "pool", "first"));
        assertThat(held().need()).isEqualTo(Need.NONE);
    }

    @Test
    void selectorKeepsThePodsOfAWorkloadThatIsMissing() {
        install("a");
        namespace.patch(Deployment.class, "a", "spec: {template: {metadata: {labels: {pool: first}}}}");
        namespace.setAvailable("a", true);
        awaitSecondRelease();
        namespace.delete(Deployment.class, "a");

        operator.reconcile("a");

        assertThat(namespace.get(Service.class, "a").getSpec().getSelector()).containsEntry("pool", "first");
        assertThat(held().need()).isEqualTo(Need.REPAIR_OR_FAILOVER);
    }

    @Test
    void selectorFollowsAFailoverBesideAMissingObjectThatHasNoPods() {
        install("a");
        awaitSecondRelease();
        namespace.delete(ConfigMap.class, "a-settings");
        sites.primary = "1";

        operator.reconcile("a");

        assertThat(namespace.get(Service.class, "a").getSpec().getSelector()).containsEntry("member", "1");
    }

    @Test
    void repairsAnObjectThatTheReleaseLeavesAloneButNeedsATurnForAHeldOne() {
        install("a");
        awaitSecondRelease();
        namespace.delete(ConfigMap.class, "a-index");
        assertThat(operator.settle("a")).containsExactly("created ConfigMap a-index");

        namespace.delete(ConfigMap.class, "a-settings");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().need()).isEqualTo(Need.REPAIR_OR_FAILOVER);
        assertThat(namespace.condition("a", "Ready")).contains("a repair or a failover is impossible");
    }

    @Test
    void methodThatNeedsANewObjectKeepsItsOwnForLaterMethods() {
        installGrown();

        assertThat(operator.settle("a")).isEmpty();
        assertThat(namespace.get(Site.class, "a").getStatus().note()).isEqualTo("default-scheduler");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
        assertThat(held().need()).isEqualTo(Need.NONE);
    }

    @Test
    void editWaitsIfAMethodCannotRunWithoutANewObject() {
        installGrown();
        operator.settle("a");
        namespace.edit("a", "image: 'app:2'");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(Edit.NEW);
    }

    @Test
    void repairNeedsATurnIfItsMethodCannotRunWithoutANewObject() {
        installGrown();
        operator.settle("a");
        namespace.delete(Deployment.class, "a");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().need()).isEqualTo(Need.REPAIR_OR_FAILOVER);
    }

    @ParameterizedTest
    @CsvSource({
        "davit.io/restart, a-1, POSSIBLE_FAILOVER",
        "davit.io/replace, a-1, POSSIBLE_FAILOVER",
        "davit.io/restart, other, NONE"
    })
    void requestForAHeldMemberNeedsATurn(String annotation, String member, Need need) {
        holdMembers();
        namespace.annotate("a", annotation, member);

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().need()).isEqualTo(need);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void heldMembersAreNeitherRemovedNorJoinedByNewOnes(int replicas) {
        holdMembers();
        namespace.edit("a", "replicas: " + replicas);

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(Edit.NEW);
    }

    private void holdMembers() {
        Members members = installMembers();
        members.scheduler = "second";
        release(members, "2");
        assertThat(operator.settle("a")).isEmpty();
    }

    private void installGrown() {
        release(new Plain(), "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        becomeReady("a");
        release(new Grown(), "2");
    }

    private static PersistentVolumeClaim claim() {
        return Template.of("spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")
                .as(PersistentVolumeClaim.class);
    }

    private Deployment server() {
        return namespace.get(Deployment.class, "a");
    }
}
