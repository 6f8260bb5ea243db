package io.davit.apiserver.watch;

import java.time.Duration;

/**
 * Rate-limits the flushes of one watch, so that the events of a busy resource are batched. Each flush wakes four
 * threads on its way to the reader, which costs nearly a third as much as the write that caused it. A mostly quiet
 * watch is never delayed. Not thread-safe.
 */
final class FlushRateLimiter {

    /** The maximum delay, which is also the flush interval of a constantly busy watch. */
    static final long INTERVAL_NANOS = Duration.ofMillis(8).toNanos();

    /** The number of flushes allowed without delay. */
    static final int BURST = 50;

    /** The time at which all flushes so far would have finished at the steady rate. */
    private long nextPermitNanos;

    FlushRateLimiter(long now) {
        this.nextPermitNanos = now;
    }

    /** Counts a flush and returns its delay in nanoseconds. */
    long reserveDelayNanos(long now) {
        long debt = Math.clamp(nextPermitNanos - now, 0, BURST * INTERVAL_NANOS);
        nextPermitNanos = now + debt + INTERVAL_NANOS;
        return Math.max(0, debt - (BURST - 1) * INTERVAL_NANOS);
    }
}
