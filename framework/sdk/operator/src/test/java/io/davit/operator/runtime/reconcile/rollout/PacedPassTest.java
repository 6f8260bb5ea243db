package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The turn of one resource, and its record. */
class PacedPassTest extends PacedTests {

    /** After a crash, the workloads of a resource without a record would count as those of an unknown release. */
    @Test
    void recordsANewResourceBeforeItCreatesAnything() {
        List<Boolean> recorded = new ArrayList<>();
        sites.beforeSettings = () ->
                recorded.add(ANNOTATION.read(namespace.get(Site.class, "a")).isPresent());

        install("a");

        assertThat(recorded).containsOnly(true);
    }

    @Test
    void recordsWhatANewResourceHasReceived() {
        install("a");

        RolloutState.Applied applied = state().applied();
        assertThat(names(applied.objects().keySet()))
                .containsExactly("ConfigMap/a-index", "ConfigMap/a-settings", PacedSites.SERVER, "Service/a");
        assertThat(names(applied.inputs().related().keySet())).containsExactly("Secret/a", "Secret/shared");
        assertThat(applied.replicas().values()).containsExactly(1);
        assertThat(applied.inputs().release()).isEqualTo("1");
        assertThat(applied.progress()).isInstanceOf(RolloutState.Finished.class);
    }

    @Test
    void writesNothingForAResourceThatIsAtRestOrKeepsWaiting() {
        install("a");
        assertThatNoReconciliationWrites();

        awaitSecondRelease();
        assertThatNoReconciliationWrites();
    }

    @Test
    void claimsItsTurnAndStartsItInTwoStepsBeforeItUpdatesAnything() {
        install("a");
        awaitSecondRelease();
        namespace.awaitEvent("Normal UpdatePending");
        operator.advance(MIN_READY_TIME);
        operator.coordinator().poll();

        for (Phase phase : List.of(Phase.STARTING, Phase.UPDATING)) {
            Report report = operator.reconcile("a");
            assertThat(state().phase()).isEqualTo(phase);
            assertThat(report.actions()).isEmpty();
            assertThat(report.requeue().delay()).isZero();
        }

        Report update = operator.reconcile("a");
        assertThat(operator.writesOf(update))
                .containsExactlyInAnyOrder("changed ConfigMap a-settings", "changed Deployment a", "changed Service a");
        assertThat(update.requeue().delay()).isPositive();
        assertThat(namespace.condition("a", "UpdatePending")).isEmpty();
        namespace.awaitEvent("Normal UpdateStarted");
    }

    @Test
    void keepsItsTurnUntilItHasBeenReadyForTheMinimumTime() {
        startTurn();
        namespace.setAvailable("a", true);

        assertThat(operator.reconcile("a").requeue().time())
                .isEqualTo(operator.now().plus(MIN_READY_TIME));
        assertThat(state().phase()).isEqualTo(Phase.UPDATING);

        operator.advance(MIN_READY_TIME);

        assertThat(operator.reconcile("a").requeue().time()).isNull();
        assertThat(state().phase()).isEqualTo(Phase.SETTLED);
        assertThat(state().proof()).isEqualTo(new RolloutState.Proof("2", operator.now(), false));
    }

    @Test
    void failsAtTheDeadline() {
        startTurn();
        operator.advance(DEADLINE.minusSeconds(1));
        assertThat(operator.reconcile("a").requeue().time())
                .isEqualTo(operator.now().plusSeconds(1));

        operator.advance(Duration.ofSeconds(1));
        operator.reconcile("a");

        assertThat(namespace.condition("a", "UpdatePending")).startsWith("False RolloutHalted");
        namespace.awaitEvent("Warning RolloutHalted The rollout has halted, because a is not ready");
    }

    @Test
    void failsAtOnceIfItStalls() {
        startTurn();
        namespace.patchStatus(
                Deployment.class,
                "a",
                "conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]");

        operator.reconcile("a");

        assertThat(state().phase()).isEqualTo(Phase.FAILED);
    }

    @Test
    void skipEndsATurnBeforeTheNextReleaseCanUseIt() {
        startTurn();
        namespace.annotate("a", Request.ANNOTATION, "skip");
        sites.scheduler = "third";
        release("3");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(state().turns()).isEmpty();
        assertThat(namespace.condition("a", "UpdatePending")).startsWith("True Skipped");
    }

    @Test
    void removesARequestThatHasNothingToStart() {
        install("a");
        namespace.annotate("a", Request.ANNOTATION, "now");

        operator.reconcile("a");

        assertThat(namespace.get(Site.class, "a").getMetadata().getAnnotations())
                .doesNotContainKey(Request.ANNOTATION);
    }

    @Test
    void writesARecordAgainThatAReplacementHasDropped() {
        install("a");
        awaitSecondRelease();
        RolloutState before = state();
        namespace.annotate("a", "sites/rollout-state", null);

        assertThat(operator.step("a")).isEmpty();
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void keepsAHaltVisibleAfterARestartUntilItHasListedTheResources() {
        startTurn("b");
        operator.settle("b");
        operator.advance(DEADLINE);
        operator.reconcile("a");
        operator.coordinator().poll();
        operator.reconcile("b");

        release("2");
        operator.reconcile("b");
        assertThat(namespace.condition("b", "UpdatePending")).startsWith("True RolloutHalted");

        namespace.delete(Site.class, "a");
        operator.coordinator().poll();
        operator.reconcile("b");
        assertThat(namespace.condition("b", "UpdatePending")).startsWith("True WaitingForTurn");
    }

    @ParameterizedTest
    @CsvSource({"ready, 1, Unknown", "not ready, 1, Unfinished", "edited, 0, Unknown"})
    void reconstructsTheRecordOfAResourceFromBeforeThePacing(String history, long generation, String progress) {
        operator.start(sites);
        namespace.createSite("a", 1);
        operator.settle("a");
        namespace.setAvailable("a", history.equals("ready"));
        operator.settle("a");
        if (history.equals("edited")) {
            namespace.edit("a", "note: second");
        }
        release("2");
        sites.serverFails = true;
        sites.settings = "second";

        assertThat(operator.step("a")).isEmpty();

        assertThat(state().applied().inputs().release()).isNull();
        assertThat(state().applied().inputs().generation()).isEqualTo(generation);
        assertThat(state().applied().progress().getClass().getSimpleName()).isEqualTo(progress);
    }

    @Test
    void discardsARecordThatPredatesAnEditWithoutPacing() {
        install("a");
        operator.start(sites);
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        becomeReady("a");
        sites.scheduler = "second";
        release("1");

        assertThat(operator.settle("a")).isEmpty();
        assertThat(held().edit()).isEqualTo(RolloutState.Edit.NONE);
    }

    private void assertThatNoReconciliationWrites() {
        Site before = namespace.get(Site.class, "a");
        Report report = operator.reconcile("a");

        assertThat(report.actions()).isEmpty();
        assertThat(report.requeue().delay()).isPositive();
        assertThat(namespace.get(Site.class, "a").getMetadata()).isEqualTo(before.getMetadata());
    }

    private void startTurn(String... others) {
        install(Stream.concat(Stream.of("a"), Stream.of(others)).toArray(String[]::new));
        awaitSecondRelease();
        namespace.annotate("a", Request.ANNOTATION, "now");
        operator.settle("a");
        namespace.setAvailable("a", false);
        operator.settle("a");
    }
}
