package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.disruption.ProcedureEffects.Verdict;
import io.davit.operator.runtime.reconcile.disruption.Roster.Entry;
import io.davit.operator.runtime.reconcile.disruption.Roster.Phase;
import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes at most one step in a reconciliation. It orders the writes of the {@link Roster} around the effects, so that a
 * crash between any two of them is safe.
 */
public final class Procedure {
    /** PodDisruptionBudgets, slots and the PVCs of a StatefulSet are not watched. */
    static final Requeue POLL = Requeue.after(Duration.ofSeconds(2));

    private static final Report STALE = Report.of(Requeue.after(Duration.ofMillis(100)));

    /** @param ends whether no other offer may follow */
    private record Attempt(boolean ends, Report report) {}

    private final List<Member> members;
    private final Circumstances circumstances;
    private final ProcedureEffects effects;
    private final RequestCommands commands;
    private final Instant now;
    private final Deferrals deferrals = new Deferrals();
    private Roster roster;

    public Procedure(
            Roster roster,
            List<Member> members,
            Circumstances circumstances,
            ProcedureEffects effects,
            RequestCommands commands,
            Instant now) {
        this.roster = roster;
        this.members = members;
        this.circumstances = circumstances;
        this.effects = effects;
        this.commands = commands;
        this.now = now;
    }

    /** Reports a problem until all members are up to date. */
    public Report run() {
        Roster synced = DisruptionPlanner.synchronize(roster, members);
        DisruptionPlanner planner = new DisruptionPlanner(synced, members);
        Report progress = findProgress(synced, members)
                .or(() -> findUnrecovered(synced))
                .map(Report::of)
                .orElse(Report.EMPTY);
        DisruptionPlanner.Plan plan = planner.plan(circumstances);
        List<Member> repairs =
                members.stream().filter(member -> needsRepair(synced, member)).toList();
        boolean recovered = synced.last() != null && planner.hasRecovered();
        Map<String, String> settled = planner.findSettled(circumstances.revisions());
        Report waiting =
                plan.blocked().isEmpty() ? Report.EMPTY : blocked(plan.blocked().getFirst());
        if (synced.equals(roster) && repairs.isEmpty() && plan.offers().isEmpty() && !recovered) {
            effects.recordDeferred(List.of());
            return waiting.and(progress).and(settle(settled));
        }
        if (!effects.isCurrent()) {
            // The last disruption may be what the cache has not seen.
            return STALE.and(
                    progress.hasProblems()
                            ? progress
                            : Report.of(problem(Problem.PROGRESSING, "waits for the state of the members")));
        }
        if (!synced.equals(roster)) {
            members.stream()
                    .filter(member -> roster.entries().get(member.id()) instanceof Entry entry
                            && DisruptionPlanner.hasNewVolume(entry, member))
                    .forEach(effects::reportNewVolume);
            // The snapshot of the members is based on the former roster.
            store(synced);
            return progress.and(Requeue.IMMEDIATELY);
        }
        Report report = Report.EMPTY;
        for (Member member : repairs) {
            report = report.and(effects.repair(member, roster.entryOf(member))).and(POLL);
        }
        if (!report.actions().isEmpty()) {
            return report.and(progress);
        }
        Attempt attempt = tryOffers(plan.offers());
        if (!attempt.ends() && recovered) {
            store(roster.withLast(null).withSettled(settled));
            report = report.and(Requeue.IMMEDIATELY); // tasks may start
        }
        return report.and(deferrals.report(effects.recordDeferred(deferrals.offers()), now, commands))
                .and(attempt.report())
                .and(attempt.ends() ? Report.EMPTY : waiting)
                .and(progress);
    }

    private Report settle(Map<String, String> revisions) {
        Roster next = roster.withSettled(revisions);
        if (!next.equals(roster) && !effects.isCurrent()) {
            return STALE;
        }
        store(next);
        return Report.EMPTY;
    }

    /** Describes how far the procedure is; empty if all members are up to date. */
    static Optional<Problem> findProgress(Roster roster, List<Member> members) {
        int desired = 0;
        int upToDate = 0;
        int leaving = 0;
        for (Member member : members) {
            desired += member.is(Member.Trait.DESIRED) ? 1 : 0;
            upToDate += DisruptionPlanner.isUpToDate(roster, member) ? 1 : 0;
            leaving += !member.is(Member.Trait.DESIRED) && roster.phaseOf(member.id()) != null ? 1 : 0;
        }
        return upToDate == desired && leaving == 0
                ? Optional.empty()
                : Optional.of(problem(
                        Problem.PROGRESSING,
                        upToDate + " of " + desired + " members are up to date"
                                + (leaving == 0 ? "" : ", " + leaving + " to remove")));
    }

    /** The status of a StatefulSet may still count the pod that was evicted. */
    private Optional<Problem> findUnrecovered(Roster synced) {
        return Optional.ofNullable(synced.last())
                .map(Roster.LastDisruption::member)
                .filter(id ->
                        members.stream().anyMatch(each -> each.id().equals(id) && each.health() == Member.Health.DOWN))
                .map(id -> problem(Problem.PROGRESSING, "waits for " + id.name() + " to come back"));
    }

    private static boolean needsRepair(Roster roster, Member member) {
        return roster.phaseOf(member.id()) instanceof Phase phase
                && (phase.isReleased()
                        || member.health() == Member.Health.FAILED
                        || (member.health() != Member.Health.TERMINATING && !member.is(Member.Trait.PROVISIONED)));
    }

