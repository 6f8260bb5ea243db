package io.davit.hpa.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestLimiterTest {

    private final List<String> started = new CopyOnWriteArrayList<>();
    private final Semaphore responses = new Semaphore(0);
    private final List<Thread> threads = new ArrayList<>();

    @AfterEach
    void respondToAll() throws InterruptedException {
        responses.release(threads.size());
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Test
    void namespacesWhoseRequestsHangLeavePermitsForOthers() {
        RequestLimiter limiter = new RequestLimiter(8);
        for (String namespace : "aaaaaaaabbbbc".split("")) {
            send(limiter, namespace);
        }

        assertThat(String.join("", started)).isEqualTo("aaaabbc");
    }

    @Test
    void waitingNamespacesTakeTurnsAndACancelledRequestTakesNoPermit() throws InterruptedException {
        RequestLimiter limiter = new RequestLimiter(1);
        for (String namespace : "axaaabbc".split("")) {
            send(limiter, namespace);
        }
        threads.get(1).interrupt();
        threads.get(1).join();

        respondToAll();

        assertThat(String.join("", started)).isEqualTo("aabcaba");
    }

    private void send(RequestLimiter limiter, String namespace) {
        Thread thread = Thread.ofVirtual()
                .start(new FutureTask<>(() -> limiter.call(namespace, () -> {
                    started.add(namespace);
                    responses.acquire();
                    return namespace;
                })));
        threads.add(thread);
        Await.atMost(Duration.ofMinutes(1)).until(() -> thread.getState() == Thread.State.WAITING);
    }
}
