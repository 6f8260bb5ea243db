package io.davit.apiserver.audit;

import io.davit.registry.metrics.AuditMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers audit events and writes them on a background thread, so that requests never wait for a disk or a webhook.
 *
 * <p>The buffer is bounded. Events that do not fit are dropped, counted and logged.
 */
final class BufferedBackend implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BufferedBackend.class);
    private static final long MAX_BUFFER_BYTES =
            Math.max(16L << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private final BlockingQueue<Item> buffer = new LinkedBlockingQueue<>();
    private final AtomicLong bufferedBytes = new AtomicLong();
    private final AtomicLong lastWarningNanos = new AtomicLong(System.nanoTime() - WARNING_INTERVAL.toNanos());
    private final String name;
    private final int maxBatchSize;
    private final Duration maxBatchWait;
    private final Backend backend;
    private final Thread thread;

    /** Receives events in order, on a single thread. */
    interface Backend {

        /** Blocks until the events are persisted or retries are exhausted. */
        void write(List<AuditEvent> events) throws Exception;

        /** Signals shutdown: only the buffered events remain, so retries should be cut short. */
        default void beginShutdown() {}

        default void close() {}
    }

    /** An event, or the shutdown marker. */
    private record Item(@Nullable AuditEvent event) {}

    /**
     * @param name the backend's name in metrics
     * @param maxBatchSize the maximum batch size
     * @param maxBatchWait the maximum time to wait for a batch to fill
     */
    BufferedBackend(String name, int maxBatchSize, Duration maxBatchWait, Backend backend) {
        this.name = name;
        this.maxBatchSize = maxBatchSize;
        this.maxBatchWait = maxBatchWait;
        this.backend = backend;
        this.thread = Thread.ofPlatform().name("audit-" + name).daemon().start(this::run);
    }

    void enqueue(AuditEvent event) {
        if (bufferedBytes.addAndGet(event.estimatedSizeBytes()) > MAX_BUFFER_BYTES) {
            bufferedBytes.addAndGet(-event.estimatedSizeBytes());
            recordDropped(1, "the audit buffer is full");
            return;
        }
        buffer.add(new Item(event));
    }

    private void run() {
        boolean open = true;
        while (open) {
            List<AuditEvent> batch = new ArrayList<>();
            try {
                open = fillBatch(batch);
                if (!batch.isEmpty()) {
                    backend.write(batch);
                }
            } catch (InterruptedException e) {
                return;
            } catch (Exception e) {
                recordDropped(batch.size(), String.valueOf(e.getMessage()));
            }
            bufferedBytes.addAndGet(
                    -batch.stream().mapToLong(AuditEvent::estimatedSizeBytes).sum());
        }
        backend.close();
    }

    /** Fills a batch. Returns false if it is the last one. */
    private boolean fillBatch(List<AuditEvent> batch) throws InterruptedException {
        long deadlineNanos = 0;
        Item next = buffer.take();
        while (next != null && next.event() != null) {
            batch.add(next.event());
            deadlineNanos = deadlineNanos == 0 ? System.nanoTime() + maxBatchWait.toNanos() : deadlineNanos;
            next = batch.size() == maxBatchSize
                    ? null
                    : buffer.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        return next == null;
    }

    private void recordDropped(int events, String reason) {
        AuditMetrics.ERRORS_TOTAL.withLabels(name).inc(events);
        long now = System.nanoTime();
        long before = lastWarningNanos.get();
        if (now - before >= WARNING_INTERVAL.toNanos() && lastWarningNanos.compareAndSet(before, now)) {
            LOG.error("dropping audit events backend={} reason={}", name, reason);
        }
    }

    @Override
    public void close() {
        buffer.add(new Item(null));
        backend.beginShutdown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
