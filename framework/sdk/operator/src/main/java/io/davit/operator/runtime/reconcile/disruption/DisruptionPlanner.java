package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.disruption.Roster.Entry;
import io.davit.operator.runtime.reconcile.disruption.Roster.Phase;
import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import io.davit.operator.runtime.reconcile.step.Permit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which steps a resource's members need, and which of them are safe now. All methods are pure. */
final class DisruptionPlanner {

    /**
     * A step that must wait, and what for.
     *
     * @param needsDecision whether only an edit or a bypass may end the wait
     */
    record Blocked(Offer step, String cause, boolean needsDecision) {}

    /** @param offers in the order in which they are tried */
    record Plan(List<Offer> offers, List<Blocked> blocked) {}

    private final Roster roster;
    private final List<Member> members;

    /**
     * The members that keep another from being disrupted or admitted. There are few, even among many members. A roster that
     * was rebuilt lacks those that were terminating.
     */
    private final List<Member> unsettled;

    DisruptionPlanner(Roster roster, List<Member> members) {
        this.roster = roster;
        this.members = members;
        this.unsettled = members.stream()
                .filter(each -> roster.phaseOf(each.id()) instanceof Phase phase
                        ? each.health() != Health.READY || (phase != Phase.ACTIVE && phase != Phase.DEFERRED)
                        : each.health() == Health.TERMINATING)
                .toList();
    }

    /** Returns the roster with what has happened to the members since it was stored. */
    static Roster synchronize(Roster stored, List<Member> members) {
        Roster roster = stored;
        for (Member member : members) {
            Entry before = stored.entries().get(member.id());
            Entry after = before == null
                    ? (member.is(Trait.PROVISIONED) ? admitted(member) : null)
                    : synchronize(withCurrentStorage(before, member), member, stored);
            roster = Objects.equals(before, after) ? roster : roster.with(member, after);
            // An unused bypass must not apply to a later disruption.
            if (roster.isRequested(Request.BYPASS, member)
                    && member.permit().allows(Permit.DELETE)
                    && neededSteps(roster, member).isEmpty()) {
                roster = roster.consume(Request.BYPASS, member);
            }
        }
        return roster;
    }

    private static @Nullable Entry synchronize(Entry entry, Member member, Roster roster) {
        return switch (entry.phase()) {
            case JOINING -> entry.withPhase(firstPhase(member));
            case DEFERRED ->
                member.is(Trait.DESIRED)
                                && member.permit() != Permit.NOTHING
                                && !roster.isRequested(Request.REPLACE, member)
                        ? entry.withPhase(firstPhase(member))
                        : entry;
            case REMOVED ->
                member.health() == Health.MISSING && !member.is(Trait.PROVISIONED) && !member.is(Trait.VOLUMES_LEFT)
                        ? null
                        : entry;
            case REPLACED -> member.is(Trait.VOLUMES_LEFT) || mustEnd(entry, member) ? entry : admitted(member);
            case ACTIVE, REMOVING, REPLACING -> entry;
        };
    }

    private static Entry withCurrentStorage(Entry entry, Member member) {
        if (entry.phase().isLeaving()) {
            return entry;
        }
        return (hasNewVolume(entry, member) ? entry.withPhase(firstPhase(member)) : entry)
                .withStorage(member.storage());
    }

    /** Returns whether a member has lost its data without being replaced, which makes it a new one. */
    static boolean hasNewVolume(Entry entry, Member member) {
        return !entry.phase().isLeaving() && member.storage().replaces(entry.storage());
    }

    static Entry admitted(Member member) {
        return new Entry(firstPhase(member), List.of(), "", member.storage());
    }

    private static Phase firstPhase(Member member) {
        return member.is(Trait.NEEDS_JOIN) ? Phase.JOINING : Phase.ACTIVE;
    }

