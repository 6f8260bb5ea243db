package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.rollout.RolloutState.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.Participant.Stage;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutOrderTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Pacing PACING = new Pacing(2, true, Duration.ofMinutes(1), Duration.ofMinutes(10));

    @Test
    void laterStageWaitsForTheEarlierOneAlthoughASlotIsFree() {
        Participant production = waiting("a", Stage.LAST, 120);

        assertThat(next(production, new Participant(key("b"), RELEASE, Stage.FIRST, Phase.UPDATING, true, NOW)))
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
        assertThat(new RolloutOrder(List.of(updated, second), true, PACING, NOW).next())
                .containsExactly(key("b"));
    }

    @Test
    void resourceThatWasNotReadyHoldsUpNoOther() {
        Participant broken =
                new Participant(key("a"), RELEASE, Stage.FIRST, Phase.UPDATING, false, NOW.minusSeconds(3600));

        assertThat(next(broken, waiting("b", Stage.LAST, 120))).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(ints = {-3600, 3600})
    void slotWhoseTimeIsFarFromNowHaltsTheRollout(int seconds) {
        Participant silent =
                new Participant(key("a"), RELEASE, Stage.DEFAULT, Phase.UPDATING, true, NOW.plusSeconds(seconds));

        assertThat(new RolloutOrder(List.of(silent), false, PACING, NOW).findFailures())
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
        return new RolloutOrder(List.of(participants), false, PACING, NOW)
                .next().stream().map(Key::name).sorted().toList();
    }

    private static Participant of(String name, String cause, Phase phase, boolean ready) {
        return new Participant(key(name), cause, Stage.DEFAULT, phase, ready, NOW.minusSeconds(120));
    }

    private static Participant waiting(String name, Stage stage, int seconds) {
        return new Participant(key(name), RELEASE, stage, Phase.PENDING, true, NOW.minusSeconds(seconds));
    }

    private static Key key(String name) {
        return new Key("shop", name);
    }
}
