package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class RecentObjectsTest {

    private final ManualTimers timers = new ManualTimers();
    private final RecentObjects recent = new RecentObjects(timers);
    private final List<String> evicted = new ArrayList<>();

    private void put(String uid, int bytes) {
        recent.put(
                this,
                uid,
                new RecentObjects.Item() {
                    @Override
                    public void evict() {
                        evicted.add(uid);
                    }
                },
                bytes);
    }

    @Test
    void evictsWhatHasNotChangedForLongestWhenFull() {
        for (int i = 0; i < RecentObjects.MAX_BYTES / RecentObjects.MAX_ITEM_BYTES; i++) {
            put("u" + i, RecentObjects.MAX_ITEM_BYTES);
        }
        put("u0", RecentObjects.MAX_ITEM_BYTES);
        assertThat(evicted).isEmpty();

        put("another", 1);
        put("large", RecentObjects.MAX_ITEM_BYTES + 1);

        assertThat(evicted).containsExactly("u1", "large");
        assertThat(recent.get(this, "u0")).isNotNull();
        assertThat(recent.get("another owner", "u0")).isNull();
    }

    @Test
    void keepsNeitherObjectsNorTimerWhenIdle() {
        put("first", 1);
        timers.runNext();
        put("second", 1);
        timers.runNext();
        assertThat(evicted).isEmpty();

        timers.runNext();
        assertThat(evicted).containsExactly("first");
        timers.runNext();

        assertThat(evicted).containsExactly("first", "second");
        assertThat(timers.pending).isEmpty();
    }

    private static final class ManualTimers implements Platform {
        final Queue<Runnable> pending = new ArrayDeque<>();
        private long nanos;

        void runNext() {
            pending.remove().run();
        }

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public Future<?> schedule(String name, Duration delay, Runnable task) {
            long due = nanos + delay.toNanos();
            pending.add(() -> {
                nanos = due;
                task.run();
            });
            return new CompletableFuture<>();
        }

        @Override
        public RandomGenerator random() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Thread newThread(ThreadType type, String name, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean await(CompletableFuture<?> future, Duration timeout) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void join(Thread thread, Duration timeout) {
            throw new UnsupportedOperationException();
        }
    }
}
