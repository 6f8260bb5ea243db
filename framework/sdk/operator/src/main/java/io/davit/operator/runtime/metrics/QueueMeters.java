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
    private static final Duration[] HISTOGRAM_BUCKETS = LongStream.iterate(10, nanos -> nanos * 10)
            .limit(10)
            .mapToObj(Duration::ofNanos)
            .toArray(Duration[]::new);

    private static final double NANOS_PER_SECOND = 1e9;

    private final String queueName;
    private final Counter addCounter;
    private final Counter retryCounter;
    private final Timer queueDurationTimer;
    private final Timer workDurationTimer;
    private final Gauges gauges;

    /** The current state of a queue. */
    public interface Queue {

        /** Returns the queue depth. */
        int depth();

        /** Returns the start time of each key in progress, in {@link System#nanoTime}. */
        long[] startTimesNanos();
    }

    public QueueMeters(String queueName, Telemetry telemetry) {
        MeterRegistry registry = telemetry.meters();
        Tags tags = telemetry.tags().and("name", queueName);
        this.queueName = queueName;
        this.addCounter = Counter.builder("workqueue.adds")
                .description("Total number of adds handled by the work queue")
                .tags(tags)
                .register(registry);
        this.retryCounter = Counter.builder("workqueue.retries")
                .description("Total number of retries handled by the work queue")
                .tags(tags)
                .register(registry);
        this.queueDurationTimer = registerTimer(
                "workqueue.queue.duration",
                "How long an item waits in the work queue before it is processed",
                tags,
                registry);
        this.workDurationTimer = registerTimer(
                "workqueue.work.duration", "How long it takes to process an item from the work queue", tags, registry);
        this.gauges = new Gauges(telemetry);
    }

    private static Timer registerTimer(String name, String description, Tags tags, MeterRegistry registry) {
        return Timer.builder(name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(HISTOGRAM_BUCKETS)
                .register(registry);
    }

    public void registerGauges(Queue queue) {
        gauges.register("workqueue.depth", "Current depth of the work queue", "name", queueName, queue, Queue::depth);
        gauges.register(
                "workqueue.unfinished.work.seconds",
                "Total elapsed time of the reconciliations in progress",
                "name",
                queueName,
                queue,
                each -> runningDurationsNanos(each).sum() / NANOS_PER_SECOND);
        gauges.register(
                "workqueue.longest.running.processor.seconds",
                "Elapsed time of the longest reconciliation in progress",
                "name",
                queueName,
                queue,
                each -> runningDurationsNanos(each).max().orElse(0) / NANOS_PER_SECOND);
        gauges.register(
                "controller.runtime.active.workers",
                "Resources being reconciled",
                "controller",
                queueName,
                queue,
                each -> each.startTimesNanos().length);
    }

    private static LongStream runningDurationsNanos(Queue queue) {
        long now = System.nanoTime();
        return LongStream.of(queue.startTimesNanos()).map(startTime -> now - startTime);
    }

    public void recordAdd() {
        addCounter.increment();
    }

    public void recordRetry() {
        retryCounter.increment();
    }

    public void recordQueueDuration(long nanos) {
        queueDurationTimer.record(nanos, TimeUnit.NANOSECONDS);
    }

    public void recordWorkDuration(long nanos) {
        workDurationTimer.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        gauges.close();
    }
}