    /** Returns the steps that a member needs, whether or not they are safe now. */
    static List<Offer.Type> neededSteps(Roster roster, Member member) {
        Entry entry = roster.entries().get(member.id());
        if (entry == null) {
            return member.is(Trait.DESIRED) ? List.of(Offer.Type.ADMIT) : List.of();
        }
        Phase phase = entry.phase();
        if (phase.isReleased()) {
            return List.of();
        }
        List<Offer.Type> steps = new ArrayList<>();
        if (phase == Phase.REMOVING || (phase != Phase.REPLACING && !member.is(Trait.DESIRED))) {
            steps.add(Offer.Type.REMOVE);
        } else if (phase == Phase.REPLACING
                || (member.is(Trait.REPLACEABLE) && roster.isRequested(Request.REPLACE, member))) {
            steps.add(Offer.Type.REPLACE);
        }
        boolean stays = steps.isEmpty();
        // A member that is out of turn must work until it is its turn, or it would block the others.
        if (phase == Phase.JOINING && (stays || member.is(Trait.OUT_OF_TURN))) {
            steps.add(Offer.Type.JOIN);
        }
        if ((member.is(Trait.OUTDATED) && (stays || member.isDown()))
                || roster.isRequested(Request.RESTART, member)
                || mustEnd(entry, member)) {
            steps.add(Offer.Type.RESTART);
        }
        return steps;
    }

    /** Returns whether a member is as desired, and no step is needed or under way. */
    static boolean isUpToDate(Roster roster, Member member) {
        return roster.phaseOf(member.id()) == Phase.ACTIVE
                && member.isRunnable()
                && neededSteps(roster, member).isEmpty();
    }

    private static boolean mustEnd(Entry entry, Member member) {
        return !entry.incarnation().isEmpty() && entry.incarnation().equals(member.incarnation());
    }

    /** Returns those of the revisions with which all members of their group are ready. */
    Map<String, String> findSettled(Map<String, String> revisions) {
        Map<String, String> settled = new HashMap<>(revisions);
        for (Member member : members) {
            if (!isUpToDate(roster, member)
                    || member.health() != Health.READY
                    || !member.permit().allows(Permit.DELETE)) {
                settled.remove(member.id().group());
            }
        }
        return settled;
    }

    Plan plan(Circumstances circumstances) {
        List<Offer> offers = new ArrayList<>();
        List<Blocked> blocked = new ArrayList<>();
        for (Member member : members) {
            for (Offer.Type type : neededSteps(roster, member)) {
                Offer step = new Offer(type, member, roster.isRequested(Request.BYPASS, member));
                if (isPossible(step)) {
                    Optional<Blocked> obstacle = step.bypass()
                            ? Optional.empty()
                            : findObstacle(step, circumstances)
                                    .map(cause -> new Blocked(step, cause, waitsMutually(member)))
                                    .or(() -> findUnprovenRevision(step, circumstances));
                    obstacle.ifPresentOrElse(blocked::add, () -> offers.add(step));
                }
            }
        }
        offers.sort(Comparator.comparingInt(this::rank)
                .thenComparing(Offer::type)
                .thenComparing(offer -> !isBroken(offer.member())));
        blocked.sort(Comparator.comparing(each -> !each.needsDecision()));
        return new Plan(offers, blocked);
    }

    /** A member that still serves, but is not ready, blocks the step of another member, for which it may wait itself. */
    private boolean waitsMutually(Member member) {
        Predicate<Member> stuck =
                each -> each.health() == Health.DEGRADED && (each.is(Trait.OUTDATED) || !each.is(Trait.DESIRED));
        return (stuck.test(member) && groupOf(member).filter(stuck).limit(2).count() == 2)
                || (member.health() == Health.DEGRADED
                        && unsettled.stream()
                                .anyMatch(other -> !other.equals(member) && removalWaitsFor(other, member)));
    }

    /** Members that are down go first. A removal whose guard keeps failing must not hold up their repair. */
    private int rank(Offer offer) {
        if (offer.isRemoval() && roster.entryOf(offer.member()).phase().hasBegun()) {
            return 2;
        }
        return offer.member().isDown() && (offer.isRemoval() || offer.type() == Offer.Type.RESTART) ? 0 : 1;
    }

