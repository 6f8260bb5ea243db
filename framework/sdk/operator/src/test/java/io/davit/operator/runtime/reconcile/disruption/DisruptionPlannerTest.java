package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.step.Permit;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Enumerates the states of three members. */
class DisruptionPlannerTest {

    private static final String GROUP = "StatefulSet/";
    private static final String SETTLED = "v1";

    /** What a member needs, apart from an update. */
    private enum Need {
        NONE,
        JOIN,
        REMOVAL,
        BEGUN_REMOVAL,
        REPLACEMENT
    }

    private record State(List<Member> members, Roster roster, boolean busy, String revision) {

        List<Offer> offers() {
            return new DisruptionPlanner(roster, members)
                    .plan(new Circumstances(busy, Deadlocks.NONE, Map.of(GROUP, revision)))
                    .offers();
        }

        Stream<Member> othersThan(Member member) {
            return members.stream().filter(each -> !each.equals(member));
        }

        boolean hasBegun(Offer offer) {
            return roster.entryOf(offer.member()).phase().hasBegun();
        }
    }

    @Test
    void takesNoMemberOutOfServiceUnlessAllOthersAreReady() {
        assertForOffers(
                (state, offer) -> offer.lowersAvailability(),
                (state, offer) -> state.othersThan(offer.member()).allMatch(each -> each.health() == Health.READY));
    }

    @Test
    void movesNoSecondMemberToRevisionWithWhichNoneIsReady() {
        assertForOffers(
                (state, offer) -> !state.revision().equals(SETTLED)
                        && offer.member().is(Trait.OUTDATED)
                        && (offer.type() == Offer.Type.RESTART || offer.type() == Offer.Type.REPLACE),
                (state, offer) -> state.othersThan(offer.member())
                                .anyMatch(each -> each.health() == Health.READY && !each.is(Trait.OUTDATED))
                        || state.othersThan(offer.member())
                                .filter(each -> each.is(Trait.DESIRED))
                                .allMatch(each -> each.is(Trait.OUTDATED) && each.isRunnable()));
    }

    @Test
    void neitherGuessNorTaskDisruptsReadyMember() {
        assertForOffers(
                (state, offer) ->
                        offer.lowersAvailability() && offer.member().health() == Health.READY && !state.hasBegun(offer),
                (state, offer) -> !state.busy() && offer.member().permit() == Permit.DELETE);
    }

    @Test
    void membersThatWaitForEachOtherNeedADecision() {
        List<Member> members = List.of(
                member(0, Health.READY, true), member(1, Health.DEGRADED, true), member(2, Health.DEGRADED, true));

        DisruptionPlanner.Plan plan = new DisruptionPlanner(roster(members, Need.NONE), members)
                .plan(new Circumstances(false, Deadlocks.NONE, Map.of(GROUP, "v2")));

        assertThat(plan.offers()).isEmpty();
        assertThat(plan.blocked())
                .filteredOn(DisruptionPlanner.Blocked::needsDecision)
                .map(each -> each.step().member())
                .containsExactlyElementsOf(members.subList(1, 3));
    }

    @Test
    void guessBeginsNoRemoval() {
        assertForOffers(
                (state, offer) -> offer.type() == Offer.Type.REMOVE && !state.hasBegun(offer),
                (state, offer) -> offer.member().permit() == Permit.DELETE);
    }

    @Test
    void taskProtectsOnlyReadyMembers() {
        forEachState(state -> assertThat(state.offers())
                .as("%s", state)
                .containsAll(new State(state.members(), state.roster(), false, state.revision())
                        .offers().stream()
                                .filter(offer -> offer.member().health() != Health.READY)
                                .toList()));
    }

    @Test
    void revertReachesEveryMemberThatIsDown() {
        forEachState(state -> state.members().stream()
                .filter(each ->
                        state.revision().equals(SETTLED) && each.health() == Health.DOWN && each.is(Trait.OUTDATED))
                .forEach(each -> assertThat(state.offers()).as("%s", state).contains(restart(each))));
    }

