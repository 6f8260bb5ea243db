package io.davit.storage.etcd;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Buffers the most recent changes, so that a watch that resumes after a short break needs no request to etcd. */
final class RecentChanges {

    private static final long CHANGE_OVERHEAD_BYTES = 200;

    private final Deque<Change> changes = new ArrayDeque<>();
    private final long maxBytes;
    private long sizeBytes;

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
            sizeBytes += estimateBytes(change);
        }
        while (sizeBytes > maxBytes || (!changes.isEmpty() && changes.getFirst().revision() <= startRevision)) {
            Change oldest = changes.removeFirst();
            sizeBytes -= estimateBytes(oldest);
            startRevision = oldest.revision();
        }
    }

    /** Returns the changes with {@code after < revision <= upTo}, or null if some have been evicted. */
    synchronized @Nullable List<Change> changesBetween(long after, long upTo) {
        return after < startRevision
                ? null
                : changes.stream()
                        .filter(change -> change.revision() > after && change.revision() <= upTo)
                        .toList();
    }

    private static long estimateBytes(Change change) {
        return CHANGE_OVERHEAD_BYTES + estimateBytes(change.entry()) + estimateBytes(change.previous());
    }

    private static long estimateBytes(@Nullable Entry entry) {
        return entry == null ? 0 : entry.value().length;
    }
}
