package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.rollout.RolloutState.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.rollout.Participant.Stage;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Proof;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutOrderTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Pacing PACING = new Pacing(2, true, Duration.ofMinutes(1), Duration.ofMinutes(10), "2");
    private static final Proof PROOF = new Proof("2", NOW.minusSeconds(600), false);

    @Test
    void laterStageWaitsForTheEarlierOneAlthoughASlotIsFree() {
        Participant production = waiting("a", Stage.LAST, 120);

        assertThat(next(
                        production,
                        new Participant(key("b"), RELEASE, Stage.FIRST, Phase.UPDATING, true, NOW, false, false)))
                .isEmpty();
        assertThat(next(production, waiting("b", Stage.FIRST, 120))).containsExactly("b");
    }

    @Test
    void waitsWhileResourcesAreStillFoundButNotForever() {
        Participant latest = waiting("b", Stage.DEFAULT, 5);

        assertThat(next(waiting("a", Stage.DEFAULT, 120), latest)).isEmpty();
        assertThat(next(waiting("a", Stage.DEFAULT, 600), latest)).containsExactly("a", "b");
    }

    @Test
    void editGoesFirstButOnlyRepairExceedsTheBudget() {
        Participant updating = of("x", RELEASE, Phase.UPDATING, true);
        Participant edited = waiting("b", Stage.FRONT, 0);

        assertThat(next(updating, waiting("a", Stage.FIRST, 600), edited)).containsExactly("b");
        assertThat(next(updating, of("y", RELEASE, Phase.STARTING, true), edited, waiting("c", Stage.URGENT, 0)))
                .containsExactly("c");
    }

    @Test
    void haltStopsEditsAndRepairsToo() {
        assertThat(next(
                        of("x", RELEASE, Phase.FAILED, true),
                        waiting("a", Stage.FRONT, 120),
                        waiting("b", Stage.URGENT, 120)))
                .isEmpty();
    }

    @Test
    void haltStopsOnlyTheResourcesThatHaveItsCause() {
        assertThat(next(
                        of("x", "Secret/shop/bad", Phase.FAILED, true),
                        of("a", "Secret/shop/bad", Phase.PENDING, true),
                        waiting("a", Stage.FIRST, 120),
                        waiting("b", Stage.LAST, 120),
                        of("c", "Secret/shop/good", Phase.PENDING, true)))
                .containsExactly("b", "c");
    }

    @Test
    void unprovenReleaseReachesOneUnreadyResource() {
        Participant second = of("b", RELEASE, Phase.PENDING, false);
        Participant updated = of("a", RELEASE, Phase.UPDATING, false);

        assertThat(next(of("a", RELEASE, Phase.PENDING, false), second)).containsExactly("a");
        assertThat(next(updated, second)).isEmpty();
        assertThat(new RolloutOrder(List.of(updated, second), List.of(PROOF), PACING, NOW).next())
                .containsExactly(key("b"));
    }

    @Test
    void editExceedsTheBudgetOnceTheUpdateIsProvenButNeverPassesAHalt() {
        for (String cause : List.of(RELEASE, "Secret/shop/tls")) {
            Participant edit = edited("a", cause);
            Participant first = of("x", cause, Phase.UPDATING, true);

            assertThat(order(PROOF, edit, first, of("y", cause, Phase.UPDATING, true))
                            .next())
                    .containsExactly(key("a"));
            assertThat(order(PROOF, edit, of("y", cause, Phase.FAILED, true)).next())
                    .isEmpty();
        }
        assertThat(next(edited("a", RELEASE), edited("b", RELEASE))).containsExactly("a");
    }

    @Test
    void unaffectedResourceProvesAReleaseOnlyIfNothingButEditsWaits() {
        Proof unaffected = new Proof("2", NOW.minusSeconds(600), true);

        assertThat(order(unaffected, trial("a"), edited("b", RELEASE)).next()).containsExactly(key("b"));
        assertThat(order(unaffected, trial("a"), edited("b", RELEASE), of("c", RELEASE, Phase.PENDING, false))
                        .next())
                .isEmpty();
    }

    @Test
    void unaffectedResourceProvesNothingWhileResourcesAreStillFound() {
        Participant latest = new Participant(key("a"), RELEASE, Stage.FRONT, Phase.PENDING, false, NOW, true, false);

        assertThat(order(new Proof("2", NOW, true), latest).standing()).isEqualTo(RolloutOrder.Standing.UNPROVEN);
    }

    @Test
    void updateWithoutAnIdOfItsOwnNeedsANewProof() {
        Participant waiting = new Participant(
                key("b"), RELEASE, Stage.DEFAULT, Phase.PENDING, false, NOW.minusSeconds(120), false, true);

        assertThat(order(PROOF, trial("a"), waiting).next()).isEmpty();
        assertThat(order(new Proof("2", NOW, false), trial("a"), waiting).next())
                .containsExactly(key("b"));
    }

    @Test
    void releaseHaltsIfNoReadyResourceCanProveIt() {
        Participant unready = new Participant(
                key("x"), RELEASE, Stage.DEFAULT, Phase.PENDING, false, NOW.minusSeconds(3600), false, false);
        Participant ready = waiting("y", Stage.DEFAULT, 3600);

        assertThat(failures(trial("a"))).isEmpty();
        assertThat(failures(trial("a"), unready)).containsExactly(key("a"));
        assertThat(failures(trial("a"), trial("b"), unready, ready)).isEmpty();
        assertThat(next(trial("a"), trial("b"), unready, ready)).containsExactly("y");
        assertThat(failures(trial("a"), trial("b"), trial("c"), ready)).containsExactly(key("a"));
    }

    @Test
    void resourceThatMustWaitForAProofTakesNoTurnFromTheOneThatCanGiveIt() {
        String secret = "Secret/shop/tls";

        assertThat(next(
                        trial("a"),
                        of("x", secret, Phase.UPDATING, true),
                        new Participant(key("b"), secret, Stage.FRONT, Phase.PENDING, false, NOW, true, false),
                        edited("b", RELEASE),
                        of("c", secret, Phase.PENDING, true),
                        waiting("c", Stage.DEFAULT, 600)))
                .containsExactly("c");
    }

    @Test
    void releaseIsUnawaitedWhileOnlyOtherCausesHaveAQueue() {
        Participant forSecret = of("a", "Secret/shop/tls", Phase.PENDING, true);

        assertThat(new RolloutOrder(List.of(forSecret), List.of(), PACING, NOW).standing())
                .isEqualTo(RolloutOrder.Standing.UNAWAITED);
    }

    @Test
    void trialHaltsNothingBeforeItsDeadline() {
        Participant unready = new Participant(
                key("x"), RELEASE, Stage.DEFAULT, Phase.PENDING, false, NOW.minusSeconds(3600), false, false);

        assertThat(failures(of("a", RELEASE, Phase.UPDATING, false), unready)).isEmpty();
    }

    @Test
    void onlyOneTrialOfAnUnprovenReleaseLeavesTheBudget() {
        Participant[] participants = {
            trial("a"), trial("b"), waiting("x", Stage.DEFAULT, 120), waiting("y", Stage.DEFAULT, 120)
        };

        assertThat(next(participants)).containsExactly("x");
        assertThat(order(PROOF, participants).next()).containsExactlyInAnyOrder(key("x"), key("y"));
    }

    @Test
    void resourceThatHasMissedItsTurnBlocksNoOther() {
        assertThat(next(Stream.of("a", "b", "c")
                        .map(name -> waiting(name, Stage.DEFAULT, 600).asLastInLine())
                        .toArray(Participant[]::new)))
                .containsExactly("a", "b", "c");
    }

    @Test
    void resourceThatWasNotReadyHoldsUpNoOther() {
        Participant broken = new Participant(
                key("a"), RELEASE, Stage.FIRST, Phase.UPDATING, false, NOW.minusSeconds(3600), false, false);

        assertThat(next(broken, waiting("b", Stage.LAST, 120))).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(ints = {-3600, 3600})
    void slotWhoseTimeIsFarFromNowHaltsTheRollout(int seconds) {
        Participant silent = new Participant(
                key("a"), RELEASE, Stage.DEFAULT, Phase.UPDATING, true, NOW.plusSeconds(seconds), false, false);

        assertThat(new RolloutOrder(List.of(silent), List.of(), PACING, NOW).findFailures())
                .containsEntry(RELEASE, key("a"));
        assertThat(next(silent, waiting("b", Stage.DEFAULT, 120))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{\"uid\": \"other\", \"phase\": \"FAILED\"}",
                "{\"uid\": \"1\", \"phase\": \"LATER\"}",
                "{\"uid\": \"1\", \"phase\": \"PENDING\", \"since\": \"+1000000000-12-31T23:59:59Z\"}"
            })
    void resourceWithAForeignOrMalformedStateTakesNoPart(String state) {
        ConfigMap resource = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("a")
                .withUid("1")
                .addToAnnotations("shops/rollout-state", state)
                .endMetadata()
                .build();

        assertThat(new RolloutAnnotation("shops").read(resource)).isEmpty();
    }

    private static List<String> next(Participant... participants) {
        return new RolloutOrder(List.of(participants), List.of(), PACING, NOW)
                .next().stream().map(Key::name).sorted().toList();
    }

    private static RolloutOrder order(Proof proof, Participant... participants) {
        return new RolloutOrder(List.of(participants), List.of(proof), PACING, NOW);
    }

    private static Collection<Key> failures(Participant... participants) {
        return new RolloutOrder(List.of(participants), List.of(), PACING, NOW)
                .findFailures()
                .values();
    }

    private static Participant trial(String name) {
        return new Participant(
                key(name), RELEASE, Stage.DEFAULT, Phase.UPDATING, false, NOW.minusSeconds(3600), false, false);
    }

    private static Participant edited(String name, String cause) {
        return new Participant(key(name), cause, Stage.FRONT, Phase.PENDING, false, NOW.minusSeconds(120), true, false);
    }

    private static Participant of(String name, String cause, Phase phase, boolean ready) {
        return new Participant(key(name), cause, Stage.DEFAULT, phase, ready, NOW.minusSeconds(120), false, false);
    }

    private static Participant waiting(String name, Stage stage, int seconds) {
        return new Participant(key(name), RELEASE, stage, Phase.PENDING, true, NOW.minusSeconds(seconds), false, false);
    }

    private static Key key(String name) {
        return new Key("shop", name);
    }
}
