package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.rollout.RolloutState.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.rollout.RolloutOrder.Standing;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Finished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Proof;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Turn;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Version;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Facts;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Grant;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Health;
import io.davit.operator.runtime.reconcile.rollout.RolloutTransitions.Returned;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks each rule for all combinations of a stored state and the facts of a reconciliation. */
class RolloutTransitionsTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final String SECRET = "Secret/shop/tls";
    private static final List<Boolean> BOTH = List.of(false, true);
    private static final Applied APPLIED = applied("2", "revision");
    private static final RolloutTransitions TRANSITIONS = new RolloutTransitions(Pacing.DEFAULT);

    private record Case(RolloutState before, Facts facts, RolloutState after) {

        boolean startsTurn() {
            return !before.turns().keySet().containsAll(after.turns().keySet());
        }

        Held held() {
            return Objects.requireNonNull(facts.returned().held());
        }

        Turn turnBefore() {
            return before.turns().values().iterator().next();
        }

        boolean hasFailed() {
            return after.phase() == RolloutState.Phase.FAILED;
        }

        boolean isOverdue() {
            return !turnBefore().since().plus(Pacing.DEFAULT.progressDeadline()).isAfter(NOW);
        }

        boolean isUnready() {
            return facts.health() == Health.NOT_READY || facts.health() == Health.STALLED;
        }
    }

    @Test
    void turnStartsOnlyWithAConfirmedClaimOrOnRequest() {
        check(
                waits(),
                Case::startsTurn,
                it -> it.facts().request() == Request.NOW
                        || (it.facts().request() == Request.NONE
                                && it.facts().grant() == Grant.CONFIRMED
                                && it.before().waiting() instanceof Wait wait
                                && wait.held().causes().equals(it.held().causes())));
    }

    @Test
    void skippedResourceKeepsWaitingAndKeepsItsAnnotation() {
        check(
                waits(),
                it -> it.facts().request() == Request.SKIP,
                it -> it.after().waiting() instanceof Wait wait
                        && !wait.claimed()
                        && !RolloutTransitions.answersRequest(it.before(), it.after(), it.facts()));
    }

    @Test
    void onlyASkipKeepsATurnFromPermittingWrites() {
        check(
                turns(),
                it -> true,
                it -> RolloutTransitions.inEffect(it.before(), it.facts().request())
                                .turns()
                                .isEmpty()
                        == (it.facts().request() == Request.SKIP));
    }

    @Test
    void requestStartsATurnForEachCause() {
        check(
                waits(),
                it -> it.facts().request() == Request.NOW,
                it -> it.after().turns().keySet().equals(it.held().causes())
                        && RolloutTransitions.answersRequest(it.before(), it.after(), it.facts()));
    }

    @Test
    void confirmedClaimThatIsStillTrueStartsTheTurn() {
        check(
                waits(),
                it -> it.facts().request() == Request.NONE
                        && it.facts().grant() == Grant.CONFIRMED
                        && it.before().waiting() instanceof Wait wait
                        && wait.held().equals(it.held())
                        && !wait.ready(),
                Case::startsTurn);
    }

    @Test
    void grantForAnEditOrAReadyResourceServesNoOther() {
        check(
                waits(),
                it -> it.startsTurn() && it.facts().request() == Request.NONE,
                it -> it.before().waiting() instanceof Wait wait
                        && (it.held().isEdited() || !wait.held().isEdited())
                        && (it.after().turns().values().stream().allMatch(Turn::wasReady) || !wait.ready()));
    }

    @Test
    void editedResourceTakesItsTurnAsAnUnreadyOne() {
        check(
                waits(),
                it -> it.startsTurn() && it.held().edit() != Edit.NONE,
                it -> it.after().turns().values().stream().noneMatch(Turn::wasReady));
    }

    @Test
    void failureAfterAnEditOrOfAnUnreadyResourceHaltsNothing() {
        check(
                turns(),
                it -> !it.turnBefore().failed()
                        && (it.facts().edited() || !it.turnBefore().wasReady()),
                it -> !it.hasFailed() && it.after().turns().values().stream().noneMatch(Turn::wasReady));
    }

    @Test
    void onlyTheFirstEditOfAReadyResourceRestartsItsTurn() {
        check(
                turns(),
                it -> !it.after().turns().isEmpty(),
                it -> it.after().turns().values().stream()
                        .map(Turn::since)
                        .allMatch(
                                (it.facts().edited()
                                                        && it.turnBefore().wasReady()
                                                        && !it.turnBefore().failed()
                                                ? NOW
                                                : it.turnBefore().since())::equals));
    }

    @Test
    void editDoesNotEndTheTurnOfAResourceThatIsStillUpdating() {
        check(
                turns(),
                it -> it.turnBefore().wasReady() && it.isUnready() && it.facts().request() != Request.SKIP,
                it -> !it.after().turns().isEmpty());
    }

    @Test
    void otherFailureHaltsAtOnceIfItStallsAndElseAtTheDeadline() {
        check(
                turns(),
                it -> it.turnBefore().wasReady()
                        && !it.turnBefore().failed()
                        && !it.facts().edited()
                        && it.facts().request() != Request.SKIP,
                it -> it.hasFailed() == (it.facts().health() == Health.STALLED || (it.isUnready() && it.isOverdue())));
    }

    @Test
    void haltHoldsUntilTheResourceIsReadyOrSkipped() {
        check(
                turns(),
                it -> it.turnBefore().failed()
                        && it.facts().health() != Health.READY
                        && it.facts().request() != Request.SKIP,
                Case::hasFailed);
    }

    @Test
    void onlyAResourceThatHasStayedReadyProvesTheRelease() {
        check(
                turns(),
                it -> true,
                it -> (it.after().proof() != null)
                        == (it.before().turns().containsKey(RELEASE)
                                && it.facts().health() == Health.READY
                                && it.turnBefore().readySince() instanceof Instant since
                                && !since.plus(Pacing.DEFAULT.minReadyTime()).isAfter(NOW)));
    }

    @Test
    void unreadyResourceKeepsItsTurnOnlyWhileOthersCouldGetTheUnprovenRelease() {
        check(
                turns(),
                it -> !it.turnBefore().wasReady()
                        && it.isUnready()
                        && it.isOverdue()
                        && it.facts().request() != Request.SKIP,
                it -> it.after().turns().isEmpty()
                        != (it.before().turns().containsKey(RELEASE)
                                && switch (it.facts().release()) {
                                    case PROVEN -> false;
                                    case UNPROVEN -> true;
                                    case UNAWAITED ->
                                        "1".equals(it.before().previous().release());
                                }));
    }

    @Test
    void releaseThatChangesNoWorkloadIsRecorded() {
        Facts facts = facts(null, Health.READY, false, Request.NONE, Grant.NONE, Standing.UNAWAITED);

        assertThat(TRANSITIONS.next(settled(applied("1", "revision")), facts).proof())
                .isEqualTo(new Proof("2", NOW, true));
        assertThat(TRANSITIONS.next(settled(applied("1", "other")), facts).proof())
                .isNull();
        assertThat(TRANSITIONS.next(settled(APPLIED), facts).proof()).isNull();
    }

    @Test
    void onlyAnOfferIsClaimed() {
        check(
                waits(),
                it -> it.after().phase() == RolloutState.Phase.STARTING,
                it -> it.facts().grant() == Grant.OFFERED);
    }

    @Test
    void resourceThatOnlyTheWaitHasImpairedCountsAsItWasBefore() {
        check(
                waits(),
                it -> !it.startsTurn() && !it.held().isEdited(),
                it -> Objects.requireNonNull(it.after().waiting()).ready()
                        == (it.held().need().impairs() || it.facts().health() == Health.UNKNOWN
                                ? !(it.before().waiting() instanceof Wait earlier) || earlier.ready()
                                : !it.isUnready()));
    }

    @Test
    void turnForTheReleaseRemembersWhatARollbackReturnsTo() {
        check(
                waits(),
                Case::startsTurn,
                it -> it.after()
                        .previous()
                        .equals(new Version(it.held().causes().contains(RELEASE) ? "2" : null, "revision")));
    }

    @Test
    void releaseIsPacedAgainAfterItsRollback() {
        check(
                turns(),
                it -> true,
                it -> it.after()
                        .previous()
                        .equals(
                                it.after().turns().isEmpty()
                                                && "2"
                                                        .equals(it.before()
                                                                .previous()
                                                                .release())
                                        ? new Version(null, "former")
                                        : it.before().previous()));
    }

    @Test
    void skipEndsATurnAndIsThenRemoved() {
        check(
                turns(),
                it -> it.facts().request() == Request.SKIP,
                it -> it.after().turns().isEmpty()
                        && RolloutTransitions.answersRequest(it.before(), it.after(), it.facts()));
    }

    @ParameterizedTest
    @CsvSource({"true, SETTLED", "false, PENDING"})
    void waitEndsOnlyWhenNoMethodCanHaveAnythingToHold(boolean conclusive, RolloutState.Phase expected) {
        RolloutState waiting = settled(APPLIED).with(new Wait(helds().getFirst(), NOW, true, true));
        Facts facts = new Facts(
                new Returned(APPLIED, null, conclusive),
                Health.READY,
                true,
                false,
                Request.NONE,
                Grant.NONE,
                Standing.PROVEN,
                Optional.empty(),
                NOW);

        assertThat(TRANSITIONS.next(waiting, facts).phase()).isEqualTo(expected);
    }

    @Test
    void everyStateSurvivesItsAnnotation() {
        RolloutAnnotation annotation = new RolloutAnnotation("shops");
        ConfigMap resource = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("a")
                .withUid("1")
                .endMetadata()
                .build();

        assertThat(Stream.concat(waits(), turns()).map(Case::after).distinct())
                .isNotEmpty()
                .allSatisfy(state -> assertThat(annotation.read(
                                resource,
                                annotation
                                        .toMetadataPatch(resource, state, false)
                                        .at("/annotations/shops~1rollout-state")
                                        .asText()))
                        .contains(state));
    }

    private static void check(Stream<Case> cases, Predicate<Case> condition, Predicate<Case> rule) {
        List<Case> selected = cases.filter(condition).toList();
        assertThat(selected.size()).as("the cases that the rule concerns").isPositive();
        assertThat(selected.stream().filter(rule.negate()).findFirst()).isEmpty();
    }

    /** Returns the cases of a resource without a turn, whose update is held. */
    private static Stream<Case> waits() {
        List<RolloutState> states = new ArrayList<>(List.of(settled(APPLIED)));
        for (Held held : helds()) {
            BOTH.forEach(ready -> states.add(settled(APPLIED).with(new Wait(held, NOW.minusSeconds(90), ready, true))));
        }
        return states.stream()
                .flatMap(state -> helds().stream()
                        .flatMap(held -> Stream.of(Grant.values())
                                .flatMap(grant ->
                                        cases(state, held, held.edit() == Edit.NEW, grant, Standing.UNPROVEN))));
    }

    /** Returns the cases of a resource that has one turn. */
    private static Stream<Case> turns() {
        List<Turn> turns = new ArrayList<>();
        for (int age : List.of(5, 90, 600)) {
            for (Instant readySince : new Instant[] {null, NOW.minusSeconds(1), NOW.minusSeconds(age)}) {
                turns.add(new Turn(NOW.minusSeconds(age), false, readySince, false));
                BOTH.forEach(failed -> turns.add(new Turn(NOW.minusSeconds(age), true, readySince, failed)));
            }
        }
        return turns.stream()
                .flatMap(turn -> Stream.of(Map.of(RELEASE, turn), Map.of(SECRET, turn)))
                .flatMap(turn -> Stream.of("1", "2")
                        .map(former -> new RolloutState(APPLIED, new Version(former, "former"), null, turn, null)))
                .flatMap(state -> Stream.of(Standing.values())
                        .flatMap(standing ->
                                BOTH.stream().flatMap(edited -> cases(state, null, edited, Grant.NONE, standing))));
    }

    private static Stream<Case> cases(
            RolloutState state, @Nullable Held held, boolean edited, Grant grant, Standing standing) {
        return Stream.of(Health.values())
                .flatMap(health -> Stream.of(Request.values())
                        .map(request -> facts(held, health, edited, request, grant, standing)))
                .map(facts -> new Case(state, facts, TRANSITIONS.next(state, facts)));
    }

    private static List<Held> helds() {
        List<Held> all = new ArrayList<>();
        for (Set<String> causes : List.of(Set.of(RELEASE), Set.of(SECRET), Set.of(RELEASE, SECRET))) {
            for (Edit edit : Edit.values()) {
                for (Need need : Need.values()) {
                    all.add(new Held(
                            causes,
                            APPLIED.inputs(),
                            Set.of("servers"),
                            Map.of("Secret/shop/a", Fingerprint.Marker.GENERATED),
                            edit,
                            need));
                }
            }
        }
        return all;
    }

    private static Facts facts(
            @Nullable Held held, Health health, boolean edited, Request request, Grant grant, Standing standing) {
        return new Facts(
                new Returned(APPLIED, held, true),
                health,
                true,
                edited,
                request,
                grant,
                standing,
                Optional.empty(),
                NOW);
    }

    private static RolloutState settled(Applied applied) {
        return new RolloutState(applied, new Version(null, null), null, Map.of(), null);
    }

    private static Applied applied(String release, String revision) {
        return new Applied(
                new Inputs(release, 1, "spec", "metadata", Map.of(SECRET, "data")),
                Map.of("Pod/shop/a", new Fingerprint.Hash("pod"), "Pod/shop/b", Fingerprint.Marker.UNKNOWN),
                Map.of(),
                new Finished(revision));
    }
}
