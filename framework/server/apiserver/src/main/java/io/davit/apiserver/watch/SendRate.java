package io.davit.apiserver.watch;

import java.time.Duration;

/**
 * Limits how often one watch sends, so that the events of a busy resource leave together. Each sending wakes four threads on its way to the reader,
 * which costs nearly a third of the write that caused it. A watch that is usually quiet never waits. For one thread at a time.
 */
final class SendRate {

    /** The longest wait, and the time between two sendings of a watch that is always busy. */
    static final long INTERVAL = Duration.ofMillis(8).toNanos();

    /** How many sendings may follow each other at once. */
    static final int BURST = 50;

    /** When all sendings so far would have been made at the steady rate. */
    private long paidUntil;

    SendRate(long now) {
        this.paidUntil = now;
    }

    /** Counts a sending, and returns the nanoseconds that it has to wait. */
    long take(long now) {
        long debt = Math.clamp(paidUntil - now, 0, BURST * INTERVAL);
        paidUntil = now + debt + INTERVAL;
        return Math.max(0, debt - (BURST - 1) * INTERVAL);
    }
}
