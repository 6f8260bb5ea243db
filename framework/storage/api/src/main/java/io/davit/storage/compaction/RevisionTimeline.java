package io.davit.storage.compaction;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Records which revision was the latest at which time, oldest first.
 *
 * <p>Ages are measured as time elapsed between observations, so adjusting the clock does not change them. Only the gap
 * between two processes is taken from the wall clock; records dated in the future count as new.
 */
final class RevisionTimeline {

    private static final int SIZE = 2 * Long.BYTES;

    private final InstantSource passing;
    private final Deque<Note> notes = new ArrayDeque<>();
    private Instant looked;
    private Duration passed = Duration.ZERO;

    /**
     * @param at the elapsed time when the revision was recorded
     */
    private record Note(Duration at, long revision) {}

    /**
     * @param passing the time source; only its forward movement counts
     */
    RevisionTimeline(InstantSource passing) {
        this.passing = passing;
        this.looked = passing.instant();
    }

    void add(long revision) {
        notes.addLast(new Note(passed(), revision));
    }

    /**
     * Returns the latest recorded revision that is at least this old, or null if there is none, and removes the records
     * up to it.
     */
    @Nullable
    Long takeOlderThan(Duration age) {
        Duration limit = passed().minus(age);
        Long found = null;
        while (!notes.isEmpty() && notes.getFirst().at().compareTo(limit) <= 0) {
            found = notes.removeFirst().revision();
        }
        return found;
    }

    /** Serializes the records with wall-clock times, for the next process. */
    byte[] write(Instant now) {
        ByteBuffer bytes = ByteBuffer.allocate(notes.size() * SIZE);
        for (Note note : notes) {
            bytes.putLong(now.minus(passed().minus(note.at())).toEpochMilli()).putLong(note.revision());
        }
        return bytes.array();
    }

    /** Loads the records that an earlier process wrote, up to revision {@code newest}. */
    void read(byte[] written, Instant now, long newest) {
        ByteBuffer bytes = ByteBuffer.wrap(written);
        while (bytes.remaining() >= SIZE) {
            Duration age = Duration.between(Instant.ofEpochMilli(bytes.getLong()), now);
            long revision = bytes.getLong();
            if (revision <= newest) {
                notes.addLast(new Note(passed().minus(age.isNegative() ? Duration.ZERO : age), revision));
            }
        }
    }

    private Duration passed() {
        Instant now = passing.instant();
        if (now.isAfter(looked)) {
            passed = passed.plus(Duration.between(looked, now));
        }
        looked = now;
        return passed;
    }
}
