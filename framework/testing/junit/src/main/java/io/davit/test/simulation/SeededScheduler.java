package io.davit.test.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs virtual threads one at a time, each until it blocks or yields, in an order that a seed determines.
 *
 * <p>A thread that becomes runnable gets a turn on a logical timeline. Its distance from the current turn is a hash of the
 * seed, the thread's name and the current turn, and so are the random numbers that the thread draws. It therefore does not
 * matter in which order one step wakes several threads, nor whether unrelated threads run in between.
 */
final class SeededScheduler implements AutoCloseable {

    private static final ExecutorService CARRIERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("simulation-", 0).factory());

    /** More steps than these without a pause mean an endless loop. */
    private static final int MAX_STEPS = 100_000;

    private static final long USUAL_DELAY = 1 << 20;
    private static final long SLOW_DELAY = USUAL_DELAY * 50;
    private static final int ROUND_BITS = 44;
    private static final long POLL_MILLIS = 100;

    /** An atomic action or a step that takes longer may be waiting for another thread, so the others run again. */
    private static final Duration MAX_EXCLUSIVE_TIME = Duration.ofSeconds(30);

    /** Whether the current thread runs on a scheduler of this type, which only a virtual thread passes on. */
    private static final ThreadLocal<Boolean> SCHEDULED = new InheritableThreadLocal<>() {
        @Override
        protected Boolean initialValue() {
            return false;
        }

        @Override
        protected Boolean childValue(Boolean parent) {
            return parent && Thread.currentThread().isVirtual();
        }
    };

    /**
     * A virtual thread.
     *
     * @param thread null if another thread has started it directly
     * @param partOfAtomicAction whether an atomic action has started it
     */
    private record Fiber(
            long name, Runnable continuation, @Nullable Thread thread, boolean partOfAtomicAction) {}

    private record Turn(long time, long sequence, Fiber fiber) {}

    private final long seed;
    private final Queue<Turn> turns =
            new PriorityQueue<>(Comparator.comparingLong(Turn::time).thenComparingLong(Turn::sequence));
    private final Queue<Fiber> atomicSteps = new ArrayDeque<>();
    private final AtomicLong randomState = new AtomicLong();
    private final AtomicLong stepCount = new AtomicLong();
    private long round;
    private long now;
    private long sequence;
    private boolean closed;
    private volatile @Nullable Fiber running;
    private volatile @Nullable Fiber exclusive;

    SeededScheduler(long seed) {
        this.seed = mix(seed);
    }

    Thread newThread(String name, Runnable task) {
        Family family = new Family(name.hashCode());
        Thread thread = VirtualThreads.on(family).name(name).unstarted(() -> {
            SCHEDULED.set(true);
            task.run();
        });
        family.founder = thread;
        return thread;
    }

    long nextRandom() {
        return mix(randomState.incrementAndGet());
    }

    /** Lets other threads run first, if the seed says so. */
    void interleave() {
        if (isScheduled() && exclusive == null) {
            Thread.yield();
        }
    }

    /** Runs an action as part of the current step, even if it starts virtual threads or waits for real ones. */
    <T> T atomically(Supplier<T> action) {
        if (!isScheduled() || exclusive != null) {
            return action.get();
        }
        exclusive = running;
        try {
            return action.get();
        } finally {
            exclusive = null;
        }
    }

    /** Runs threads until none can run. Returns false if they do not come to rest. */
    boolean runUntilIdle() throws InterruptedException {
        long limit = stepCount.get() + MAX_STEPS;
        while (hasRunnableThreads() && stepCount.get() < limit) {
            AtomicBoolean abandoned = new AtomicBoolean();
            try {
                awaitCarrier(CARRIERS.submit(() -> carry(limit, abandoned)));
            } finally {
                abandoned.set(true);
            }
        }
        beginRound(round + 1);
        return stepCount.get() < limit;
    }

    /** Makes all that follows independent of how many steps and rounds there have been. */
    void rewind() {
        beginRound(0);
    }

    /** Waits in real time for something outside the simulation to wake a thread. */
    synchronized boolean awaitRunnable(Duration timeout) throws InterruptedException {
        if (!hasRunnableThreads()) {
            wait(timeout.toMillis());
        }
        return hasRunnableThreads();
    }

    private synchronized boolean hasRunnableThreads() {
        return !turns.isEmpty() || !atomicSteps.isEmpty() || exclusive != null;
    }

    private synchronized void beginRound(long next) {
        round = next;
        now = next << ROUND_BITS;
        randomState.set(mix(seed + now));
    }

    private boolean carry(long limit, AtomicBoolean abandoned) throws InterruptedException {
        while (!abandoned.get() && stepCount.get() < limit) {
            Fiber next = takeNext();
            if (next == null) {
                return true;
            }
            next.continuation().run();
            Thread.interrupted(); // a virtual thread shares its interrupt with its carrier
        }
        return false;
    }

    /** Returns early if a thread blocks its carrier, as one does that holds a monitor on Java 21. */
    private void awaitCarrier(Future<?> carrier) throws InterruptedException {
        long step = -1;
        for (int polls = 0; ; ) {
            try {
                carrier.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                return;
            } catch (ExecutionException e) {
                throw new IllegalStateException("the simulation has failed", e.getCause());
            } catch (TimeoutException e) {
                polls = step == stepCount.get() ? polls + 1 : 0;
                step = stepCount.get();
                if (polls * POLL_MILLIS > MAX_EXCLUSIVE_TIME.toMillis()) {
                    exclusive = null;
                    return;
                }
                if (polls > 0 && isPinned(running)) {
                    return;
                }
            }
        }
    }

    private static boolean isPinned(@Nullable Fiber fiber) {
        return fiber != null
                && fiber.thread() instanceof Thread thread
                && (thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING);
    }

    private synchronized @Nullable Fiber takeNext() throws InterruptedException {
        running = null;
        while (exclusive != null && atomicSteps.isEmpty()) {
            wait(POLL_MILLIS);
        }
        Fiber next = atomicSteps.poll();
        if (next == null && turns.poll() instanceof Turn turn) {
            if (turn.time() != now) {
                now = turn.time();
                randomState.set(mix(seed + now));
            }
            next = turn.fiber();
        }
        stepCount.incrementAndGet();
        running = next;
        return next;
    }

    private void enqueue(Fiber fiber) {
        if (closed) {
            CARRIERS.execute(fiber.continuation());
        } else if (fiber.partOfAtomicAction() || fiber.equals(exclusive)) {
            atomicSteps.add(fiber);
        } else {
            long identity = mix(seed + fiber.name());
            long draw = mix(identity + now);
            // Some threads are slow throughout a run, and any thread is now and then.
            boolean slow = identity % 8 == 0 || draw % 32 == 0;
            turns.add(new Turn(now + 1 + Math.floorMod(mix(draw), slow ? SLOW_DELAY : USUAL_DELAY), sequence++, fiber));
        }
        notifyAll();
    }

    private static boolean isScheduled() {
        return Thread.currentThread().isVirtual() && SCHEDULED.get();
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }

    /** The threads that remain run freely from now on. */
    @Override
    public synchronized void close() {
        closed = true;
        atomicSteps.forEach(this::enqueue);
        turns.forEach(turn -> enqueue(turn.fiber()));
        atomicSteps.clear();
        turns.clear();
    }

    /** Schedules a thread and its descendants. */
    private final class Family implements Executor {

        private final long name;
        private final Map<Runnable, Fiber> members = new IdentityHashMap<>(2);
        private volatile @Nullable Thread founder;
        private int namedCount;

        Family(long name) {
            this.name = mix(name);
        }

        @Override
        public void execute(Runnable continuation) {
            synchronized (SeededScheduler.this) {
                enqueue(members.computeIfAbsent(continuation, this::newMember));
            }
        }

        private Fiber newMember(Runnable continuation) {
            if (members.isEmpty()) {
                return new Fiber(name, continuation, founder, false);
            }
            return exclusive != null
                    ? new Fiber(name, continuation, null, true)
                    : new Fiber(name + ++namedCount, continuation, null, false);
        }
    }
}
