package io.davit.operator.runtime.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TurnsTest {

    private final Turns turns = new Turns(1);
    private final BlockingQueue<String> order = new LinkedBlockingQueue<>();

    private void queue(String resource, boolean backlog) {
        queue("line", resource, backlog);
    }

    private void queue(String line, String resource, boolean backlog) {
        turns.add(line, resource, backlog, () -> order.add(resource));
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

        turns.open();

        assertThat(next(3)).containsExactly("changed", "a", "b");
    }

    @Test
    void whatChangesWhileItWaitsComesForward() throws InterruptedException {
        queue("a", true);
        queue("b", true);
        turns.hurry("line", "b");

        turns.open();

        assertThat(next(2)).containsExactly("b", "a");
    }

    @Test
    void aLongLineDoesNotHoldUpAShortOne() throws InterruptedException {
        queue("long", "1", false);
        queue("long", "2", false);
        queue("long", "3", false);
        queue("short", "a", false);
        queue("short", "b", false);

        turns.open();

        assertThat(next(5)).containsExactly("1", "a", "2", "b", "3");
    }

    @Test
    void nobodyBeginsWhileClosed() throws InterruptedException {
        turns.open();
        turns.close();
        queue("a", false);

        assertThat(turns.running()).isZero();
        assertThat(order).isEmpty();

        turns.open();
        assertThat(next(1)).containsExactly("a");
    }

    @Test
    void whoeverWaitsWhenItStopsIsSentAway() {
        queue("a", true);
        queue("b", false);

        turns.stop(Duration.ZERO);
        queue("c", false);
        turns.open();

        assertThat(turns.waiting()).isZero();
        assertThat(turns.running()).isZero();
        assertThat(order).isEmpty();
    }
}
