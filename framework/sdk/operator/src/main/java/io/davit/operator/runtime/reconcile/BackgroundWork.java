package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs long-running {@code @External} methods in the background, with at most one call per method and resource at a
 * time.
 */
final class BackgroundWork {

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long MOMENT = Duration.ofMillis(100).toNanos();
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private record Id(Key resource, String method) {}

    private final Map<Id, Work> works = new ConcurrentHashMap<>();
    private BiConsumer<Key, String> news = (resource, reason) -> {};
    private volatile boolean closed;

    /**
     * @param listener receives the resource to enqueue and the reason
     */
    void onNews(BiConsumer<Key, String> listener) {
        news = listener;
    }

    /**
     * Starts the task unless it is running, then waits briefly, so that a fast task needs no second reconciliation.
     *
     * @throws NotLeadingException after {@link #endAll}, even for a reconciliation that was already in progress
     */
    void start(Key resource, Step step, MethodInvoker methods, Object[] arguments, Instant now) {
        Id id = new Id(resource, step.name());
        Work work = works.get(id);
        if (work == null) {
            work = new Work(id, step.external().endless(), ExternalResults.given(arguments), now);
            works.put(id, work); // before reading closed: endAll sets it before it reads the tasks
            if (closed) {
                works.remove(id, work);
                throw new NotLeadingException();
            }
            work.start(step, methods, arguments);
            work.endsBefore(System.nanoTime() + MOMENT);
            work.awaited = false;
            if (work.interrupted) {
                throw new NotLeadingException();
            }
        }
    }

    /**
     * Consumes the result of a finished task. Its exception is rethrown here, and the next reconciliation may restart
     * it. An interrupted task has no result.
     */
    Optional<ExternalResults.Call> result(Key resource, Step step) throws Exception {
        Id id = new Id(resource, step.name());
        Work work = works.get(id);
        if (work == null || !work.ended) {
            return Optional.empty();
        }
        works.remove(id);
        if (work.interrupted) {
            return Optional.empty();
        }
        if (work.thrown != null) {
            throw work.thrown;
        }
        return Optional.of(new ExternalResults.Call(work.given, work.soFar, work.started));
    }

    /** Returns the last value that a running task reported. */
    Optional<Object> soFar(Key resource, String method) {
        return Optional.ofNullable(works.get(new Id(resource, method)))
                .filter(work -> !work.interrupted)
                .flatMap(work -> Optional.ofNullable(work.soFar));
    }

    /** An endless task counts as idle once its last report has been consumed. */
    boolean isQuiet() {
        return works.values().stream()
                .allMatch(work -> work.endless && !work.ended && work.soFar != null && !work.untold.get());
    }

    boolean isBusyFor(Key resource) {
        return works.keySet().stream().anyMatch(id -> id.resource().equals(resource));
    }

    /** Returns the resources that have a task. */
    Stream<Key> resources() {
        return works.keySet().stream().map(Id::resource);
    }

    /** Returns the resources with a task that will finish by itself, or that was interrupted and still runs. */
    Stream<Key> hardToMove() {
        return works.values().stream()
                .filter(work -> !work.endless || work.interrupted)
                .map(work -> work.id.resource());
    }

    /** Cancels all tasks of a resource, and returns false if any of them has not stopped. */
    boolean end(Key resource) {
        return end(resource::equals, PATIENCE);
    }

    /** Cancels all tasks of these resources, and returns false if any of them has not stopped in time. */
    boolean end(Predicate<Key> resources, Duration timeout) {
        return end(
                works.values().stream()
                        .filter(work -> resources.test(work.id.resource()))
                        .toList(),
                timeout);
    }

    /** Allows new tasks again after {@link #endAll}. */
    void open() {
        closed = false;
    }

    /** Cancels all tasks and rejects new ones. */
    void endAll() {
        closed = true;
        end(List.copyOf(works.values()), PATIENCE);
    }

    /** Interrupts all tasks without waiting, so that one that ignores the interrupt does not delay the others. */
    void interruptAll() {
        closed = true;
        end(List.copyOf(works.values()), Duration.ZERO);
    }

    private boolean end(Collection<Work> ending, Duration patience) {
        ending.forEach(Work::interrupt);
        long until = System.nanoTime() + patience.toNanos();
        boolean all = true;
        for (Work work : ending) {
            if (work.endsBefore(until)) {
                works.remove(work.id, work);
            } else {
                all = false;
            }
        }
        return all;
    }

    private final class Work {

        private final Id id;
        private final boolean endless;
        private final List<Object> given;
        private final Instant started;
        private @Nullable Thread thread;
        private final AtomicBoolean untold = new AtomicBoolean();
        private volatile long told = System.nanoTime() - SECOND;
        private volatile boolean awaited = true;
        private volatile boolean interrupted;
        private volatile @Nullable Object soFar;
        private volatile @Nullable Exception thrown;
        private volatile boolean ended;

        Work(Id id, boolean endless, List<Object> given, Instant started) {
            this.id = id;
            this.endless = endless;
            this.given = given;
            this.started = started;
        }

        synchronized void start(Step step, MethodInvoker methods, Object[] arguments) {
            if (thread == null && !interrupted) {
                Object[] all = ArgumentResolver.with(step, arguments, this::report);
                thread = Thread.ofVirtual()
                        .name(methods.describe(step) + " " + id.resource())
                        .start(() -> run(step, methods, all));
            }
        }

        private void run(Step step, MethodInvoker methods, Object[] arguments) {
            try {
                soFar = methods.call(step, arguments);
                if (soFar == null && step.method().getReturnType() != void.class) {
                    thrown = DesiredObjects.returnedNull(methods.describe(step));
                }
            } catch (Exception e) {
                thrown = e;
            } catch (Error e) {
                Causes.outOfMemory(e).ifPresent(Causes::report);
                thrown = new IllegalStateException(e.toString(), e);
            }
            ended = true;
            if (interrupted) {
                works.remove(id, this);
            }
            if (!awaited) {
                news.accept(id.resource(), id.method() + " finished");
            }
        }

        private void report(Object value) {
            soFar = value;
            if (untold.compareAndSet(false, true)) {
                long pause = Math.max(0, told + SECOND - System.nanoTime());
                CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS).execute(this::tell);
            }
        }

        private void tell() {
            told = System.nanoTime();
            untold.set(false);
            if (!ended) {
                news.accept(id.resource(), id.method() + " reported progress");
            }
        }

        synchronized void interrupt() {
            interrupted = true;
            if (thread != null) {
                thread.interrupt();
            }
        }

        boolean endsBefore(long until) {
            Thread running = thread;
            try {
                return running == null || running.join(Duration.ofNanos(Math.max(1, until - System.nanoTime())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
