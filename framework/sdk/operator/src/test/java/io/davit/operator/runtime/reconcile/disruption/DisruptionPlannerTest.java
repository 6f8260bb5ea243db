package io.davit.operator.runtime.reconcile.disruption;

import static io.davit.operator.runtime.reconcile.disruption.TestMembers.GROUP;
import static io.davit.operator.runtime.reconcile.disruption.TestMembers.SETTLED;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.disruption.Roster.Phase;
import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import io.davit.operator.runtime.reconcile.step.Permit;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the rules of {@code rolling-upgrades.md} for all states of three members, and for the examples of {@link Members#of}. */
class DisruptionPlannerTest {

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

    /** None of these members becomes ready by itself, so a plan without an offer is a deadlock. */
    @ParameterizedTest
    @ValueSource(strings = {SETTLED, "v2"})
    void membersNeverWaitForEachOtherWithoutNeedingADecision(String revision) {
        List<String> states = Stream.of(
                        "ready",
                        "ready outdated",
                        "ready undesired",
                        "degraded outdated",
                        "degraded undesired",
                        "down outdated",
                        "down undesired",
                        "missing undesired")
                .flatMap(state -> Stream.of("", " joining", " removing", " replace", " replacing")
                        .map(state::concat))
                .toList();

        assertThat(states.stream()
                        .flatMap(one -> states.stream().map(other -> "ready, " + one + ", " + other))
                        .flatMap(members -> Stream.of("", " last", " other-group", " other-group last")
                                .map(members::concat))
                        .filter(members -> isDeadlocked(members, revision)))
                .isEmpty();
    }

    private static boolean isDeadlocked(String members, String revision) {
        DisruptionPlanner.Plan plan = planner(TestMembers.of(members))
                .plan(new Circumstances(false, Deadlocks.NONE, Map.of(GROUP, revision)));
        return plan.offers().isEmpty()
                && !plan.blocked().isEmpty()
                && plan.blocked().stream().noneMatch(DisruptionPlanner.Blocked::needsDecision);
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
                .withLast(new Roster.LastDisruption(members.get(1).id(), Instant.EPOCH, false, null));

        assertThat(new State(members, roster, false, "v3").offers()).startsWith(restart(members.get(1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members when the first restarts | after the second has been recreated with a further revision
        outdated, outdated                | RESTART a-0
        outdated, ready                   | a-0 waits: a-1 is not ready with the new revision
        ready restart, ready              | a-0 waits: a-1 is not ready with the new revision
        down outdated, ready              | a-0 waits: a-1 is not ready with the new revision
        down outdated last, ready         | a-0 waits: a-1 is not ready with the new revision
        down outdated last, outdated      | RESTART a-0
        down outdated guess, ready guess  | RESTART a-0
        """)
    void memberThatIsStillStartingKeepsARevisionThatHasWorked(String before, String expected) {
        TestMembers earlier = TestMembers.of(before);
        Roster.LastDisruption last = planner(earlier)
                .withDisruption(restart(earlier.get(0)), desiring("v2"), TestMembers.DISRUPTED_AT)
                .last();
        TestMembers now = TestMembers.of("down outdated, down");

        assertThat(describePlan(new TestMembers(now.list(), now.roster().withLast(last)), "v3"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        StatefulSet/ | v2 | RESTART a-1
        StatefulSet/ | v3 | a-1 waits: a-0 is not ready with the new revision
        Deployment/  | v2 | a-1 waits: a-0 is not ready with the new revision
        """)
    void memberReturnsToARevisionThatHasWorkedInItsGroup(String group, String desired, String expected) {
        TestMembers members = TestMembers.of("down, down outdated");
        Member.Id starting = new Member.Id(group, members.get(0).id().key());
        Roster roster = members.roster().withLast(new Roster.LastDisruption(starting, null, false, "v2"));

        assertThat(describePlan(new TestMembers(members.list(), roster), desired))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"DOWN, 2", "READY, 0"})
    void changeReachesQuorumThatIsDownOnlyIfItWasDownBefore(Health before, int restarts) {
        List<Member> old = List.of(member(0, Health.DOWN, true), member(1, before, true), member(2, before, true));
        Roster roster = new DisruptionPlanner(roster(old, Need.NONE), old)
                .withDisruption(restart(old.getFirst()), desiring("v2"), Instant.EPOCH);

        List<Member> members =
                List.of(member(0, Health.DOWN, false), member(1, Health.DOWN, true), member(2, Health.DOWN, true));

        assertThat(new State(members, roster, false, "v2").offers()).hasSize(restarts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ready, new                    | ADMIT a-1
        ready, new out_of_turn        | ''
        ready, new undesired          | ''
        ready, terminating unlisted   | ''
        down, new                     | a-1 waits: a-0 is not ready
        joining, new                  | JOIN a-0; a-1 waits: a-0 has not joined yet
        down, down joining            | JOIN a-1
        missing joining               | ''
        joining outdated, joining     | JOIN a-0; JOIN a-1; RESTART a-0
        degraded outdated, joining    | JOIN a-1; RESTART a-0
        degraded undesired, joining   | JOIN a-1; REMOVE a-0
        joining undesired             | REMOVE a-0
        joining undesired out_of_turn | JOIN a-0
        """)
    void addsOneMemberAtATime(String members, String expected) {
        assertThat(describePlan(members)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ready, undesired missing     | REMOVE a-1
        ready, undesired terminating | ''
        ready, undesired out_of_turn | ''
        ready, undesired guess       | a-1 waits: its desired state is not known yet
        ready, removing guess        | REMOVE a-1
        ready, replace missing       | REPLACE a-1
        ready, replace terminating   | ''
        ready, replace irreplaceable | ''
        joining, undesired           | JOIN a-0; a-1 waits: a-0 has not joined yet
        outdated, removing           | REMOVE a-1; a-0 waits: a-1 is being removed
        outdated, removed            | a-0 waits: a-1 is being removed
        outdated, deferred undesired | REMOVE a-1; RESTART a-0
        """)
    void completesARemovalBeforeTheNextDisruption(String members, String expected) {
        assertThat(describePlan(members)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        degraded outdated last, removing                 | RESTART a-0; a-1 waits: a-0 is not ready
        degraded outdated, removing last                 | RESTART a-0; a-1 waits: a-0 is not ready
        degraded outdated, removed                       | a-0 waits: a-1 is being removed
        degraded outdated, down removing                 | REMOVE a-1; a-0 waits: a-1 is not ready
        degraded undesired, down removing                | REMOVE a-1; a-0 waits: a-1 is being removed
        missing undesired, removing                      | REMOVE a-0; a-1 waits: a-0 is not ready
        down replace, removing                           | REPLACE a-0; a-1 waits: a-0 is not ready
        down undesired other-group, removing             | REMOVE a-1; a-0 waits: a-1 is being removed
        down undesired other-group last-repair, removing | REMOVE a-1; a-0 waits: a-1 is being removed
        down undesired other-group, removing last        | REMOVE a-1; a-0 waits: a-1 is being removed
        degraded outdated, joining undesired             | RESTART a-0; a-1 waits: a-0 is not ready
        outdated, joining undesired                      | REMOVE a-1; a-0 waits: a-1 has not joined yet
        down undesired, down removing                    | REMOVE a-1; a-0 waits: a-1 is being removed
        """)
    void repairsAMemberForWhichARemovalWaits(String members, String expected) {
        assertThat(describePlan(members)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        degraded undesired, removing       | a-0
        degraded replace, removing         | a-0
        degraded undesired, down removing  | ''
        degraded undesired, degraded       | ''
        degraded outdated, down            | ''
        undesired, removing                | ''
        """)
    void memberThatBlocksTheRemovalForWhichItWaitsNeedsADecision(String members, String expected) {
        DisruptionPlanner.Plan plan =
                planner(TestMembers.of(members)).plan(new Circumstances(false, Deadlocks.NONE, Map.of(GROUP, SETTLED)));

        assertThat(plan.blocked().stream()
                        .filter(DisruptionPlanner.Blocked::needsDecision)
                        .map(each -> each.step().member().id().name())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        outdated, terminating unlisted             | a-0 waits: a-1 is not ready
        undesired, terminating unlisted undesired  | a-0 waits: a-1 is not ready
        down outdated, terminating unlisted        | RESTART a-0
        outdated, terminating unlisted other-group | RESTART a-0
        outdated, missing unlisted undesired       | RESTART a-0
        """)
    void waitsForATerminatingMemberThatTheRosterHasLost(String members, String expected) {
        assertThat(describePlan(members)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        down joining, down outdated         | RESTART a-1; JOIN a-0
        down joining, down undesired        | REMOVE a-1; JOIN a-0
        down removing, down outdated        | RESTART a-1; REMOVE a-0
        down, degraded outdated guess       | a-1 waits: a-0 is not ready
        ready, degraded outdated guess      | RESTART a-1
        ready, degraded restart guess       | a-1 waits: its desired state is not known yet
        ready, down restart not_recreatable | a-1 waits: its desired state is not known yet
        """)
    void repairGoesFirstAndARevertNeedsNoObservation(String members, String expected) {
        assertThat(describePlan(members)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        outdated, other-group down             | RESTART a-0
        outdated, other-group down last        | a-0 waits: a-1 is not ready
        outdated, other-group down last-repair | RESTART a-0
        outdated, other-group last             | RESTART a-0
        degraded ending last, other-group      | RESTART a-0
        """)
    void waitsForAnotherGroupOnlyUntilItsDisruptedMemberIsBack(String members, String expected) {
        assertThat(describePlan(members)).isEqualTo(expected);
    }

    @Test
    void readyMemberOfAnotherGroupProvesNoRevision() {
        assertThat(describePlan("down, down outdated, other-group", "v2"))
                .isEqualTo("a-1 waits: a-0 is not ready with the new revision");
    }

    @Test
    void reportsFirstTheMembersThatNeedADecision() {
        assertThat(describePlan("outdated, degraded outdated, degraded outdated"))
                .startsWith("a-1 waits");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # member                                   | next phase
        unlisted                                   | ACTIVE
        unlisted needs_join                        | JOINING
        new                                        |
        joining needs_join                         | JOINING
        joining                                    | ACTIVE
        needs_join                                 | ACTIVE
        needs_join new-volume                      | JOINING
        removing new-volume                        | REMOVING
        deferred                                   | ACTIVE
        deferred needs_join                        | JOINING
        deferred undesired                         | DEFERRED
        deferred unknown                           | DEFERRED
        deferred replace                           | DEFERRED
        removed missing unprovisioned              |
        removed terminating unprovisioned          | REMOVED
        removed missing                            | REMOVED
        removed missing unprovisioned volumes_left | REMOVED
        replaced needs_join                        | JOINING
        replaced ending                            | REPLACED
        replaced volumes_left                      | REPLACED
        """)
    void rosterFollowsWhatHasHappenedToAMember(String description, @Nullable Phase expected) {
        TestMembers members = TestMembers.of(description);

        assertThat(DisruptionPlanner.synchronize(members.roster(), members.list())
                        .phaseOf(members.get(0).id()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"bypass, false", "bypass outdated, true", "bypass guess, true"})
    void unusedBypassDoesNotApplyToALaterDisruption(String description, boolean remains) {
        TestMembers members = TestMembers.of(description);

        assertThat(DisruptionPlanner.synchronize(members.roster(), members.list())
                        .isRequested(Request.BYPASS, members.get(0)))
                .isEqualTo(remains);
    }

    @ParameterizedTest
    @CsvSource({
        "ready, true",
        "other-group down, true",
        "degraded, false",
        "outdated, false",
        "joining, false",
        "guess, false"
    })
    void revisionIsSettledOnceAllMembersOfItsGroupAreReadyWithIt(String second, boolean settled) {
        assertThat(planner(TestMembers.of("ready, " + second))
                        .findSettled(Map.of(GROUP, "v2"))
                        .containsKey(GROUP))
                .isEqualTo(settled);
    }

    @ParameterizedTest
    @CsvSource({
        "ready, true",
        "last, true",
        "last new, true",
        "last degraded, false",
        "last removing, false",
        "last removed, false"
    })
    void disruptionEndsWhenItsMemberIsBackOrGone(String second, boolean recovered) {
        assertThat(planner(TestMembers.of("ready, " + second)).hasRecovered()).isEqualTo(recovered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members, of which the first restarts | last disrupted | holds a slot | during an outage | proven revision
        outdated, last                         | 0              | true         | false            | v2
        down outdated, last                    | 0              | false        | false            | v2
        down outdated, down last, ready        | 1              | true         | false            |
        down outdated, down last               | 1              | true         | true             |
        """)
    void repairDoesNotEndTheDisruptionOfAnotherMember(
            String description, int last, boolean slot, boolean outage, String proven) {
        TestMembers members = TestMembers.of(description);

        assertThat(planner(members)
                        .withDisruption(restart(members.get(0)), desiring("v2"), TestMembers.DISRUPTED_AT)
                        .last())
                .isEqualTo(new Roster.LastDisruption(
                        members.get(last).id(), slot ? TestMembers.DISRUPTED_AT : null, outage, proven));
    }

    private static String describePlan(String members) {
        return describePlan(members, SETTLED);
    }

    private static String describePlan(String members, String revision) {
        return describePlan(TestMembers.of(members), revision);
    }

    private static String describePlan(TestMembers members, String revision) {
        DisruptionPlanner.Plan plan = planner(members).plan(desiring(revision));
        return Stream.concat(
                        plan.offers().stream()
                                .map(offer ->
                                        offer.type() + " " + offer.member().id().name()),
                        plan.blocked().stream()
                                .map(each -> each.step().member().id().name() + " waits: " + each.cause()))
                .collect(Collectors.joining("; "));
    }

    private static Circumstances desiring(String revision) {
        return new Circumstances(false, Deadlocks.NONE, Map.of(GROUP, revision));
    }

    private static DisruptionPlanner planner(TestMembers members) {
        return new DisruptionPlanner(members.roster(), members.list());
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
