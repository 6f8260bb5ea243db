package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Done;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.TaskState;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.schedule.OperatorClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class TasksTest {
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();
    private static final Semaphore QUEUE_PERMITS = new Semaphore(0);

    /** The value selects the behavior. */
    @Operator(name = "exports", selector = "for=exports")
    static class Exports {
        @Task(deadline = "1h")
        Item.Status export(Item item, TaskContext<Item.Status> task) throws Exception {
            String from = item.getStatus() == null ? null : item.getStatus().note();
            CALLS.add("%s attempt %d from %s".formatted(Resources.name(item), task.attempt(), from));
            switch (item.value()) {
                case "fails" -> {
                    task.report(new Item.Status("try " + task.attempt(), null));
                    throw new IOException("disk full");
                }
                case "stalls" -> throw new Stalled("NoSuchTable", "orders");
                case "waits" -> throw new Waiting("Busy", "locked");
                case "queues" -> task.queued(() -> QUEUE_PERMITS.tryAcquire(1, TimeUnit.MINUTES));
                case "blocks", "hurries" -> {
                    if (item.value().equals("hurries")) {
                        task.deadline(task.startTime().plusSeconds(300));
                    }
                    task.checkpoint(new Item.Status("half", null));
                    CALLS.add(Resources.name(item) + " checkpoint");
                    new CountDownLatch(1).await();
                }
                default -> {}
            }
            return new Item.Status("done", null);
        }

        @Ready
        boolean finished(Item item, Item.Status export) {
            return "imported".equals(export.note());
        }

        @Reported
        Optional<Item.Status> status(Item item, TaskState<Item.Status> export) {
            return export.failure().map(it -> new Item.Status(it.reason() + " after " + export.failedAttempts(), null));
        }
    }

    @Operator(name = "mails", selector = "for=mails")
    static class Mails {
        @Task(attempts = 1)
        void send(Item item) throws InterruptedException {
            CALLS.add(Resources.name(item) + " send");
            new CountDownLatch(item.value().equals("blocks") ? 1 : 0).await();
        }

        @Task
        void archive(Item item, Done send) {
            CALLS.add(Resources.name(item) + " archive");
        }
    }

    @Operator(name = "rotations", selector = "for=rotations")
    static class Rotations {
        static final Semaphore PERMITS = new Semaphore(0);

        @Task(on = "spec.value")
        void rotate(Item item) throws InterruptedException {
            CALLS.add(Resources.name(item) + " rotate " + item.value());
            PERMITS.acquire();
        }

        @Task(on = "example.com/defragment")
        void defragment(Item item) {
            CALLS.add(Resources.name(item) + " defragment");
            throw new Stalled("NoSpace", "the disk is full");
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
                List.of(Exports.class, Mails.class, Rotations.class), "davit.operator.retry.initial-interval=20ms");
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
    void doesNotRerunFinishedTaskAfterRestartEditOrPause() {
        Item done = items.applyAndAwaitReconciled("mails", "once", "1");
        items.awaitReadyReason(items.apply("exports", "stalled", "stalls"), "NoSuchTable");
        items.mergePatch(done, "{'metadata':{'annotations':{'davit.io/paused':'true'}}}");
        items.awaitReadyReason(done, "Paused");
        operators().stop();
        items.mergePatch(done, "{'metadata':{'annotations':null}}");
        operators().start();

        items.applyAndAwaitReconciled("mails", "once", "2");
        items.awaitReadyReason(items.apply("exports", "stalled", "2"), "NoSuchTable");
        assertThat(callsOf("once")).containsExactly("send", "archive");
        assertThat(callsOf("stalled")).hasSize(1);
    }

    @Test
    void resumesSameAttemptFromCheckpointAfterShutdown() {
        startTaskAndAwaitCheckpoint("resumed", "blocks");
        assertThat(statusNote("resumed")).isEqualTo("half");
        operators().stop();
        Item item = items.apply("exports", "resumed", "1");
        operators().start();

        items.awaitReadyReason(item, "Reconciled");
        assertThat(statusNote("resumed")).isEqualTo("done");
        assertThat(callsOf("resumed")).containsExactly("attempt 1 from null", "checkpoint", "attempt 1 from half");
    }

    @Test
    void runsOncePerValueAndOneRunAtATime() {
        items.applyAndAwaitReconciled("rotations", "keys", null);
        items.apply("rotations", "keys", "1");
        TestServer.await("the first run", () -> !callsOf("keys").isEmpty());
        Item item = items.apply("rotations", "keys", "2");
        items.awaitReadyReason(item, "Progressing");
        assertThat(callsOf("keys")).containsExactly("rotate 1");

        Rotations.PERMITS.release(2);
        items.awaitReadyReason(item, "Reconciled");
        simulateCrash(item);
        items.applyAndAwaitReconciled("rotations", "keys", null);
        items.applyAndAwaitReconciled("rotations", "keys", "2");

        assertThat(callsOf("keys")).containsExactly("rotate 1", "rotate 2");
    }

    @Test
    void failedRunBlocksReadyUntilItsAnnotationIsRemoved() {
        Item item = items.applyAndAwaitReconciled("rotations", "disk", null);
        items.mergePatch(item, "{'metadata':{'annotations':{'example.com/defragment':'monday'}}}");
        items.awaitReadyReason(item, "NoSpace");
        items.mergePatch(item, "{'metadata':{'annotations':{'example.com/defragment':null}}}");
        items.awaitReadyReason(item, "Reconciled");
        items.mergePatch(item, "{'metadata':{'annotations':{'example.com/defragment':'tuesday'}}}");
        items.awaitReadyReason(item, "NoSpace");

        assertThat(callsOf("disk")).hasSize(2);
    }

    @Test
    void failsAfterThreeCrashes() {
        Item item = startTaskAndAwaitCheckpoint("crashing", "blocks");
        for (int attempt = 2; attempt <= 3; attempt++) {
            simulateCrash(item);
            int expected = attempt;
            TestServer.await("the next attempt", () -> callsOf("crashing").size() == 2 * expected);
            assertThat(items.awaitReadyReason(item, "Progressing")).contains("this is attempt " + attempt + " of 3");
        }
        simulateCrash(item);

        assertThat(items.awaitReadyReason(item, "OperatorRestarted")).contains("OOMKilled");
        assertThat(statusNote("crashing")).isEqualTo("OperatorRestarted after 3");
    }

    @Test
    void crashOfQueuedTaskDoesNotConsumeAnAttempt() {
        Item item = items.apply("exports", "queued", "queues");
        server.awaitObject(
                Item.class,
                "queued",
                it -> Items.findCondition(it, "ExportSucceeded")
                        .filter(each -> each.getReason().equals("Pending"))
                        .isPresent());
        simulateCrash(item);
        QUEUE_PERMITS.release();

        items.awaitReadyReason(item, "Reconciled");
        assertThat(callsOf("queued")).containsExactly("attempt 1 from null", "attempt 1 from null");
    }

    @Test
    void neverRepeatsATaskWithOneAttempt() {
        Item item = items.apply("mails", "single", "blocks");
        TestServer.await("the call", () -> !callsOf("single").isEmpty());
        operators().stop();
        operators().start();

        items.awaitReadyReason(item, "OperatorRestarted");
        assertThat(callsOf("single")).containsExactly("send");
    }

    @Test
    void resumesRetryFromLastReportedProgress() {
        assertThat(items.awaitReadyReason(items.apply("exports", "failing", "fails"), "BackoffLimitExceeded"))
                .contains("disk full");
        assertThat(callsOf("failing"))
                .containsExactly("attempt 1 from null", "attempt 2 from try 1", "attempt 3 from try 2");
    }

    @Test
    void failsAtTheDeadlineWhetherRunningOrWaiting() {
        Item running = startTaskAndAwaitCheckpoint("late", "hurries");
        Item waiting = items.apply("exports", "waiting", "waits");
        TestServer.await("more calls than attempts", () -> callsOf("waiting").size() > 3);

        advanceClock(Duration.ofMinutes(5));
        items.awaitReadyReason(running, "DeadlineExceeded");
        advanceClock(Duration.ofHours(1));
        assertThat(items.awaitReadyReason(waiting, "DeadlineExceeded")).contains("last error: locked");
    }

    @Test
    void cancelsTaskOnAnnotationOrDeletion() {
        Item item = startTaskAndAwaitCheckpoint("cancelled", "blocks");
        items.mergePatch(item, "{'metadata':{'annotations':{'davit.io/cancel':'true'}}}");
        items.awaitReadyReason(item, "Cancelled");
        server.client()
                .resource(startTaskAndAwaitCheckpoint("deleted", "blocks"))
                .delete();

        TestServer.await("both threads to stop", operators()::isIdle);
        assertThat(items.applyAndAwaitReconciled("exports", "deleted", "1")
                        .getStatus()
                        .note())
                .isEqualTo("done");
    }

    @Test
    void skipsTaskIfStatusAlreadyHasOutcome() {
        items.patchStatus(items.apply("nobody", "old", "1"), "{'note':'imported'}");

        assertThat(items.applyAndAwaitReconciled("exports", "old", "1")
                        .getStatus()
                        .note())
                .isEqualTo("imported");
        assertThat(callsOf("old")).isEmpty();
    }

    private static Item startTaskAndAwaitCheckpoint(String name, String value) {
        Item item = items.apply("exports", name, value);
        TestServer.await("the checkpoint", () -> callsOf(name).contains("checkpoint"));
        return item;
    }

    /** Restarts the operators, and undoes what they write during a graceful shutdown. */
    private static void simulateCrash(Item item) {
        Item.Status before = items.get(Item.class, Resources.name(item)).getStatus();
        operators().stop();
        items.patchStatus(item, server.client().getKubernetesSerialization().asJson(before));
        operators().start();
    }

    private static String statusNote(String name) {
        return items.get(Item.class, name).getStatus().note();
    }

    private static List<String> callsOf(String name) {
        return CALLS.stream()
                .filter(call -> call.startsWith(name + " "))
                .map(call -> call.substring(name.length() + 1))
                .toList();
    }
}
