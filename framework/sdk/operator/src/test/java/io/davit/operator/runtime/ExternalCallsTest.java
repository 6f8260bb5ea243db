package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

/** When external methods are called, and what their outcome means for {@code Ready}. */
class ExternalCallsTest {
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();
    private static final CountDownLatch RESPONSE_LATCH = new CountDownLatch(1);
    private static final Semaphore BACKGROUND_CALL_PERMITS = new Semaphore(0);

    @Operator(name = "async", selector = "for=async")
    static class Async {
        @External(keep = true)
        CompletableFuture<String> topic(Item item, Optional<String> topic) {
            return item.value().equals("bad")
                    ? CompletableFuture.failedFuture(new IOException("HTTP 500"))
                    : CompletableFuture.completedFuture("orders");
        }

        @External(keep = true)
        Mono<Void> subscription(Item item, String topic) {
            return Mono.fromRunnable(() -> CALLS.add("subscribe " + topic));
        }
    }

    /** Like an entity, it is compared by less than its content. */
    record Size(String value) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Size;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    @Operator(name = "sizes", selector = "for=sizes")
    static class Sizes {
        private volatile String desiredSize = "small";

        @External(keep = true, every = "1m")
        Size size(Item item) {
            return new Size(desiredSize);
        }

        @External(keep = true, every = "9d")
        void resize(Item item, Size size) throws IOException {
            CALLS.add("resize " + size.value());
            if (size.value().equals("huge")) {
                throw new IOException("the response was lost");
            }
        }
    }

    @Operator(name = "retries", selector = "for=retries")
    static class Retries {
        @External(keep = true)
        void certificate(Item item) {
            CALLS.add("certificate");
            throw new Waiting("RateLimited", "HTTP 429").retryAfter(Duration.ofHours(1));
        }

        @External(keep = true)
        void dns(Item item) throws IOException {
            CALLS.add("dns");
            throw new IOException("HTTP 503");
        }
    }

    @Operator(name = "hanging", selector = "for=hanging")
    static class Hanging {
        @External(keep = true)
        void topic(Item item) throws InterruptedException {
            if (item.value().equals("hangs")) {
                RESPONSE_LATCH.await();
            }
        }
    }

    @Operator(name = "slow", selector = "for=slow")
    static class Slow {
        @External(keep = true, every = "9d")
        String copy(Item item, Progress<String> progress) throws InterruptedException {
            BACKGROUND_CALL_PERMITS.acquire();
            return item.value();
        }

        @Reported
        Item.Status status(Item item, String copy) {
            return new Item.Status(copy, null);
        }
    }

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
        application = server.startApplication(
                List.of(Async.class, Sizes.class, Retries.class, Hanging.class, Slow.class),
                "davit.operator.max-concurrent-reconciles=1",
                "davit.operator.retry.initial-interval=5m");
    }

    @AfterEach
    void deleteItems() {
        server.client().resources(Item.class).delete();
        TestServer.await("the interrupts", () -> !BACKGROUND_CALL_PERMITS.hasQueuedThreads());
        TestServer.await("quiet", operators()::isIdle);
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    private static void advanceClock(Duration time) {
        application.getBean(OperatorClock.class).advance(time);
    }

    private static Operators operators() {
        return application.getBean(Operators.class);
    }

    @Test
    void awaitsFuturesAndMonos() {
        assertThat(items.awaitReadyReason(items.apply("async", "async", "bad"), "Failed"))
                .contains("HTTP 500");
        items.applyAndAwaitReconciled("async", "async", "good");
        assertThat(CALLS).contains("subscribe orders");
    }

    @Test
    void repeatsCallOnlyWhenArgumentValuesChange() {
        Item item = items.applyAndAwaitReconciled("sizes", "sizes", "1");
        application.getBean(Sizes.class).desiredSize = "huge";
        advanceClock(Duration.ofMinutes(1));
        items.awaitReadyReason(item, "Failed");
        application.getBean(Sizes.class).desiredSize = "small";
        advanceClock(Duration.ofMinutes(1));
        items.awaitReadyReason(item, "Reconciled");
        advanceClock(Duration.ofMinutes(1));
        TestServer.await("quiet", operators()::isIdle);

        assertThat(CALLS)
                .filteredOn(call -> call.startsWith("resize"))
                .containsExactly("resize small", "resize huge", "resize small");
        assertThat(items.get(Item.class, "sizes").getMetadata().getAnnotations())
                .containsOnlyKeys("sizes/managed-by-selector");
        assertThat(items.find(Secret.class, "sizes-state-key")).isEmpty();
    }

    @Test
    void retriesEachMethodWithIndependentBackoff() {
        items.awaitReadyReason(items.apply("retries", "retries", "1"), "RateLimited");
        advanceClock(Duration.ofMinutes(20));
        TestServer.await("the retry", () -> Collections.frequency(CALLS, "dns") == 2);
        assertThat(CALLS).containsOnlyOnce("certificate");

        advanceClock(Duration.ofMinutes(40));
        TestServer.await("the end of the delay", () -> Collections.frequency(CALLS, "certificate") == 2);
    }

    @Test
    void releasesWorkerAndTimesOutHangingCall() {
        Item item = items.apply("hanging", "hanging", "hangs");
        items.awaitReadyReason(item, "Progressing");
        items.applyAndAwaitReconciled("hanging", "healthy", "1");

        advanceClock(Duration.ofMinutes(10));
        assertThat(items.awaitReadyReason(item, "Timeout"))
                .isEqualTo("topic: the call did not finish within 600 seconds");
        TestServer.await("the interrupt", operators()::isIdle);
        RESPONSE_LATCH.countDown();
        advanceClock(Duration.ofMinutes(5));
        items.awaitReadyReason(item, "Reconciled");
    }

    @Test
    void isNotReadyWhileExternalResultIsStale() {
        items.awaitReadyReason(items.apply("slow", "slow", "1"), "Progressing");
        Item item = items.apply("slow", "slow", "2");
        items.awaitReadyReason(item, "Progressing");
        BACKGROUND_CALL_PERMITS.release();
        Item outdated = server.awaitObject(
                Item.class, "slow", it -> "1".equals(it.getStatus().note()));
        assertThat(Items.findCondition(outdated, "Ready").orElseThrow().getStatus())
                .isEqualTo("False");
        BACKGROUND_CALL_PERMITS.release();
        items.awaitReadyReason(item, "Reconciled");
        String version = items.get(Item.class, "slow").getMetadata().getResourceVersion();

        operators().stop();
        operators().start();
        TestServer.await("the call", BACKGROUND_CALL_PERMITS::hasQueuedThreads);
        items.applyAndAwaitReconciled("hanging", "next-in-the-queue", "1");
        BACKGROUND_CALL_PERMITS.release();
        TestServer.await("quiet", operators()::isIdle);
        assertThat(items.get(Item.class, "slow").getMetadata().getResourceVersion())
                .isEqualTo(version);
    }

    @Test
    void becomesNotReadyWhenEditedRightAfterRestart() {
        BACKGROUND_CALL_PERMITS.release();
        Item item = items.applyAndAwaitReconciled("slow", "relabeled", "1");
        operators().stop();
        operators().start();
        TestServer.await("the call", BACKGROUND_CALL_PERMITS::hasQueuedThreads);

        items.mergePatch(item, "{'metadata':{'labels':{'tier':'gold'}}}");
        items.awaitReadyReason(item, "Progressing");
    }
}
