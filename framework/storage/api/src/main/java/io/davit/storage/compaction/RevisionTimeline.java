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

    private static final int SAMPLE_BYTES = 2 * Long.BYTES;

    private final InstantSource clock;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private Instant lastClockReading;
    private Duration elapsed = Duration.ZERO;

    /**
     * @param recordedAt the elapsed time when the revision was recorded
     */
    private record Sample(Duration recordedAt, long revision) {}

    /**
     * @param clock the time source; only its forward movement counts
     */
    RevisionTimeline(InstantSource clock) {
        this.clock = clock;
        this.lastClockReading = clock.instant();
    }

    void addSample(long revision) {
        samples.addLast(new Sample(advanceElapsedTime(), revision));
    }

    /**
     * Returns the latest recorded revision that is at least this old, or null if there is none, and removes the records
     * up to it.
     */
    @Nullable
    Long pollOlderThan(Duration age) {
        Duration limit = advanceElapsedTime().minus(age);
        Long found = null;
        while (!samples.isEmpty() && samples.getFirst().recordedAt().compareTo(limit) <= 0) {
            found = samples.removeFirst().revision();
        }
        return found;
    }

    /** Serializes the records with wall-clock times, for the next process. */
    byte[] serialize(Instant now) {
        ByteBuffer bytes = ByteBuffer.allocate(samples.size() * SAMPLE_BYTES);
        for (Sample sample : samples) {
            bytes.putLong(now.minus(advanceElapsedTime().minus(sample.recordedAt()))
                            .toEpochMilli())
                    .putLong(sample.revision());
        }
        return bytes.array();
    }

    /** Loads the records that an earlier process wrote, up to {@code maxRevision}. */
    void restore(byte[] serialized, Instant now, long maxRevision) {
        ByteBuffer bytes = ByteBuffer.wrap(serialized);
        while (bytes.remaining() >= SAMPLE_BYTES) {
            Duration age = Duration.between(Instant.ofEpochMilli(bytes.getLong()), now);
            long revision = bytes.getLong();
            if (revision <= maxRevision) {
                samples.addLast(
                        new Sample(advanceElapsedTime().minus(age.isNegative() ? Duration.ZERO : age), revision));
            }
        }
    }

    private Duration advanceElapsedTime() {
        Instant now = clock.instant();
        if (now.isAfter(lastClockReading)) {
            elapsed = elapsed.plus(Duration.between(lastClockReading, now));
        }
        lastClockReading = now;
        return elapsed;
    }
}
