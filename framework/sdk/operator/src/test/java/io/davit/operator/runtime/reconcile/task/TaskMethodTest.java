package io.davit.operator.runtime.reconcile.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Operator;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The handover between a task's thread and the reconciliations that store what it reports. */
@Tag("slow")
class TaskMethodTest {

    interface Body {
        void run(TaskContext<Site.Status> context) throws Exception;
    }

    /** Each attempt runs the next body that the test offers. */
    @Operator(name = "sites")
    static final class Sites {
        final BlockingQueue<Body> bodies = new LinkedBlockingQueue<>();
        final List<String> log = new CopyOnWriteArrayList<>();

        @Task(on = "spec.note", attempts = 2)
        Site.Status backup(Site site, TaskContext<Site.Status> context) throws Exception {
            log.add("attempt " + context.attempt());
            try {
                bodies.take().run(context);
            } catch (InterruptedException e) {
                log.add("interrupted");
                throw e;
            }
            return new Site.Status("done " + site.getSpec().note(), null);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Sites sites = new Sites();

    @BeforeEach
    void startFirstAttempt() {
        operator.start(sites);
        namespace.createSite("a", 1);
        operator.reconcile("a");
        awaitLog("attempt 1");
    }

    @Test
    void checkpointReturnsOnlyAfterItHasBeenStored() {
        sites.bodies.add(context -> {
            context.checkpoint(new Site.Status("half", null));
            sites.log.add("stored " + note());
        });

        reconcileUntil(() -> outcome().startsWith("True"));

        assertThat(sites.log).containsExactly("attempt 1", "stored half");
        assertThat(note()).isEqualTo("done first");
    }

    @Test
    void outcomeIsStoredWhileTheResourceIsUnreadable() {
        setImage(Site.UNREADABLE_IMAGE);
        sites.bodies.add(context -> {});
        operator.awaitCalls();
        assertThat(operator.problemsOf(operator.reconcile("a")))
                .singleElement()
                .asString()
                .startsWith("Unreadable");

        operator.start(sites);
        setImage("app:1");
        operator.reconcile("a");

        assertThat(outcome()).startsWith("True");
        assertThat(note()).isEqualTo("done first");
    }

    @Test
    void cancellationInterruptsTheAttemptAndNamesTheWayBack() {
        namespace.annotate("a", "davit.io/cancel", "true");
        operator.reconcile("a");
        operator.awaitCalls();

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .containsExactly(
                        "Cancelled backup: failed: the task was cancelled; to run it again, withdraw the cancellation and run "
                                + "davit state forget sites.example.com/a backup --operator sites");
        assertThat(sites.log).containsExactly("attempt 1", "interrupted");
    }

    @Test
    void attemptIsInterruptedAtTheDeadlineThatItHasSet() {
        Instant deadline = operator.now().plusSeconds(30);
        sites.bodies.add(context -> {
            context.deadline(deadline);
            sites.log.add("set");
            sites.bodies.take();
        });
        awaitLog("set");
        assertThat(operator.reconcile("a").requeue().time()).isEqualTo(deadline);

        operator.advance(Duration.ofSeconds(30));
        operator.reconcile("a");
        endAttempt();

        assertThat(outcome()).startsWith("False DeadlineExceeded");
    }

    @Test
    void attemptIsPendingWhileItIsQueuedAndRunningBeforeItGoesOn() {
        sites.bodies.add(context -> {
            context.queued(() -> {
                sites.log.add("queued");
                return sites.bodies.take();
            });
            sites.log.add(outcome().strip());
        });
        awaitLog("queued");
        operator.reconcile("a");
        assertThat(outcome()).startsWith("Unknown Pending");

        sites.bodies.add(context -> {});
        reconcileUntil(() -> outcome().startsWith("True"));

        assertThat(sites.log).endsWith("Unknown Running");
    }

    @Test
    void waitingConsumesNoAttemptAndKeepsItsStartUntilACheckpoint() {
        Instant first = operator.now();
        List<Optional<Instant>> waits = new CopyOnWriteArrayList<>();
        Body waiting = context -> {
            waits.add(context.waitingSince());
            throw new Waiting("Busy", "the database is busy");
        };
        for (int i = 0; i < 2; i++) {
            sites.bodies.add(waiting);
            endAttempt();
            operator.advance(Duration.ofMinutes(1));
            operator.reconcile("a");
        }

        sites.bodies.add(context -> {
            waits.add(context.waitingSince());
            context.checkpoint(new Site.Status("half", null));
            waits.add(context.waitingSince());
        });
        reconcileUntil(() -> outcome().startsWith("True"));

        assertThat(waits).containsExactly(Optional.empty(), Optional.of(first), Optional.of(first), Optional.empty());
        assertThat(sites.log).containsOnly("attempt 1");
    }

    @Test
    void nextRunHasNeitherTheDeadlineNorTheFailuresOfTheLast() {
        sites.bodies.add(context -> {
            context.deadline(operator.now().plusSeconds(60));
            throw new IllegalStateException("broken");
        });
        endAttempt();
        assertThat(namespace.condition("a", "BackupAttemptFailed")).isEqualTo("True Error:1 1 of 2 attempts failed");
        operator.advance(SteppedOperator.FIRST_BACKOFF);
        assertThat(operator.reconcile("a").requeue().time())
                .isEqualTo(operator.now().plusSeconds(50));
        sites.bodies.add(context -> {});
        endAttempt();
        operator.advance(Duration.ofHours(1));

        namespace.edit("a", "note: second");
        operator.settle("a");
        sites.bodies.add(context -> {});
        endAttempt();

        assertThat(sites.log).containsExactly("attempt 1", "attempt 2", "attempt 1");
        assertThat(note()).isEqualTo("done second");
        assertThat(namespace.condition("a", "BackupAttemptFailed")).isEqualTo("False Error:0 0 of 2 attempts failed");
        assertThat(namespace.condition("a", "BackupRequested"))
                .startsWith("True Run:2:")
                .endsWith("Run 2 was requested by spec.note");
    }

    @Test
    void storedStatusIsNotWrittenAgain() {
        sites.bodies.add(context -> {});
        endAttempt();
        namespace.patchStatus(Site.class, "a", "note: restored");

        operator.reconcile("a");

        assertThat(note()).isEqualTo("restored");
    }

    @Test
    void shutdownStoresAnOutcomeThatNoReconciliationHasSeen() {
        sites.bodies.add(context -> {});
        operator.awaitCalls();

        operator.stop();

        assertThat(outcome()).startsWith("True");
        assertThat(note()).isEqualTo("done first");
    }

    @Test
    void shutdownStoresNoOutcomeInAResourceThatHasTakenTheName() {
        sites.bodies.add(context -> {});
        operator.awaitCalls();
        namespace.purge(Site.class, "a");
        namespace.createSite("a", 1);

        operator.stop();

        assertThat(outcome()).isEmpty();
    }

    @Test
    void shutdownAndPauseConsumeNoAttempt() {
        operator.stop();
        assertThat(outcome()).startsWith("Unknown Pending");
        operator.start(sites);
        operator.reconcile("a");
        TestServer.await("the second call", () -> sites.log.size() == 3);

        namespace.annotate("a", Annotations.PAUSED, "true");
        operator.reconcileOrRetry("a");
        endAttempt();

        assertThat(outcome()).startsWith("Unknown Pending");
        assertThat(sites.log).containsExactly("attempt 1", "interrupted", "attempt 1", "interrupted");
    }

    private void endAttempt() {
        operator.awaitCalls();
        operator.reconcile("a");
    }

    private void reconcileUntil(BooleanSupplier condition) {
        TestServer.await("the task's progress", () -> {
            operator.reconcile("a");
            return condition.getAsBoolean();
        });
    }

    private void awaitLog(String entry) {
        TestServer.await(entry, () -> sites.log.contains(entry));
    }

    private String outcome() {
        return namespace.condition("a", "BackupSucceeded");
    }

    private @Nullable String note() {
        return namespace.get(Site.class, "a").getStatus().note();
    }

    private void setImage(String image) {
        namespace
                .client()
                .genericKubernetesResources("example.com/v1", "Site")
                .inNamespace(namespace.name())
                .withName("a")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"image\": \"" + image + "\"}}");
    }
}
