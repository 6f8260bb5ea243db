package io.davit.operator.runtime.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {

    private final WorkerPool workerPool = new WorkerPool(1, Platform.SYSTEM);
    private final BlockingQueue<String> executionOrder = new LinkedBlockingQueue<>();

    private void enqueue(String resource, boolean backlog) {
        enqueue("line", resource, backlog);
    }

    private void enqueue(String queue, String resource, boolean backlog) {
        workerPool.add(new FairQueue.Flow(queue, ""), resource, backlog, () -> executionOrder.add(resource));
    }

    private List<String> awaitExecuted(int count) throws InterruptedException {
        String[] taken = new String[count];
        for (int i = 0; i < count; i++) {
            taken[i] = executionOrder.poll(10, TimeUnit.SECONDS);
        }
        return List.of(taken);
    }

    @Test
    void runsLiveChangesBeforeBacklog() throws InterruptedException {
        enqueue("a", true);
        enqueue("b", true);
        enqueue("changed", false);

        workerPool.resume();

        assertThat(awaitExecuted(3)).containsExactly("changed", "a", "b");
    }

    @Test
    void namespacesTakeTurnsWithinTheTurnsOfTheirController() throws InterruptedException {
        WorkQueue<Key> queue = new WorkQueue<>(
                "things",
                workerPool,
                new QueueMeters("things", Telemetry.none()),
                key -> executionOrder.add(key.toString()));
        List.of("busy/1", "busy/2", "busy/3", "shop/1").forEach(key -> queue.add(Key.parse(key)));
        List.of("a", "b").forEach(name -> enqueue(name, false));

        workerPool.resume();

        assertThat(awaitExecuted(6)).containsExactly("busy/1", "a", "shop/1", "b", "busy/2", "busy/3");
    }

    @Test
    void constantChangesDoNotStarveTheBacklog() throws InterruptedException {
        enqueue("old", true);
        List.of("1", "2", "3", "4", "5").forEach(changed -> enqueue(changed, false));

        workerPool.resume();

        assertThat(awaitExecuted(6)).containsExactly("1", "2", "3", "4", "old", "5");
    }

    @Test
    void promotesABacklogItemThatChanges() throws InterruptedException {
        enqueue("a", true);
        enqueue("b", true);
        workerPool.promoteFromBacklog(new FairQueue.Flow("line", ""), "b");

        workerPool.resume();

        assertThat(awaitExecuted(2)).containsExactly("b", "a");
    }

    @Test
    void servesQueuesRoundRobin() throws InterruptedException {
        enqueue("long", "1", false);
        enqueue("long", "2", false);
        enqueue("long", "3", false);
        enqueue("short", "a", false);
        enqueue("short", "b", false);

        workerPool.resume();

        assertThat(awaitExecuted(5)).containsExactly("1", "a", "2", "b", "3");
    }

    @Test
    void startsNoWorkWhilePaused() throws InterruptedException {
        workerPool.resume();
        workerPool.pause();
        enqueue("a", false);

        assertThat(workerPool.activeWorkerCount()).isZero();
        assertThat(executionOrder).isEmpty();

        workerPool.resume();
        assertThat(awaitExecuted(1)).containsExactly("a");
    }

    @Test
    void discardsQueuedWorkOnStop() {
        enqueue("a", true);
        enqueue("b", false);

        workerPool.stop(Duration.ZERO);
        enqueue("c", false);
        workerPool.resume();

        assertThat(workerPool.queueDepth()).isZero();
        assertThat(workerPool.activeWorkerCount()).isZero();
        assertThat(executionOrder).isEmpty();
    }
}
