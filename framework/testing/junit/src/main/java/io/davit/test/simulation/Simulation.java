package io.davit.test.simulation;

import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A platform on which a seed decides what runs next and every random number. Its threads run only while the test's
 * thread lets them, and its time passes only when the test advances it.
 */
public final class Simulation implements Platform, AutoCloseable {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(3);

    private record Due(long nanos, long sequence) {}

    private final SeededScheduler scheduler;
    private final ConcurrentNavigableMap<Due, CompletableFuture<Void>> timers =
            new ConcurrentSkipListMap<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::sequence));
    private final Map<Thread, CompletableFuture<Void>> endsByThread = new ConcurrentHashMap<>();
    private final AtomicLong timerCount = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();
    private final OperatorClock clock;

    public Simulation(long seed) {
        InstantSource time = () -> START.plusNanos(nanos.get());
        this.scheduler = new SeededScheduler(seed);
        this.clock = new OperatorClock(time.withZone(ZoneOffset.UTC), this);
    }

    public OperatorClock clock() {
        return clock;
    }

    /** Runs threads until none can run. Returns false if they do not come to rest. */
    public boolean runUntilIdle() {
        try {
            return scheduler.runUntilIdle();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Waits a moment of real time, and returns whether something outside the simulation has woken a thread. */
    public boolean awaitOutside() {
        try {
            return scheduler.awaitRunnable(POLL_INTERVAL);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Runs a task and all other threads until the task has ended. No time passes. */
    public <T> T call(String name, Supplier<T> task) {
        return call(name, Duration.ZERO, task);
    }

    /** Like {@link #call}, for a task that may wait for timers during the given time. */
    public void run(String name, Duration time, Runnable task) {
        call(name, time, () -> {
            task.run();
            return true;
        });
    }

    private <T> T call(String name, Duration time, Supplier<T> task) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(task, each -> start(name, each));
        long end = nanoTime() + time.toNanos();
        long deadline = System.nanoTime() + CALL_TIMEOUT.toNanos();
        for (runUntilIdle(); !result.isDone(); runUntilIdle()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "'" + name + "' has not ended in " + CALL_TIMEOUT.toMinutes() + " minutes");
            }
            if (!advanceToNextTimer(end)) {
                awaitOutside();
            }
        }
        return result.join();
    }

    /** Lets the time jump. The timers that become due fire together. */
    public void advance(Duration by) {
        long now = nanos.addAndGet(by.toNanos());
        timers.headMap(new Due(now, Long.MAX_VALUE)).values().forEach(timer -> timer.complete(null));
    }

    /** Fires the next timer, and returns false if none is due by the given {@link #nanoTime()}. */
    public boolean advanceToNextTimer(long limitNanos) {
        var next = timers.firstEntry();
        if (next == null || next.getKey().nanos() > limitNanos) {
            return false;
        }
        advance(Duration.ofNanos(Math.max(0, next.getKey().nanos() - nanoTime())));
        return true;
    }

    /** Makes the order of all that follows independent of what has run so far. */
    public void rewindSchedule() {
        scheduler.rewind();
    }

    /** Lets other threads run first, if the seed says so. */
    public void interleave() {
        scheduler.interleave();
    }

    /** Runs an action while no other thread of the simulation does, even if it waits for real threads. */
    public <T> T atomically(Supplier<T> action) {
        return scheduler.atomically(action);
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public RandomGenerator random() {
        return scheduler::nextRandom;
    }

    @Override
    public Thread newThread(ThreadType type, String name, Runnable task) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        Thread thread = scheduler.newThread(name, () -> {
            try {
                task.run();
            } finally {
                endsByThread.remove(Thread.currentThread());
                end.complete(null);
            }
        });
        endsByThread.put(thread, end);
        return thread;
    }

    @Override
    public Future<?> schedule(String name, Duration delay, Runnable task) {
        CompletableFuture<Void> timer = newTimer(delay);
        var unused = timer.thenRun(() -> start(name, task));
        return timer;
    }

    @Override
    public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
        CompletableFuture<Void> timer = newTimer(timeout);
        try {
            CompletableFuture.anyOf(future, timer).get();
            return future.isDone();
        } catch (ExecutionException e) {
            return true;
        } finally {
            timer.complete(null);
        }
    }

    @Override
    public void join(Thread thread, Duration timeout) throws InterruptedException {
        CompletableFuture<Void> end = endsByThread.get(thread);
        if (end != null && thread.isAlive()) {
            await(end, timeout);
        }
    }

    private CompletableFuture<Void> newTimer(Duration delay) {
        if (!delay.isPositive()) {
            return CompletableFuture.completedFuture(null);
        }
        Due due = new Due(nanoTime() + delay.toNanos(), timerCount.incrementAndGet());
        CompletableFuture<Void> timer = new CompletableFuture<>();
        timers.put(due, timer);
        var unused = timer.handle((any, cancellation) -> timers.remove(due));
        return timer;
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted during a simulation", cause);
    }

    /** Interrupts the threads that remain. */
    @Override
    public void close() {
        try {
            endsByThread.keySet().forEach(Thread::interrupt);
            runUntilIdle();
        } finally {
            scheduler.close();
            timers.clear();
        }
    }
}
