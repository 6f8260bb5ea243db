package io.davit.storage.etcd;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest changes, so that a watch which goes on after a short break need not ask etcd. */
final class Recent {

    private static final long OVERHEAD = 200;

    private final Deque<Change> changes = new ArrayDeque<>();
    private final long most;
    private long size;

    /** All changes after this revision are here. */
    private long since;

    /** @param most how many bytes to keep */
    Recent(long since, long most) {
        this.since = since;
        this.most = most;
    }

    synchronized void add(List<Change> next) {
        for (Change change : next) {
            changes.addLast(change);
            size += size(change);
        }
        while (size > most || (!changes.isEmpty() && changes.getFirst().revision() <= since)) {
            Change oldest = changes.removeFirst();
            size -= size(oldest);
            since = oldest.revision();
        }
    }

    /** What changed after a revision, up to another one; null when some of it is forgotten. */
    synchronized @Nullable List<Change> between(long after, long upTo) {
        return after < since
                ? null
                : changes.stream()
                        .filter(change -> change.revision() > after && change.revision() <= upTo)
                        .toList();
    }

    private static long size(Change change) {
        return OVERHEAD + size(change.entry()) + size(change.previous());
    }

    private static long size(@Nullable Entry entry) {
        return entry == null ? 0 : entry.value().length;
    }
}