    @Test
    void correctionGoesToTheBrokenMemberFirst() {
        List<Member> members =
                List.of(member(0, Health.DOWN, true), member(1, Health.DOWN, true), member(2, Health.READY, true));
        Roster roster = roster(members, Need.NONE)
                .withLast(new Roster.LastDisruption(members.get(1).id(), Instant.EPOCH, false));

        assertThat(new State(members, roster, false, "v3").offers()).startsWith(restart(members.get(1)));
    }

    @ParameterizedTest
    @CsvSource({"DOWN, 2", "READY, 0"})
    void changeReachesQuorumThatIsDownOnlyIfItWasDownBefore(Health before, int restarts) {
        List<Member> old = List.of(member(0, Health.DOWN, true), member(1, before, true), member(2, before, true));
        Roster roster = new DisruptionPlanner(roster(old, Need.NONE), old)
                .withDisruption(restart(old.getFirst()), Instant.EPOCH);

        List<Member> members =
                List.of(member(0, Health.DOWN, false), member(1, Health.DOWN, true), member(2, Health.DOWN, true));

        assertThat(new State(members, roster, false, "v2").offers()).hasSize(restarts);
    }

    private static void assertForOffers(BiPredicate<State, Offer> selected, BiPredicate<State, Offer> property) {
        AtomicInteger count = new AtomicInteger();
        forEachState(state -> state.offers().stream()
                .filter(offer -> selected.test(state, offer))
                .forEach(offer -> {
                    count.incrementAndGet();
                    assertThat(property.test(state, offer))
                            .as("%s in %s", offer, state)
                            .isTrue();
                }));
        assertThat(count).hasPositiveValue();
    }

    private static void forEachState(Consumer<State> check) {
        for (Permit permit : List.of(Permit.UPDATE, Permit.DELETE)) {
            for (Need need : Need.values()) {
                boolean desired = need != Need.REMOVAL && need != Need.BEGUN_REMOVAL;
                variants(0, permit, true)
                        .flatMap(first -> variants(1, permit, true)
                                .flatMap(second ->
                                        variants(2, permit, desired).map(third -> List.of(first, second, third))))
                        .forEach(members -> {
                            Roster roster = roster(members, need);
                            for (String revision : List.of(SETTLED, "v2")) {
                                check.accept(new State(members, roster, false, revision));
                                check.accept(new State(members, roster, true, revision));
                            }
                        });
            }
        }
    }

    private static Stream<Member> variants(int ordinal, Permit permit, boolean desired) {
        return Stream.of(Health.values())
                .flatMap(health -> Stream.of(false, health != Health.MISSING)
                        .distinct()
                        .map(outdated -> member(ordinal, health, outdated, permit, desired)));
    }

    private static Member member(int ordinal, Health health, boolean outdated) {
        return member(ordinal, health, outdated, Permit.DELETE, true);
    }

    private static Member member(int ordinal, Health health, boolean outdated, Permit permit, boolean desired) {
        Set<Trait> traits = EnumSet.of(Trait.PROVISIONED, Trait.REPLACEABLE);
        Trait.OUTDATED.addIf(outdated, traits);
        Trait.DESIRED.addIf(desired, traits);
        return new Member(
                new Member.Id(GROUP, new Key("shop", "a-" + ordinal)), health, permit, traits, "uid", Storage.UNKNOWN);
    }

    /** @param need that of the last member */
    private static Roster roster(List<Member> members, Need need) {
        Roster roster = Roster.EMPTY.withSettled(Map.of(GROUP, SETTLED));
        for (Member member : members) {
            roster = roster.with(member, DisruptionPlanner.admitted(member));
        }
        Member last = members.getLast();
        return switch (need) {
            case NONE, REMOVAL -> roster;
            case JOIN -> roster.with(last, roster.entryOf(last).withPhase(Roster.Phase.JOINING));
            case BEGUN_REMOVAL -> roster.with(last, roster.entryOf(last).withPhase(Roster.Phase.REMOVING));
            case REPLACEMENT ->
                roster.withRequests(Map.of(Roster.Request.REPLACE, last.id().name()));
        };
    }

    private static Offer restart(Member member) {
        return new Offer(Offer.Type.RESTART, member, false);
    }
}
