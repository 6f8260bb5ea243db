package io.davit.operator.runtime.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {

    private final WorkerPool workerPool = new WorkerPool(1);
    private final BlockingQueue<String> order = new LinkedBlockingQueue<>();

    private void queue(String resource, boolean backlog) {
        queue("line", resource, backlog);
    }

    private void queue(String line, String resource, boolean backlog) {
        workerPool.add(line, resource, backlog, () -> order.add(resource));
    }

    private List<String> next(int count) throws InterruptedException {
        String[] taken = new String[count];
        for (int i = 0; i < count; i++) {
            taken[i] = order.poll(10, TimeUnit.SECONDS);
        }
        return List.of(taken);
    }

    @Test
    void liveChangesComeBeforeTheBacklog() throws InterruptedException {
        queue("a", true);
        queue("b", true);
        queue("changed", false);

        workerPool.open();

        assertThat(next(3)).containsExactly("changed", "a", "b");
    }

    @Test
    void constantChangesDoNotStarveTheBacklog() throws InterruptedException {
        queue("old", true);
        List.of("1", "2", "3", "4", "5").forEach(changed -> queue(changed, false));

        workerPool.open();

        assertThat(next(6)).containsExactly("1", "2", "3", "4", "old", "5");
    }

    @Test
    void promotesABacklogItemThatChanges() throws InterruptedException {
        queue("a", true);
        queue("b", true);
        workerPool.promote("line", "b");

        workerPool.open();

        assertThat(next(2)).containsExactly("b", "a");
    }

    @Test
    void aLongQueueDoesNotStarveAShortOne() throws InterruptedException {
        queue("long", "1", false);
        queue("long", "2", false);
        queue("long", "3", false);
        queue("short", "a", false);
        queue("short", "b", false);

        workerPool.open();

        assertThat(next(5)).containsExactly("1", "a", "2", "b", "3");
    }

    @Test
    void startsNoWorkWhileClosed() throws InterruptedException {
        workerPool.open();
        workerPool.close();
        queue("a", false);

        assertThat(workerPool.running()).isZero();
        assertThat(order).isEmpty();

        workerPool.open();
        assertThat(next(1)).containsExactly("a");
    }

    @Test
    void releasesWaitersOnStop() {
        queue("a", true);
        queue("b", false);

        workerPool.stop(Duration.ZERO);
        queue("c", false);
        workerPool.open();

        assertThat(workerPool.queueDepth()).isZero();
        assertThat(workerPool.running()).isZero();
        assertThat(order).isEmpty();
    }
}
