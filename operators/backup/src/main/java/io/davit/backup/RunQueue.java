package io.davit.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Limits the number of concurrent runs, and lets namespaces take turns.
 *
 * <p>A run that makes no progress, such as a dump behind a lock, stops counting toward the limit. It still has its
 * buffers, so there are at most three times as many runs in all, and twice as many of one namespace.
 */
final class RunQueue {

    static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    private final int maxConcurrentRuns;
    private final InstantSource clock;
    private final List<Ticket> waitingTickets = new ArrayList<>();
    private final List<Ticket> runningTickets = new ArrayList<>();

    /** The round of the run that started last. In each round, a namespace starts one run. */
    private long roundRobinCycle;

    RunQueue(int maxConcurrentRuns, InstantSource clock) {
        this.maxConcurrentRuns = maxConcurrentRuns;
        this.clock = clock;
    }

    /** @param exclusive whether no other run may make progress at the same time */
    synchronized Ticket enqueue(String namespace, boolean exclusive) {
        long next = Stream.concat(waitingTickets.stream(), runningTickets.stream())
                .filter(ticket -> ticket.namespace.equals(namespace))
                .mapToLong(ticket -> ticket.round + 1)
                .max()
                .orElse(0);
        Ticket ticket = new Ticket(namespace, exclusive ? maxConcurrentRuns : 1, Math.max(next, roundRobinCycle));
        waitingTickets.add(ticket);
        return ticket;
    }

    private synchronized boolean tryStart(Ticket ticket) {
        boolean isNext = waitingTickets.stream()
                .filter(each -> countRunning(other -> other.namespace.equals(each.namespace)) < 2L * maxConcurrentRuns)
                .min(Comparator.comparingLong(each -> each.round))
                .filter(ticket::equals)
                .isPresent();
        int used = runningTickets.stream()
                .filter(Ticket::isActive)
                .mapToInt(each -> each.weight)
                .sum();
        if (isNext && used + ticket.weight <= maxConcurrentRuns && runningTickets.size() < 3L * maxConcurrentRuns) {
            waitingTickets.remove(ticket);
            runningTickets.add(ticket);
            roundRobinCycle = Math.max(roundRobinCycle, ticket.round);
            ticket.recordProgress();
            notifyAll();
        }
        return runningTickets.contains(ticket);
    }

    private long countRunning(Predicate<Ticket> filter) {
        return runningTickets.stream().filter(filter).count();
    }

    /** A run's place in the queue, and then its permission to work, until it is closed. */
    final class Ticket implements AutoCloseable {

        private final String namespace;
        private final int weight;
        private final long round;
        private volatile Instant lastProgress = Instant.MIN;
        private boolean verifying;

        private Ticket(String namespace, int weight, long round) {
            this.namespace = namespace;
            this.weight = weight;
            this.round = round;
        }

        boolean tryStart() {
            return RunQueue.this.tryStart(this);
        }

        Ticket awaitStart() throws InterruptedException {
            synchronized (RunQueue.this) {
                // Nothing signals that a run has stalled.
                while (!tryStart()) {
                    RunQueue.this.wait(1_000);
                }
            }
            return this;
        }

        void recordProgress() {
            lastProgress = clock.instant();
        }

        /** Waits until the run may be verified. That takes an in-memory API server, so the limit applies strictly. */
        void awaitVerificationSlot() throws InterruptedException {
            synchronized (RunQueue.this) {
                while (countRunning(each -> each.verifying) >= maxConcurrentRuns) {
                    RunQueue.this.wait();
                }
                verifying = true;
            }
        }

        private boolean isActive() {
            return verifying || lastProgress.plus(STALL_TIMEOUT).isAfter(clock.instant());
        }

        @Override
        public void close() {
            synchronized (RunQueue.this) {
                waitingTickets.remove(this);
                runningTickets.remove(this);
                RunQueue.this.notifyAll();
            }
        }
    }
}
