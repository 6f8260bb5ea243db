package io.davit.storage.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.CompactedException;
import io.davit.storage.Outcome;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CompactionScheduleTest {

    private final MemoryStore store = MemoryStore.create();
    private final FakeTime fakeTime = new FakeTime();
    private final CompactionSchedule schedule = CompactionSchedule.start(
            store, Duration.ofMinutes(5), Duration.ofMinutes(5), fakeTime.clock, fakeTime.scheduler);

    @AfterEach
    void tearDown() {
        schedule.close();
        store.close();
        fakeTime.scheduler.shutdownNow();
    }

    @Test
    void intervalAndRetentionDefaultToFiveMinutes() {
        assertThat(CompactionSchedule.DEFAULT_EVERY).isEqualTo(Duration.ofMinutes(5));
        assertThat(CompactionSchedule.DEFAULT_KEEP).isEqualTo(Duration.ofMinutes(5));
        CompactionSchedule.start(store).close();
    }

    @Test
    void compactsRevisionsOlderThanFiveMinutes() {
        fakeTime.advance(Duration.ZERO);
        long first = createKey("/a");
        long second = createKey("/b");
        fakeTime.advance(Duration.ofMinutes(5));
        long third = createKey("/c");
        assertThat(store.list("", null, 0, first).entries()).hasSize(1);
        fakeTime.advance(Duration.ofMinutes(5));
        assertThat(store.compactedRevision()).isEqualTo(first);
        assertThat(store.list("", null, 0, second).entries()).hasSize(2);
        assertThat(store.list("", null, 0, third).entries()).hasSize(3);
        assertThatThrownBy(() -> store.list("", null, 0, first)).isInstanceOf(CompactedException.class);
    }

    @Test
    void keepsTheNewestRevisionOfAnIdleStoreReadable() {
        long only = createKey("/a");
        for (int i = 0; i < 10; i++) {
            fakeTime.advance(Duration.ofMinutes(5));
        }
        assertThat(store.list("", null, 0, only).entries()).hasSize(1);
        assertThat(store.compactedRevision()).isEqualTo(only - 1);
    }

    @Test
    void compactsAfterTheClockIsSetBack() {
        fakeTime.advance(Duration.ZERO);
        createKey("/a");
        fakeTime.advance(Duration.ofDays(-365));
        long second = createKey("/b");
        fakeTime.advance(Duration.ofMinutes(5));
        fakeTime.advance(Duration.ofMinutes(5));
        assertThat(store.compactedRevision()).isEqualTo(second - 1);
    }

    @Test
    void restoresRevisionTimelineAfterRestart() {
        RevisionTimeline revisionTimeline = new RevisionTimeline(fakeTime.clock);
        revisionTimeline.addSample(7);
        fakeTime.advance(Duration.ofMinutes(3));
        revisionTimeline.addSample(8);
        byte[] written = revisionTimeline.serialize(fakeTime.now);

        fakeTime.advance(Duration.ofMinutes(2));
        RevisionTimeline next = new RevisionTimeline(fakeTime.clock);
        next.restore(written, fakeTime.now, 100);
        assertThat(next.pollOlderThan(Duration.ofMinutes(5))).isEqualTo(7);
        assertThat(next.pollOlderThan(Duration.ofMinutes(5))).isNull();
        fakeTime.advance(Duration.ofMinutes(3));
        assertThat(next.pollOlderThan(Duration.ofMinutes(5))).isEqualTo(8);
    }

    @Test
    void clampsFutureSampleTimesToNow() {
        RevisionTimeline revisionTimeline = new RevisionTimeline(fakeTime.clock);
        revisionTimeline.addSample(7);
        byte[] written = revisionTimeline.serialize(fakeTime.now.plus(Duration.ofDays(365)));

        RevisionTimeline next = new RevisionTimeline(fakeTime.clock);
        next.restore(written, fakeTime.now, 100);
        assertThat(next.pollOlderThan(Duration.ofMinutes(5))).isNull();
        fakeTime.advance(Duration.ofMinutes(5));
        assertThat(next.pollOlderThan(Duration.ofMinutes(5))).isEqualTo(7);
    }

    @Test
    void ignoresRestoredSamplesAboveCurrentRevision() {
        RevisionTimeline revisionTimeline = new RevisionTimeline(fakeTime.clock);
        revisionTimeline.addSample(7);
        byte[] written = revisionTimeline.serialize(fakeTime.now);

        fakeTime.advance(Duration.ofMinutes(5));
        RevisionTimeline next = new RevisionTimeline(fakeTime.clock);
        next.restore(written, fakeTime.now, 6);
        assertThat(next.pollOlderThan(Duration.ofMinutes(5))).isNull();
    }

    @Test
    void stopsCompactingAfterClose() {
        fakeTime.advance(Duration.ZERO);
        createKey("/a");
        schedule.close();
        fakeTime.advance(Duration.ofMinutes(5));
        fakeTime.advance(Duration.ofMinutes(5));
        assertThat(store.compactedRevision()).isZero();
    }

    @Test
    void keepsRunningAfterFailedCompaction() {
        fakeTime.advance(Duration.ZERO);
        store.close();
        fakeTime.advance(Duration.ofMinutes(5));
        fakeTime.advance(Duration.ofMinutes(5));
        assertThat(fakeTime.runCount).isEqualTo(3);
    }

    private long createKey(String key) {
        return ((Outcome.Committed) store.compareAndSet(key, 0, new byte[0])).revision();
    }

    /** A manual clock, and a scheduler that runs its only task whenever the clock advances. */
    private static final class FakeTime {

        private Instant now = Instant.EPOCH;
        private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
        private @Nullable Runnable task;
        private int runCount;

        private final ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(Runnable given, long initial, long delay, TimeUnit unit) {
                assertThat(unit.toMinutes(delay)).isEqualTo(5);
                task = given;
                return schedule(() -> {}, 0, TimeUnit.SECONDS);
            }
        };

        void advance(Duration duration) {
            now = now.plus(duration);
            if (task != null) {
                task.run();
                runCount++;
            }
        }
    }
}
