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
 * <p>An entry takes 12 bytes. The newest {@value #MAX_PAGES} pages of {@value #PAGE_SIZE} revisions are kept.
 */
public final class RevisionAuthors {

    private static final int PAGE_SIZE = 1024;
    private static final int MAX_PAGES = 256;

    private final Clock clock;
    private final TreeMap<Long, Page> pages = new TreeMap<>();

    public RevisionAuthors(Clock clock) {
        this.clock = clock;
    }

    /** The author and time of a revision. */
    public record Authorship(String user, Instant time) {}

    private static final class Page {
        final String[] users = new String[PAGE_SIZE];
        final long[] timestampsMillis = new long[PAGE_SIZE];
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
        Page page = pages.get(revision / PAGE_SIZE);
        if (page == null) {
            if (pages.size() == MAX_PAGES) {
                pages.pollFirstEntry();
            }
            page = new Page();
            pages.put(revision / PAGE_SIZE, page);
        }
        page.users[(int) (revision % PAGE_SIZE)] = user;
        page.timestampsMillis[(int) (revision % PAGE_SIZE)] = clock.millis();
    }

    /** Returns the author of a revision; empty if another server, an earlier run or internal housekeeping wrote it. */
    public synchronized Optional<Authorship> authorOf(long revision) {
        Page page = revision < 0 ? null : pages.get(revision / PAGE_SIZE);
        int at = (int) (revision % PAGE_SIZE);
        return page == null || page.users[at] == null
                ? Optional.empty()
                : Optional.of(new Authorship(page.users[at], Instant.ofEpochMilli(page.timestampsMillis[at])));
    }
}
