package io.davit.etcd.maintenance;

import io.davit.etcd.member.Alarm;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.Member;
import io.davit.etcd.member.MemberStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Looks after all members of a cluster once. */
public final class Upkeep {

    /** Less than a tenth of a database is not worth another pause of its member, and is soon used again. */
    private static final int SHARE = 10;

    private final List<Member> members;
    private final long floor;
    private final boolean endNoSpace;
    private final boolean wasFull;
    private final Consumer<String> progress;

    /**
     * @param floor how many bytes a defragmentation has to give back
     * @param endNoSpace whether the history of keys may be given up to end the alarm
     * @param wasFull what the last {@link Result} said
     */
    public Upkeep(List<Member> members, long floor, boolean endNoSpace, boolean wasFull, Consumer<String> progress) {
        this.members = members;
        this.floor = floor;
        this.endNoSpace = endNoSpace;
        this.wasFull = wasFull;
        this.progress = progress;
    }

    /** A member with what it told last. */
    public record Seen(Member member, MemberStatus status) {}

    /**
     * @param defragmented how many members were
     * @param isFull whether {@code NOSPACE} was raised although nearly all of the database is in use: only a larger quota or fewer objects help
     */
    public record Result(List<Seen> members, int defragmented, boolean isFull) {}

    /**
     * Defragments where it is worthwhile, and ends {@code NOSPACE}.
     *
     * @throws EtcdException with the reason {@code Corrupt} if members have different data: nothing is done then, since only people can say which are right
     */
    public Result run() {
        List<Alarm> alarms = members.getFirst().alarms();
        refuseCorruption(alarms);
        List<Seen> seen = look();
        List<Alarm> noSpace = alarms.stream()
                .filter(alarm -> alarm.type() == Alarm.Type.NOSPACE)
                .toList();
        if (noSpace.isEmpty()) {
            return new Result(seen, defragment(seen, floor), false);
        }
        if (!endNoSpace) {
            throw new EtcdException(Reason.NoSpace, "etcd rejects writes, because a database has reached its quota");
        }
        return makeRoom(seen, noSpace);
    }

    private Result makeRoom(List<Seen> seen, List<Alarm> noSpace) {
        long before = largest(seen);
        progress.accept("compacting, because of a NOSPACE alarm");
        compact(seen);
        int defragmented = defragment(seen, wasFull ? before / SHARE : 0);
        // Even if it stays full: somebody may have raised the quota.
        noSpace.forEach(members.getFirst()::disarm);
        List<Seen> now = look();
        return new Result(now, defragmented, before - largest(now) < before / SHARE);
    }

    private static long largest(List<Seen> seen) {
        return seen.stream().mapToLong(each -> each.status().size()).max().orElseThrow();
    }

    private static void refuseCorruption(List<Alarm> alarms) {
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

    /** While one is away, the cluster may need all others: nobody is defragmented then. */
    private List<Seen> look() {
        return members.stream().map(Upkeep::look).toList();
    }

    private static Seen look(Member member) {
        MemberStatus status = member.status();
        if (status.leaderId() == 0) {
            throw new EtcdException(
                    Reason.Unavailable, "etcd at %s is partitioned from its cluster".formatted(member.endpoint()));
        }
        return new Seen(member, status);
    }

    /** Somebody may have compacted the same revision just now. */
    private void compact(List<Seen> seen) {
        long revision =
                seen.stream().mapToLong(each -> each.status().revision()).max().orElseThrow();
        try {
            members.getFirst().compact(revision);
        } catch (EtcdException e) {
            if (e.reason() != Reason.Compacted) {
                throw e;
            }
        }
    }

    private int defragment(List<Seen> seen, long least) {
        List<Seen> order = new ArrayList<>(seen);
        order.sort(Comparator.comparing(each -> each.status().isLeader()));
        int count = 0;
        for (Seen each : order) {
            if (each.member().status().reclaimable() >= Math.max(1, least)) {
                progress.accept("defragmenting " + each.member().endpoint());
                each.member().defragment();
                each.member().status(); // it has to answer again before the next one stops to
                count++;
            }
        }
        return count;
    }
}
