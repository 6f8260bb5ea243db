package io.davit.storage.etcd;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Buffers the most recent changes, so that a watch that resumes after a short break needs no request to etcd. */
final class RecentChanges {

    private static final long OVERHEAD_BYTES = 200;

    private final Deque<Change> changes = new ArrayDeque<>();
    private final long maxBytes;
    private long size;

    /** The buffer holds all changes after this revision. */
    private long startRevision;

    /**
     * @param maxBytes the capacity in bytes
     */
    RecentChanges(long startRevision, long maxBytes) {
        this.startRevision = startRevision;
        this.maxBytes = maxBytes;
    }

    synchronized void add(List<Change> next) {
        for (Change change : next) {
            changes.addLast(change);
            size += size(change);
        }
        while (size > maxBytes || (!changes.isEmpty() && changes.getFirst().revision() <= startRevision)) {
            Change oldest = changes.removeFirst();
            size -= size(oldest);
            startRevision = oldest.revision();
        }
    }

    /** Returns the changes with {@code after < revision <= upTo}, or null if some have been evicted. */
    synchronized @Nullable List<Change> between(long after, long upTo) {
        return after < startRevision
                ? null
                : changes.stream()
                        .filter(change -> change.revision() > after && change.revision() <= upTo)
                        .toList();
    }

    private static long size(Change change) {
        return OVERHEAD_BYTES + size(change.entry()) + size(change.previous());
    }

    private static long size(@Nullable Entry entry) {
        return entry == null ? 0 : entry.value().length;
    }
}
