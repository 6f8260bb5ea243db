package io.davit.operator.runtime.reconcile.disruption;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member that is not ready, and what would repair it. All methods are pure.
 *
 * @param disruptedAt null unless the operator has taken it out of service
 */
public record StuckMember(
        String name, Remedy remedy, @Nullable Instant disruptedAt, RequestCommands commands) {

    /** After this time, a member is no longer assumed to be starting. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** These take about as long. A container that is briefly ready after each of them resets every timer. */
    private static final int PATIENCE_RESTARTS = 6;

    enum Remedy {
        /** It has a revision with which the members were never ready. */
        REVERT,
        /** It has the revision with which all others are ready, so its data is what differs. */
        REPLACE
    }

    /**
     * @param faulty whether a pod of the resource reports a fault
     * @param mayComeFromData false if that fault would remain with new volumes
     * @param restarts those of the container that crashes
     */
    public record Evidence(boolean faulty, boolean mayComeFromData, int restarts, Instant notReadySince, Instant now) {}

    static Optional<StuckMember> find(
            String group, List<Member> members, Roster roster, Optional<String> revision, RequestCommands commands) {
        List<Member> unready = members.stream()
                .filter(each -> each.health() != Member.Health.READY
                        && roster.phaseOf(each.id()) instanceof Roster.Phase phase
                        && !phase.isLeaving())
                .toList();
        if (unready.isEmpty() || revision.isEmpty() || !roster.settled().containsKey(group)) {
            return Optional.empty();
        }
        boolean settled = roster.isSettledAt(group, revision);
        return unready.stream()
                .filter(each -> each.isRunnable() && !each.is(Member.Trait.OUTDATED))
                .filter(each ->
                        !settled || (unready.size() == 1 && members.size() > 1 && each.is(Member.Trait.REPLACEABLE)))
                .findFirst()
                .map(each -> new StuckMember(
                        each.id().name(),
                        settled ? Remedy.REPLACE : Remedy.REVERT,
                        roster.last() instanceof Roster.LastDisruption last
                                        && last.member().equals(each.id())
                                ? last.slotSince()
                                : null,
                        commands));
    }

    /** Returns advice once the evidence supports it. A replacement deletes data, so it is never advised early. */
    public Optional<String> advise(Evidence evidence) {
        Instant since = Objects.requireNonNullElse(disruptedAt, evidence.notReadySince());
        boolean overdue = !evidence.now().isBefore(since.plus(PATIENCE)) || evidence.restarts() >= PATIENCE_RESTARTS;
        if (remedy == Remedy.REVERT) {
            return evidence.faulty() || overdue ? Optional.of(adviseRevert(name)) : Optional.empty();
        }
        return overdue && evidence.mayComeFromData()
                ? Optional.of("if the data of %s is damaged or lost, replace the member, which deletes its PVCs: %s"
                        .formatted(name, commands.make(Roster.Request.REPLACE, name)))
                : Optional.empty();
    }

    public static String adviseRevert(String subject) {
        return subject
                + " is not ready after a change; to repair it, revert the edit or the release that made the change";
    }
}