    private Attempt tryOffers(List<Offer> offers) {
        Report report = Report.EMPTY;
        for (Offer offer : offers) {
            boolean othersEligible = offers.stream()
                    .anyMatch(other -> other.type() == offer.type()
                            && !other.equals(offer)
                            && other.member()
                                    .id()
                                    .group()
                                    .equals(offer.member().id().group()));
            Attempt attempt = switch (offer.type()) {
                case ADMIT -> advance(offer, DisruptionPlanner.admitted(offer.member()));
                case JOIN -> join(offer);
                case RESTART, REMOVE, REPLACE -> disrupt(offer, othersEligible);
            };
            if (attempt.ends()) {
                return attempt;
            }
            report = report.and(attempt.report());
        }
        return new Attempt(false, report);
    }

    private Attempt join(Offer offer) {
        Verdict verdict = consult(offer, false);
        return verdict.type() == Verdict.Type.PERMITTED
                ? advance(offer, roster.entryOf(offer.member()).withPhase(Phase.ACTIVE))
                : declined(offer, verdict);
    }

    private Attempt advance(Offer offer, Entry entry) {
        deferrals.clear();
        store(roster.with(offer.member(), entry).consume(Request.BYPASS, offer.member()));
        return new Attempt(true, Report.of(Requeue.IMMEDIATELY));
    }

    private Attempt disrupt(Offer offer, boolean othersEligible) {
        boolean begun = roster.entryOf(offer.member()).phase().hasBegun();
        if (offer.lowersAvailability() && !offer.bypass() && !begun && !effects.acquireSlot()) {
            return new Attempt(
                    false,
                    blocked(new DisruptionPlanner.Blocked(
                            offer,
                            "other resources are being disrupted (davit.operator.max-concurrent-disruptions)",
                            false)));
        }
        Report rehearsal = effects.rehearse(offer);
        if (rehearsal.hasProblems()) {
            return new Attempt(false, rehearsal);
        }
        // A removal must not be recorded as begun for a guard that cannot even be called.
        if (offer.isRemoval()
                && !offer.bypass()
                && effects.findGuardObstacle(offer).orElse(null) instanceof Verdict verdict) {
            return declined(offer, verdict);
        }
        return offer.isRemoval() ? remove(offer, othersEligible, begun) : restart(offer, othersEligible);
    }

    private Attempt restart(Offer offer, boolean othersEligible) {
        Verdict verdict = consult(offer, othersEligible);
        if (verdict.type() != Verdict.Type.PERMITTED) {
            return declined(offer, verdict);
        }
        if (!effects.isStillPermitted(offer)) {
            return new Attempt(true, STALE);
        }
        Member member = offer.member();
        Entry entry = roster.entryOf(member);
        deferrals.clear();
        Roster next = withDisruption(offer).consume(Request.BYPASS, member);
        // The request becomes part of the entry, so that it takes effect exactly once.
        store(
                roster.isRequested(Request.RESTART, member)
                        ? next.consume(Request.RESTART, member)
                                .with(member, entry.withIncarnation(member.incarnation()))
                        : next);
        return new Attempt(true, effects.disrupt(offer));
    }

    private Attempt remove(Offer offer, boolean othersEligible, boolean begun) {
        Member member = offer.member();
        boolean replace = offer.type() == Offer.Type.REPLACE;
        Roster before = roster;
        if (!begun) {
            Phase phase = replace ? Phase.REPLACING : Phase.REMOVING;
            store(withDisruption(offer).with(member, new Entry(phase, effects.volumesOf(offer), "", Storage.UNKNOWN)));
        }
        Verdict verdict = consult(offer, othersEligible);
        if (verdict.type() == Verdict.Type.DEFERRED && !begun) {
            Entry entry = before.entryOf(member);
            Roster deferred =
                    entry.phase() == Phase.JOINING ? before : before.with(member, entry.withPhase(Phase.DEFERRED));
            effects.storeDeferral(deferred);
            roster = deferred;
            return declined(offer, verdict);
        }
        if (verdict.type() != Verdict.Type.PERMITTED) {
            return new Attempt(
                    !begun || verdict.type() == Verdict.Type.HUNG,
                    declined(offer, verdict).report());
        }
        if (!effects.isStillPermitted(offer)) {
            return new Attempt(true, STALE);
        }
        deferrals.clear();
        Report report = effects.disrupt(offer);
        Entry released = roster.entryOf(member)
                .withPhase(replace ? Phase.REPLACED : Phase.REMOVED)
                .withIncarnation(member.incarnation());
        store(roster.with(member, released)
                .consume(Request.BYPASS, member)
                .consume(Request.REPLACE, member)
                .consume(Request.RESTART, member));
        return new Attempt(true, report.and(Requeue.IMMEDIATELY));
    }

    private Roster withDisruption(Offer offer) {
        return new DisruptionPlanner(roster, members).withDisruption(offer, circumstances, now);
    }

    private Verdict consult(Offer offer, boolean othersEligible) {
        return offer.bypass() ? Verdict.PERMITTED : effects.consult(offer, othersEligible);
    }

    private Attempt declined(Offer offer, Verdict verdict) {
        deferrals.add(offer, verdict.report().problems());
        return new Attempt(verdict.type() == Verdict.Type.HUNG, verdict.report().withoutProblems());
    }

    private Report blocked(DisruptionPlanner.Blocked blocked) {
        String advice = blocked.needsDecision()
                        && Deadlocks.endOfGracePeriod(roster, now).isEmpty()
                ? Deferrals.adviseBypass(blocked.step(), commands)
                : "";
        return Report.of(problem(
                        Problem.PROGRESSING, Deferrals.describe(List.of(blocked.step()), blocked.cause()) + advice))
                .and(Requeue.after(Duration.ofSeconds(5)));
    }

    private void store(Roster next) {
        if (!next.equals(roster)) {
            effects.store(next);
            roster = next;
        }
    }

    private static Problem problem(String reason, String message) {
        return new Problem(null, Severity.WAITING, reason, message);
    }
}
