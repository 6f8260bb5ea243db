package io.davit.storage.compaction;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Which revision was the newest at which time, oldest first.
 *
 * <p>Time is what has passed while somebody looked, so a clock that is set makes no note older or younger. Only what passed between two processes is
 * told by the clock; notes from a later time than now count as new.
 */
final class Notes {

    private static final int SIZE = 2 * Long.BYTES;

    private final InstantSource passing;
    private final Deque<Note> notes = new ArrayDeque<>();
    private Instant looked;
    private Duration passed = Duration.ZERO;

    /** @param at how much had passed */
    private record Note(Duration at, long revision) {}

    /** @param passing only its differences count, and of these only those forward */
    Notes(InstantSource passing) {
        this.passing = passing;
        this.looked = passing.instant();
    }

    void add(long revision) {
        notes.addLast(new Note(passed(), revision));
    }

    /** The newest revision that is noted as at least this old, and forgets those up to it; null when there is none. */
    @Nullable
    Long takeOlderThan(Duration age) {
        Duration limit = passed().minus(age);
        Long found = null;
        while (!notes.isEmpty() && notes.getFirst().at().compareTo(limit) <= 0) {
            found = notes.removeFirst().revision();
        }
        return found;
    }

    /** For another process, as times of a clock. */
    byte[] write(Instant now) {
        ByteBuffer bytes = ByteBuffer.allocate(notes.size() * SIZE);
        for (Note note : notes) {
            bytes.putLong(now.minus(passed().minus(note.at())).toEpochMilli()).putLong(note.revision());
        }
        return bytes.array();
    }

    /** Takes over what another process has written, up to a revision. */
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
