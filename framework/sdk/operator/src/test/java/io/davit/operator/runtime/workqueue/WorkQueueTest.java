package io.davit.operator.runtime.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.Platform;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class WorkQueueTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final WorkerPool workerPool = new WorkerPool(1, Platform.SYSTEM);
    private final Semaphore startedSignal = new Semaphore(0);
    private final Semaphore finishPermits = new Semaphore(0);

    @Test
    void reportsQueueDepthAndLongRunningWork() throws InterruptedException {
        try (QueueMeters meters = new QueueMeters("things", new Telemetry(ObservationRegistry.NOOP, registry))) {
            WorkQueue<String> queue = new WorkQueue<>("things", workerPool, meters, key -> {
                startedSignal.release();
                finishPermits.acquireUninterruptibly();
            });
            workerPool.resume();
            queue.add("a");
            startedSignal.acquire();
            queue.add("b");

            assertThat(registry.get("workqueue.adds")
                            .tag("name", "things")
                            .counter()
                            .count())
                    .isEqualTo(2);
            assertThat(gaugeValue("workqueue.depth")).isEqualTo(1);
            assertThat(gaugeValue("controller.runtime.active.workers")).isEqualTo(1);
            assertThat(gaugeValue("workqueue.longest.running.processor.seconds"))
                    .isPositive();

            finishPermits.release(2);
            startedSignal.acquire();
            Await.atMost(Duration.ofSeconds(30)).until(queue::isIdle);
            assertThat(registry.get("workqueue.work.duration").timer().count()).isEqualTo(2);
            assertThat(registry.get("workqueue.queue.duration").timer().count()).isEqualTo(2);
        }
        assertThat(registry.find("workqueue.depth").gauge()).isNull();
    }

    private double gaugeValue(String name) {
        return registry.get(name).gauge().value();
    }
}