    private boolean isPossible(Offer step) {
        Member member = step.member();
        boolean missing = member.health() == Health.MISSING;
        return switch (step.type()) {
            case ADMIT -> missing && !member.is(Trait.OUT_OF_TURN);
            case JOIN, RESTART -> member.isRunnable();
            case REPLACE -> member.isRunnable() || missing;
            case REMOVE -> (member.isRunnable() || missing) && !member.is(Trait.OUT_OF_TURN);
        };
    }

    private Optional<String> findObstacle(Offer step, Circumstances circumstances) {
        Member member = step.member();
        boolean begun = roster.phaseOf(member.id()) instanceof Phase phase && phase.hasBegun();
        boolean rollback = step.mayBeRollback()
                && member.is(Trait.OUTDATED)
                && roster.isSettledAt(member.id().group(), circumstances.revisionOf(member));
        if (!begun && !rollback && needsDesiredState(step)) {
            return Optional.of("its desired state is not known yet");
        }
        if (step.type() == Offer.Type.JOIN || (step.type() == Offer.Type.RESTART && member.isDown())) {
            return Optional.empty();
        }
        if (member.health() == Health.READY && !begun && circumstances.busy()) {
            return Optional.of("a task or an external call is running");
        }
        return findOtherMember(step, begun, circumstances.deadlocks());
    }

    /**
     * Keeps a second member from moving to a revision with which none is ready. A member that is down may come back with
     * the revision that it has.
     */
    private Optional<Blocked> findUnprovenRevision(Offer step, Circumstances circumstances) {
        Member member = step.member();
        boolean moves = member.is(Trait.OUTDATED)
                && (step.type() == Offer.Type.RESTART
                        || (step.type() == Offer.Type.REPLACE
                                && !roster.entryOf(member).phase().hasBegun()));
        if (!moves
                || hasNothingToLose(member)
                || roster.hasProven(member.id().group(), circumstances.revisionOf(member))
                || correctsOutage(member)) {
            return Optional.empty();
        }
        List<Member> moved = withDesiredRevision(member).toList();
        return moved.isEmpty() || isDesiredRevisionProven(member)
                ? Optional.empty()
                : Optional.of(
                        new Blocked(step, moved.getFirst().id().name() + " is not ready with the new revision", true));
    }

    /** A member that is being recreated comes back with the desired revision. */
    private Stream<Member> withDesiredRevision(Member member) {
        return groupOf(member)
                .filter(each -> each.is(Trait.DESIRED) && !(each.isRunnable() && each.is(Trait.OUTDATED)));
    }

    private boolean isDesiredRevisionProven(Member member) {
        return withDesiredRevision(member).anyMatch(each -> each.health() == Health.READY);
    }

    /** A member may only be slow to start if another one was ready with its revision. */
    private boolean hasNothingToLose(Member member) {
        return isBroken(member) && roster.last() instanceof Roster.LastDisruption last && last.provenRevision() == null;
    }

    /** Returns whether a member has not come back from the last disruption. */
    private boolean isBroken(Member member) {
        return member.health() != Health.READY
                && roster.last() instanceof Roster.LastDisruption last
                && last.member().equals(member.id());
    }

    /** Returns whether no member was ready before the change either. None may be until a quorum has the correction. */
    private boolean correctsOutage(Member member) {
        return isInOutage(member)
                && (!roster.settled().containsKey(member.id().group())
                        || (roster.last() instanceof Roster.LastDisruption last && last.duringOutage()));
    }

    private boolean isInOutage(Member member) {
        return groupOf(member).allMatch(each -> each.health() != Health.READY);
    }

    private Stream<Member> groupOf(Member member) {
        return members.stream()
                .filter(each -> each.id().group().equals(member.id().group()) && roster.phaseOf(each.id()) != null);
    }

