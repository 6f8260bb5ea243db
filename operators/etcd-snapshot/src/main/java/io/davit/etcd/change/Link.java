package io.davit.etcd.change;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.davit.etcd.member.Message;
import io.davit.snapshot.RevisionKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Some changes that follow each other without a gap.
 *
 * @param after the revision before the first one
 * @param last the revision of the last one
 * @param leases that keys were written with: for how many seconds each was granted
 */
record Link(long after, long last, List<Change> changes, Map<Long, Long> leases) {

    /** Links that follow each other, in one. */
    static Link of(List<Link> links) {
        List<Change> changes = new ArrayList<>();
        Map<Long, Long> leases = new TreeMap<>();
        for (Link link : links) {
            changes.addAll(link.changes());
            leases.putAll(link.leases());
        }
        return new Link(links.getFirst().after(), links.getLast().last(), changes, leases);
    }

    /** About how many bytes of heap it takes. */
    int size() {
        return changes.stream().mapToInt(Change::size).sum();
    }

    /** When a revision was received; null if that was not recorded. */
    @Nullable
    Instant received(long revision) {
        return changes.reversed().stream()
                .filter(change -> change.revision() == revision)
                .findFirst()
                .map(Change::received)
                .orElse(null);
    }

    byte[] bytes() {
        Message message = new Message().with(1, after).with(2, last);
        changes.forEach(change -> message.with(3, message(change)));
        leases.forEach(
                (id, seconds) -> message.with(4, new Message().with(1, id).with(2, seconds)));
        return message.toByteArray();
    }

    static Link read(byte[] bytes) {
        Message message = Message.read(UnsafeByteOperations.unsafeWrap(bytes));
        Map<Long, Long> leases = new TreeMap<>();
        message.messages(4).forEach(lease -> leases.put(lease.number(1), lease.number(2)));
        return new Link(
                message.number(1),
                message.number(2),
                message.messages(3).stream().map(Link::change).toList(),
                leases);
    }

    private static Message message(Change change) {
        Instant received = change.received();
        return new Message()
                .with(1, ByteString.copyFrom(change.at().bytes()))
                .with(2, change.keyValue())
                .with(3, received == null ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, received))
                .with(4, change.live() ? 1 : 0);
    }

    private static Change change(Message message) {
        return new Change(
                RevisionKey.read(message.bytes(1).toByteArray()),
                message.bytes(2),
                message.number(3) == 0 ? null : Instant.EPOCH.plusNanos(message.number(3)),
                message.isTrue(4));
    }
}
