package io.davit.registry.write;

import io.davit.storage.Outcome;
import io.davit.storage.Store;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the user and time of each revision that this server has written since startup, because managedFields record
 * neither users nor deletions.
 *
 * <p>An entry takes 12 bytes. The newest {@value #MAX_PAGES} pages of {@value #REVISIONS_PER_PAGE} revisions are kept.
 */
public final class RevisionAuthors {

    private static final int REVISIONS_PER_PAGE = 1024;
    private static final int MAX_PAGES = 256;

    private final Clock clock;
    private final TreeMap<Long, Page> pages = new TreeMap<>();

    public RevisionAuthors(Clock clock) {
        this.clock = clock;
    }

    /** The author and time of a revision. */
    public record AuthorAndTime(String user, Instant time) {}

    private static final class Page {
        final String[] users = new String[REVISIONS_PER_PAGE];
        final long[] timestampsMillis = new long[REVISIONS_PER_PAGE];
    }

    /** Calls {@link Store#compareAndSet} and records the author on success. */
    Outcome compareAndSet(Store store, String key, long expected, byte @Nullable [] value, WriteOptions options) {
        Outcome outcome = store.compareAndSet(key, expected, value);
        if (outcome instanceof Outcome.Committed committed) {
            recordAuthor(committed.revision(), options.caller().name());
        }
        return outcome;
    }

    synchronized void recordAuthor(long revision, String user) {
        Page page = pages.get(revision / REVISIONS_PER_PAGE);
        if (page == null) {
            if (pages.size() == MAX_PAGES) {
                pages.pollFirstEntry();
            }
            page = new Page();
            pages.put(revision / REVISIONS_PER_PAGE, page);
        }
        page.users[(int) (revision % REVISIONS_PER_PAGE)] = user;
        page.timestampsMillis[(int) (revision % REVISIONS_PER_PAGE)] = clock.millis();
    }

    /** Returns the author of a revision; empty if another server, an earlier run or internal housekeeping wrote it. */
    public synchronized Optional<AuthorAndTime> authorOf(long revision) {
        Page page = revision < 0 ? null : pages.get(revision / REVISIONS_PER_PAGE);
        int at = (int) (revision % REVISIONS_PER_PAGE);
        return page == null || page.users[at] == null
                ? Optional.empty()
                : Optional.of(new AuthorAndTime(page.users[at], Instant.ofEpochMilli(page.timestampsMillis[at])));
    }
}