    /** Returns the roster with a disruption that begins now. The repair of a member does not end that of another. */
    Roster withDisruption(Offer offer, Circumstances circumstances, Instant now) {
        Member member = offer.member();
        boolean outage = member.is(Trait.OUTDATED) && !offer.bypass() && isInOutage(member);
        String proven = circumstances
                .revisionOf(member)
                .filter(any -> member.permit().allows(Permit.DELETE) && isDesiredRevisionProven(member))
                .orElse(null);
        if (offer.lowersAvailability()) {
            return roster.withLast(new Roster.LastDisruption(member.id(), now, outage, proven));
        }
        return roster.withLast(
                roster.last() instanceof Roster.LastDisruption last && !hasRecovered()
                        ? new Roster.LastDisruption(
                                last.member(),
                                last.slotSince(),
                                outage || last.duringOutage(),
                                last.member().equals(member.id()) ? proven : last.provenRevision())
                        : new Roster.LastDisruption(member.id(), null, outage, proven));
    }

    /** Returns whether a step must wait because it may be unwanted. The repair of a member that is down never is. */
    private static boolean needsDesiredState(Offer step) {
        Member member = step.member();
        return switch (step.type()) {
            case ADMIT, JOIN -> false;
            case REMOVE -> !member.permit().allows(Permit.DELETE);
            case RESTART, REPLACE ->
                member.is(Trait.NOT_RECREATABLE)
                        || !(member.isDown() || member.permit().allows(Permit.DELETE));
        };
    }

    /** Finds another member for which a step must wait. */
    private Optional<String> findOtherMember(Offer step, boolean begun, Deadlocks deadlocks) {
        Member member = step.member();
        boolean needsOthers = step.lowersAvailability() || step.type() == Offer.Type.ADMIT;
        for (Member other : unsettled) {
            Phase phase = Objects.requireNonNullElse(roster.phaseOf(other.id()), Phase.ACTIVE);
            if (other.id().equals(member.id()) || deadlocks.waitsFor(other.id(), member.id())) {
                continue;
            }
            if (phase.isReleased() || (phase.hasBegun() && !begun && !unblocks(step, other))) {
                return Optional.of(other.id().name() + " is being removed");
            }
            if (needsOthers && other.id().group().equals(member.id().group())) {
                if (other.health() != Health.READY) {
                    return Optional.of(other.id().name() + " is not ready");
                }
                if (phase == Phase.JOINING && !begun && awaitsJoin(member)) {
                    return Optional.of(other.id().name() + " has not joined yet");
                }
            }
        }
        // The last disruption may be in another group.
        return needsOthers
                        && roster.last() instanceof Roster.LastDisruption last
                        && last.slotSince() != null
                        && !last.member().group().equals(member.id().group())
                        && !deadlocks.waitsFor(last.member(), member.id())
                        && !hasRecovered()
                ? Optional.of(last.member().name() + " is not ready")
                : Optional.empty();
    }

    /** A join may need all members, so the repair of one that is not ready does not wait for it. */
    private boolean awaitsJoin(Member member) {
        return roster.phaseOf(member.id()) != Phase.JOINING && member.health() != Health.DEGRADED;
    }

    /** A removal that has begun waits for an unready member, whose repair or own removal must therefore not wait for it. */
    private boolean unblocks(Offer step, Member leaving) {
        return step.mayBeRollback()
                || (step.isRemoval() && step.member().isDown() && removalWaitsFor(leaving, step.member()));
    }

    private boolean removalWaitsFor(Member leaving, Member unready) {
        return roster.phaseOf(leaving.id()) instanceof Phase phase
                && phase.hasBegun()
                && !leaving.isDown()
                && (leaving.id().group().equals(unready.id().group())
                        || (roster.last() instanceof Roster.LastDisruption last
                                && last.slotSince() != null
                                && last.member().equals(unready.id())));
    }

    /** Returns whether the member of the last disruption is known to be back, or gone. */
    boolean hasRecovered() {
        return !(roster.last() instanceof Roster.LastDisruption last)
                || !(roster.phaseOf(last.member()) instanceof Phase phase)
                || (!phase.hasBegun()
                        && !phase.isReleased()
                        && members.stream()
                                .anyMatch(each -> each.id().equals(last.member()) && each.health() == Health.READY));
    }
}
