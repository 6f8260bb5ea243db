package io.davit.operator.runtime.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** The metrics of one work queue. */
public final class QueueMeters implements AutoCloseable {

    /** The histogram buckets from 10 ns to 10 s, as in client-go. */
    private static final Duration[] BUCKETS = LongStream.iterate(10, nanos -> nanos * 10)
            .limit(10)
            .mapToObj(Duration::ofNanos)
            .toArray(Duration[]::new);

    private static final double NANOS_PER_SECOND = 1e9;

    private final String name;
    private final Counter adds;
    private final Counter retries;
    private final Timer queueDuration;
    private final Timer workDuration;
    private final Gauges gauges;

    /** The current state of a queue. */
    public interface Queue {

        /** Returns the queue depth. */
        int depth();

        /** Returns the start time of each key in progress, in {@link System#nanoTime}. */
        long[] startTimes();
    }

    public QueueMeters(String name, Telemetry telemetry) {
        MeterRegistry registry = telemetry.meters();
        Tags tags = telemetry.tags().and("name", name);
        this.name = name;
        this.adds = Counter.builder("workqueue.adds")
                .description("Total number of adds handled by the work queue")
                .tags(tags)
                .register(registry);
        this.retries = Counter.builder("workqueue.retries")
                .description("Total number of retries handled by the work queue")
                .tags(tags)
                .register(registry);
        this.queueDuration = registerTimer(
                "workqueue.queue.duration",
                "How long an item waits in the work queue before it is processed",
                tags,
                registry);
        this.workDuration = registerTimer(
                "workqueue.work.duration", "How long it takes to process an item from the work queue", tags, registry);
        this.gauges = new Gauges(telemetry);
    }

    private static Timer registerTimer(String name, String description, Tags tags, MeterRegistry registry) {
        return Timer.builder(name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    public void registerGauges(Queue queue) {
        gauges.add("workqueue.depth", "Current depth of the work queue", "name", name, queue, Queue::depth);
        gauges.add(
                "workqueue.unfinished.work.seconds",
                "Total elapsed time of the reconciliations in progress",
                "name",
                name,
                queue,
                each -> runningDurations(each).sum() / NANOS_PER_SECOND);
        gauges.add(
                "workqueue.longest.running.processor.seconds",
                "Elapsed time of the longest reconciliation in progress",
                "name",
                name,
                queue,
                each -> runningDurations(each).max().orElse(0) / NANOS_PER_SECOND);
        gauges.add(
                "controller.runtime.active.workers",
                "Resources being reconciled",
                "controller",
                name,
                queue,
                each -> each.startTimes().length);
    }

    private static LongStream runningDurations(Queue queue) {
        long now = System.nanoTime();
        return LongStream.of(queue.startTimes()).map(startTime -> now - startTime);
    }

    public void recordAdd() {
        adds.increment();
    }

    public void recordRetry() {
        retries.increment();
    }

    public void recordQueueDuration(long nanos) {
        queueDuration.record(nanos, TimeUnit.NANOSECONDS);
    }

    public void recordWorkDuration(long nanos) {
        workDuration.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        gauges.close();
    }
}
