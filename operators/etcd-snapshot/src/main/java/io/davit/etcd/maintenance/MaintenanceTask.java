package io.davit.etcd.maintenance;

import io.davit.etcd.member.Alarm;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Performs one maintenance pass over all members of a cluster. */
public final class MaintenanceTask {

    /** Reclaiming less than a tenth of a database does not justify pausing its member, and the space is soon reused. */
    private static final int MIN_RECLAIMABLE_SIZE_DIVISOR = 10;

    private final List<MemberClient> members;
    private final long defragmentThresholdBytes;
    private final boolean clearNoSpaceAlarm;
    private final boolean databaseWasFull;
    private final Consumer<String> progressListener;

    /**
     * @param defragmentThresholdBytes the minimum number of bytes that a defragmentation must reclaim
     * @param clearNoSpaceAlarm whether the key history may be compacted to clear a {@code NOSPACE} alarm
     * @param databaseWasFull whether the previous {@link Result} reported a full database
     */
    public MaintenanceTask(
            List<MemberClient> members,
            long defragmentThresholdBytes,
            boolean clearNoSpaceAlarm,
            boolean databaseWasFull,
            Consumer<String> progressListener) {
        this.members = members;
        this.defragmentThresholdBytes = defragmentThresholdBytes;
        this.clearNoSpaceAlarm = clearNoSpaceAlarm;
        this.databaseWasFull = databaseWasFull;
        this.progressListener = progressListener;
    }

    /** A member with its last reported status. */
    public record ObservedMember(MemberClient member, MemberStatus status) {}

    /**
     * @param defragmentedCount the number of defragmented members
     * @param isFull whether {@code NOSPACE} was raised although nearly all of the database is in use, so that only a
     *     larger quota or fewer objects help
     */
    public record Result(List<ObservedMember> members, int defragmentedCount, boolean isFull) {}

    /**
     * Defragments the members for which it is worthwhile, and clears {@code NOSPACE} alarms.
     *
     * @throws EtcdException with the reason {@code Corrupt} if the members' data differs; nothing is changed, because
     *     only an administrator can decide which member is right
     */
    public Result run() {
        List<Alarm> alarms = members.getFirst().listAlarms();
        failOnCorruptAlarm(alarms);
        List<ObservedMember> observed = observeMembers();
        List<Alarm> noSpace = alarms.stream()
                .filter(alarm -> alarm.type() == Alarm.Type.NOSPACE)
                .toList();
        if (noSpace.isEmpty()) {
            return new Result(observed, defragment(observed, defragmentThresholdBytes), false);
        }
        if (!clearNoSpaceAlarm) {
            throw new EtcdException(Reason.NoSpace, "etcd rejects writes, because a database has reached its quota");
        }
        return reclaimSpace(observed, noSpace);
    }

    private Result reclaimSpace(List<ObservedMember> observed, List<Alarm> noSpace) {
        long before = maxDatabaseSize(observed);
        progressListener.accept("compacting, because of a NOSPACE alarm");
        compact(observed);
        int defragmented = defragment(observed, databaseWasFull ? before / MIN_RECLAIMABLE_SIZE_DIVISOR : 0);
        // Disarm even if the database is still full, because the quota may have been raised.
        noSpace.forEach(members.getFirst()::disarmAlarm);
        List<ObservedMember> now = observeMembers();
        return new Result(now, defragmented, before - maxDatabaseSize(now) < before / MIN_RECLAIMABLE_SIZE_DIVISOR);
    }

    private static long maxDatabaseSize(List<ObservedMember> observed) {
        return observed.stream()
                .mapToLong(each -> each.status().dbSizeBytes())
                .max()
                .orElseThrow();
    }

    private static void failOnCorruptAlarm(List<Alarm> alarms) {
        List<String> corrupt = alarms.stream()
                .filter(alarm -> alarm.type() == Alarm.Type.CORRUPT)
                .map(alarm -> Long.toHexString(alarm.memberId()))
                .toList();
        if (!corrupt.isEmpty()) {
            throw new EtcdException(
                    Reason.Corrupt,
                    "the data of member %s differs from that of the other members: compare them with 'etcdctl endpoint hashkv --cluster', then remove the member, empty its data directory and add it again"
                            .formatted(String.join(", ", corrupt)));
        }
    }

    /**
     * Reads the status of all members. If one is unavailable, none is defragmented, because quorum may depend on all
     * the others.
     */
    private List<ObservedMember> observeMembers() {
        return members.stream().map(MaintenanceTask::observeMember).toList();
    }

    private static ObservedMember observeMember(MemberClient member) {
        MemberStatus status = member.status();
        if (status.leaderId() == 0) {
            throw new EtcdException(
                    Reason.Unavailable, "etcd at %s is partitioned from its cluster".formatted(member.endpoint()));
        }
        return new ObservedMember(member, status);
    }

    /** Compacts the history, tolerating a concurrent compaction of the same revision. */
    private void compact(List<ObservedMember> observed) {
        long revision = observed.stream()
                .mapToLong(each -> each.status().revision())
                .max()
                .orElseThrow();
        try {
            members.getFirst().compact(revision);
        } catch (EtcdException e) {
            if (e.reason() != Reason.Compacted) {
                throw e;
            }
        }
    }

    private int defragment(List<ObservedMember> observed, long minReclaimableBytes) {
        List<ObservedMember> order = new ArrayList<>(observed);
        order.sort(Comparator.comparing(each -> each.status().isLeader()));
        int count = 0;
        for (ObservedMember each : order) {
            if (each.member().status().reclaimableBytes() >= Math.max(1, minReclaimableBytes)) {
                progressListener.accept("defragmenting " + each.member().endpoint());
                each.member().defragment();
                each.member().status(); // The member must respond again before the next one is paused.
                count++;
            }
        }
        return count;
    }
}
