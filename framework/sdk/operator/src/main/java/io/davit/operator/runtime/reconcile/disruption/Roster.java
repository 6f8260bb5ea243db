package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The durable record of a resource's members. It tells a repair from a join, and lets a removal outlast a crash.
 *
 * @param last the latest disruption, until that member is ready or gone and no other follows
 * @param requests the name of the member in each request that has not been dealt with
 * @param settled for each group, the revision that all of its members were last ready with
 */
public record Roster(
        Map<Member.Id, Entry> entries,
        @Nullable LastDisruption last,
        Map<Request, String> requests,
        Map<String, String> settled) {

    static final Roster EMPTY = new Roster(Map.of(), null, Map.of(), Map.of());

    /** So many entries fit into an annotation. */
    static final int MAX_MEMBERS = 500;

    /** Where a member is in its life. */
    public enum Phase {
        JOINING,
        ACTIVE,
        /** The guard has deferred a removal, for which it may have made preparations. */
        DEFERRED,
        /** The guard may have removed the member from the system, so the removal must be completed. */
        REMOVING,
        /** The guard has permitted the removal. Its objects are being deleted. */
        REMOVED,
        REPLACING,
        REPLACED;

        boolean hasBegun() {
            return this == REMOVING || this == REPLACING;
        }

        public boolean isReleased() {
            return this == REMOVED || this == REPLACED;
        }

        boolean isLeaving() {
            return hasBegun() || isReleased();
        }
    }

    /** An annotation with which an administrator names a member. Each value acts once; see {@link RequestLog}. */
    public enum Request {
        RESTART("davit.io/restart"),
        REPLACE("davit.io/replace"),
        BYPASS("davit.io/bypass-guard");

        final String annotation;

        Request(String annotation) {
            this.annotation = annotation;
        }
    }

    /**
     * @param volumes the UIDs of the PVCs that are deleted with the member
     * @param incarnation one that must end, or empty
     * @param storage the PVCs with which the member has joined
     */
    public record Entry(Phase phase, List<String> volumes, String incarnation, Storage storage) {

        Entry withPhase(Phase next) {
            return new Entry(next, volumes, incarnation, storage);
        }

        Entry withIncarnation(String ending) {
            return new Entry(phase, volumes, ending, storage);
        }

        Entry withStorage(Storage current) {
            return new Entry(phase, volumes, incarnation, storage.updatedWith(current));
        }
    }

    /**
     * @param slotSince when a ready member was disrupted; null for the repair of one that was down
     * @param duringOutage whether a member has been restarted while none of its group was ready
     * @param provenRevision the revision that it was given, if another member of its group was ready with that
     */
    public record LastDisruption(
            Member.Id member,
            @Nullable Instant slotSince,
            boolean duringOutage,
            @Nullable String provenRevision) {}

    /** Returns null unless the member has been admitted. */
    public @Nullable Phase phaseOf(Member.Id member) {
        Entry entry = entries.get(member);
        return entry == null ? null : entry.phase();
    }

    Entry entryOf(Member member) {
        return Objects.requireNonNull(entries.get(member.id()));
    }

    Stream<Key> keysOf(String group) {
        return entries.keySet().stream().filter(id -> id.group().equals(group)).map(Member.Id::key);
    }

    /** Returns whether the group has no members yet, so that all of them are created together. */
    public boolean isBootstrapping(String group) {
        return keysOf(group).findAny().isEmpty();
    }

    /** Returns whether a missing member is created at once, because that is a repair or the bootstrap. */
    public boolean permitsCreation(Member.Id member) {
        return phaseOf(member) instanceof Phase phase ? !phase.isReleased() : isBootstrapping(member.group());
    }

    /** Returns whether a disruption has begun and not ended. */
    public boolean isDisrupted() {
        return last != null
                || entries.values().stream().anyMatch(entry -> entry.phase().isLeaving());
    }

    boolean isDisrupted(String group) {
        return (last != null && last.member().group().equals(group)) || hasLeavingMember(group);
    }

    boolean hasLeavingMember(String group) {
        return phasesOf(group).anyMatch(Phase::isLeaving);
    }

    boolean hasJoiningMember(String group) {
        return phasesOf(group).anyMatch(phase -> phase == Phase.JOINING);
    }

    private Stream<Phase> phasesOf(String group) {
        return entries.entrySet().stream()
                .filter(each -> each.getKey().group().equals(group))
                .map(each -> each.getValue().phase());
    }

    boolean isSettledAt(String group, Optional<String> revision) {
        return revision.isPresent() && revision.get().equals(settled.get(group));
    }

    /** Returns whether a member of a group is known to have been ready with a revision. */
    boolean hasProven(String group, Optional<String> revision) {
        return isSettledAt(group, revision)
                || (last != null
                        && last.member().group().equals(group)
                        && revision.filter(it -> it.equals(last.provenRevision()))
                                .isPresent());
    }

    boolean isRequested(Request request, Member member) {
        return member.id().name().equals(requests.get(request));
    }

    /** @param entry null to remove the member */
    Roster with(Member member, @Nullable Entry entry) {
        Map<Member.Id, Entry> changed = new LinkedHashMap<>(entries);
        changed.compute(member.id(), (id, before) -> entry);
        return new Roster(changed, last, requests, settled);
    }

    Roster withLast(@Nullable LastDisruption disruption) {
        return new Roster(entries, disruption, requests, settled);
    }

    Roster withRequests(Map<Request, String> current) {
        return new Roster(entries, last, current, settled);
    }

    Roster withSettled(Map<String, String> revisions) {
        Map<String, String> changed = new TreeMap<>(settled);
        changed.putAll(revisions);
        return new Roster(entries, last, requests, changed);
    }

    /** Removes a request if it names this member. */
    Roster consume(Request request, Member member) {
        Map<Request, String> remaining = new HashMap<>(requests);
        return remaining.remove(request, member.id().name()) ? withRequests(remaining) : this;
    }
}
