package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.reconcile.disruption.ProcedureEffects.Verdict;
import io.davit.operator.runtime.reconcile.disruption.Roster.Entry;
import io.davit.operator.runtime.reconcile.disruption.Roster.Phase;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code rolling-upgrades.md}. {@link Members#of} explains the descriptions of members. */
class ProcedureTest {

    private static final Duration BACKOFF = Duration.ofHours(1);

    private final FakeEffects effects = new FakeEffects();
    private Instant now = TestMembers.DISRUPTED_AT;
    private String revision = TestMembers.SETTLED;

    @Test
    void doesNothingWhileAllMembersAreUpToDate() {
        effects.current = false;

        assertThat(run("ready, ready")).isEqualTo(Report.EMPTY);
        assertThat(effects.log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                        | effects
        outdated, outdated               | slot; ask a-0; store ACTIVE ACTIVE; RESTART a-0
        outdated, down outdated          | ask a-1; store ACTIVE ACTIVE; RESTART a-1
        ready, new                       | store ACTIVE ACTIVE
        ready, new needs_join            | store ACTIVE JOINING
        ready, joining needs_join        | ask a-1; store ACTIVE ACTIVE
        ready, undesired                 | slot; store ACTIVE REMOVING; ask a-1; REMOVE a-1; store ACTIVE REMOVED
        ready, replace                   | slot; store ACTIVE REPLACING; ask a-1; REPLACE a-1; store ACTIVE REPLACED
        ready, removing                  | ask a-1; REMOVE a-1; store ACTIVE REMOVED
        down, outdated bypass            | store ACTIVE ACTIVE; RESTART a-1
        down, undesired bypass           | store ACTIVE REMOVING; REMOVE a-1; store ACTIVE REMOVED
        ready, joining needs_join bypass | store ACTIVE ACTIVE
        """)
    void takesOneStepAndRecordsItBeforeItsEffect(String members, String expected) {
        Report report = run(members);

        assertThat(String.join("; ", effects.log)).isEqualTo(expected);
        assertThat(effects.roster.requests()).as("the requests that remain").isEmpty();
        assertThat(delayOf(report)).isEqualTo(Duration.ZERO);
    }

    @Test
    void requestedRestartTakesEffectExactlyOnce() {
        run("restart, ready");

        assertThat(effects.roster)
                .isEqualTo(TestMembers.of("ending last proven, ready").roster());
    }

    @Test
    void removalRecordsTheVolumesAndThePodThatMustGo() {
        run("ready, undesired restart");

        assertThat(effects.roster.entries().values())
                .contains(new Entry(Phase.REMOVED, List.of("pvc"), "uid", Storage.UNKNOWN));
        assertThat(effects.roster.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                              | verdict for a-0 | effects
        outdated, outdated                     | DEFERRED        | slot; ask a-0; slot; ask a-1; store ACTIVE ACTIVE; RESTART a-1
        outdated, outdated                     | FAILED          | slot; ask a-0; slot; ask a-1; store ACTIVE ACTIVE; RESTART a-1
        outdated, outdated                     | HUNG            | slot; ask a-0
        joining needs_join, joining needs_join | DEFERRED        | ask a-0; ask a-1; store JOINING ACTIVE
        down removing, down replacing bypass   | DEFERRED        | REPLACE a-1; store REMOVING REPLACED
        down replacing, down removing          | FAILED          | ask a-0; ask a-1; REMOVE a-1; store REPLACING REMOVED
        down replacing, down removing          | HUNG            | ask a-0
        """)
    void asksAboutTheNextMemberUnlessTheCallMayStillHaveAnEffect(
            String members, Verdict.Type verdict, String expected) {
        effects.verdict = verdict;

        Report report = run(members);

        assertThat(String.join("; ", effects.log)).isEqualTo(expected);
        assertThat(messagesOf(report).contains("the guard declines")).isEqualTo(verdict == Verdict.Type.HUNG);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                    | verdict  | effects
        undesired                    | DEFERRED | slot; store REMOVING; ask a-0; take back DEFERRED
        undesired joining needs_join | DEFERRED | slot; store REMOVING; ask a-0; take back JOINING
        undesired removing           | DEFERRED | ask a-0
        undesired, outdated          | FAILED   | slot; store REMOVING ACTIVE; ask a-0
        """)
    void removalCanBeCancelledOnlyWhileTheGuardHasDoneNothingButWait(
            String members, Verdict.Type verdict, String expected) {
        effects.verdict = verdict;

        Report report = run(members);

        assertThat(String.join("; ", effects.log)).isEqualTo(expected);
        assertThat(messagesOf(report)).startsWith("a-0 waits to be removed: the guard declines");
        assertThat(delayOf(report)).isEqualTo(BACKOFF);
    }

    @Test
    void removalDoesNotBeginWhileItsGuardCannotBeCalled() {
        effects.guardObstacle = Optional.of(declined(Verdict.Type.DEFERRED));

        assertThat(messagesOf(run("undesired"))).startsWith("a-0 waits to be removed");
        assertThat(effects.log).containsExactly("slot");
        run("undesired bypass");
        assertThat(effects.log).contains("REMOVE a-0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        outdated, outdated             | true
        outdated, ready                | false
        outdated, other-group outdated | false
        undesired, outdated            | false
        """)
    void othersAreEligibleOnlyForTheSameStepInTheSameGroup(String members, boolean expected) {
        run(members);

        assertThat(effects.othersEligible).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"outdated, outdated", "undesired, outdated"})
    void disruptsNothingIfAnotherMemberHasFailedDuringTheCall(String members) {
        effects.stillPermitted = false;

        Report report = run(members);

        assertThat(effects.log).endsWith("ask a-0");
        assertThat(delayOf(report)).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void onlyARepairGoesAheadWithoutASlot() {
        effects.slotFree = false;

        assertThat(messagesOf(run("outdated"))).contains("davit.operator.max-concurrent-disruptions");
        assertThat(effects.log).containsExactly("slot");
        run("down outdated");
        assertThat(effects.log).contains("RESTART a-0");
    }

    @Test
    void checksThePodDisruptionBudgetBeforeItCallsTheGuard() {
        effects.rehearsal = Report.of(new Problem(null, Severity.WAITING, "Budget", "no disruption is allowed"));

        assertThat(messagesOf(run("outdated"))).startsWith("no disruption is allowed");
        assertThat(effects.log).containsExactly("slot");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        outdated, ready | 1 of 2 members are up to date
        last, ready     | waits for the state of the members
        """)
    void actsOnNoSnapshotThatTheApiServerDoesNotConfirm(String members, String expected) {
        effects.current = false;

        Report report = run(members);

        assertThat(effects.log).isEmpty();
        assertThat(messagesOf(report)).isEqualTo(expected);
        assertThat(delayOf(report)).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void memberWithANewVolumeIsReportedAndJoinsAgainBeforeAnyStep() {
        Report report = run("outdated, new-volume needs_join, new");

        assertThat(effects.log).containsExactly("new volume a-1", "store ACTIVE JOINING");
        assertThat(delayOf(report)).isEqualTo(Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                            | effects
        failed, down outdated                | repair a-0
        missing unprovisioned, down outdated | repair a-0
        removed undesired, ready             | repair a-0
        terminating unprovisioned, ready     | ''
        missing, ready                       | ''
        """)
    void repairsBeforeItTakesAStep(String members, String expected) {
        Report report = run(members);

        assertThat(String.join("; ", effects.log)).isEqualTo(expected);
        assertThat(report.hasProblems()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        down, outdated, ready                   | a-1 waits to restart: a-0 is not ready; 2 of 3 members are up to date
        ready, undesired out_of_turn            | 1 of 1 members are up to date, 1 to remove
        ready, undesired unlisted unprovisioned | ''
        ready, down last                        | waits for a-1 to come back
        down, degraded last                     | ''
        """)
    void reportsHowFarItIs(String members, String expected) {
        assertThat(messagesOf(run(members))).isEqualTo(expected);
    }

    @Test
    void reportsABlockedMemberBesideOneThatTheGuardDefers() {
        effects.verdict = Verdict.Type.DEFERRED;

        assertThat(messagesOf(run("down outdated, outdated")))
                .contains("a-0 waits to restart: the guard declines", "a-1 waits to restart: a-0 is not ready");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                                 | seconds since the last restart | mentions the bypass
        degraded outdated, degraded outdated      | 0                              | true
        degraded outdated last, degraded outdated | 599                            | false
        degraded outdated last, degraded outdated | 600                            | true
        down, outdated                            | 600                            | false
        """)
    void mentionsTheBypassIfMembersWaitForEachOther(String members, int seconds, boolean expected) {
        now = now.plusSeconds(seconds);

        assertThat(messagesOf(run(members)).contains("davit.io/bypass-guard=a-0"))
                .isEqualTo(expected);
    }

    @Test
    void disruptionEndsWhenItsMemberIsReadyAgain() {
        revision = "v2";

        Report report = run("last, ready");

        assertThat(effects.roster.isDisrupted()).isFalse();
        assertThat(effects.roster.settled()).containsEntry(TestMembers.GROUP, "v2");
        assertThat(delayOf(report)).isEqualTo(Duration.ZERO);
    }

    @Test
    void disruptionGoesOnWithTheNextMember() {
        run("last, outdated");

        assertThat(effects.roster)
                .isEqualTo(TestMembers.of("ready, last proven").roster());
    }

    @ParameterizedTest
    @CsvSource({"true, v2", "false, v1"})
    void recordsTheRevisionWithWhichAllMembersAreConfirmedToBeReady(boolean current, String expected) {
        revision = "v2";
        effects.current = current;

        Report report = run("ready, ready");

        assertThat(effects.roster.settled()).containsEntry(TestMembers.GROUP, expected);
        assertThat(report.requeue().equals(Requeue.NEVER)).isEqualTo(current);
    }

    private Report run(String description) {
        TestMembers members = TestMembers.of(description);
        effects.roster = members.roster();
        Circumstances circumstances = new Circumstances(false, Deadlocks.NONE, Map.of(TestMembers.GROUP, revision));
        return new Procedure(
                        members.roster(),
                        members.list(),
                        circumstances,
                        effects,
                        RequestCommands.startingWith("annotate"),
                        now)
                .run();
    }

    private static String messagesOf(Report report) {
        return report.problems().stream().map(Problem::message).collect(Collectors.joining("; "));
    }

    private static Duration delayOf(Report report) {
        return Objects.requireNonNull(report.requeue().delay(), "a requeue");
    }

    private static Verdict declined(Verdict.Type type) {
        Problem problem = new Problem("guard", Severity.WAITING, "Degraded", "the guard declines");
        return new Verdict(type, Report.of(problem).and(Requeue.after(BACKOFF)));
    }

    /** Logs the effects. Its guard gives the {@link #verdict} for {@code a-0}, and permits all other members. */
    private static final class FakeEffects implements ProcedureEffects {

        final List<String> log = new ArrayList<>();
        final List<Boolean> othersEligible = new ArrayList<>();
        Roster roster = Roster.EMPTY;
        boolean current = true;
        boolean stillPermitted = true;
        boolean slotFree = true;
        Report rehearsal = Report.EMPTY;
        Optional<Verdict> guardObstacle = Optional.empty();
        Verdict.Type verdict = Verdict.Type.PERMITTED;

        @Override
        public boolean isCurrent() {
            return current;
        }

        @Override
        public boolean isStillPermitted(Offer offer) {
            return stillPermitted;
        }

        @Override
        public void store(Roster next) {
            write("store ", next);
        }

        @Override
        public void storeDeferral(Roster next) {
            write("take back ", next);
        }

        private void write(String verb, Roster next) {
            roster = next;
            log.add(next.entries().values().stream()
                    .map(entry -> entry.phase().name())
                    .collect(Collectors.joining(" ", verb, "")));
        }

        @Override
        public boolean acquireSlot() {
            log.add("slot");
            return slotFree;
        }

        @Override
        public Report rehearse(Offer offer) {
            return rehearsal;
        }

        @Override
        public Optional<Verdict> findGuardObstacle(Offer offer) {
            return guardObstacle;
        }

        @Override
        public Verdict consult(Offer offer, boolean others) {
            String name = offer.member().id().name();
            log.add("ask " + name);
            othersEligible.add(others);
            return name.equals("a-0") && verdict != Verdict.Type.PERMITTED ? declined(verdict) : Verdict.PERMITTED;
        }

        @Override
        public Instant recordDeferred(List<Offer> offers) {
            return TestMembers.DISRUPTED_AT;
        }

        @Override
        public List<String> volumesOf(Offer removal) {
            return List.of("pvc");
        }

        @Override
        public Report disrupt(Offer offer) {
            log.add(offer.type() + " " + offer.member().id().name());
            return Report.of(Requeue.IMMEDIATELY);
        }

        @Override
        public Report repair(Member member, Entry entry) {
            log.add("repair " + member.id().name());
            return Report.of(
                    new Explanation.Action("servers", "created", member.id().name(), List.of()));
        }

        @Override
        public void reportNewVolume(Member member) {
            log.add("new volume " + member.id().name());
        }
    }
}
