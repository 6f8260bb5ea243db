package io.davit.operator.runtime.reconcile.call;

import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Progress;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.workqueue.Backoff;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The life of a call, and what {@link BackgroundWork} and {@link BoundedCalls} do with each kind. */
class CallTest {

    interface Methods {
        @External(keep = true, timeout = "1m")
        String brief(Item item);

        @External(keep = true)
        String background(Item item, Progress<String> progress);

        @External(keep = true, endless = true)
        String endless(Item item, Progress<String> progress);

        @Observed(timeout = "1s")
        String observed(Item item);

        @Desired
        ConfigMap settings(Item item, Optional<String> observed);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Methods.class);
    private static final Key KEY = Key.of(resource());
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final OperatorClock clock = new OperatorClock(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    private final BackgroundWork work = new BackgroundWork(clock);
    private final List<String> enqueued = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private final Semaphore stop = new Semaphore(0);

    @BeforeEach
    void listen() {
        work.setEnqueueListener((key, reason) -> enqueued.add(reason));
    }

    @AfterEach
    void endCalls() {
        end.countDown();
        stop.release(10);
    }

    @Test
    void enqueuesItsResourceOnlyIfTheReconciliationHasStoppedWaiting() {
        Call awaited = work.startCall(arguments("brief"), (call, given) -> "done");
        awaited.awaitOrContinueInBackground(PATIENCE);
        assertThat(awaited.state()).isEqualTo(new CallState.Returned(Requeue.NEVER));
        assertThat(enqueued).isEmpty();

        Call late = start("background");
        late.awaitOrContinueInBackground(Duration.ZERO);
        end.countDown();
        late.join(PATIENCE);

        assertThat(enqueued).containsExactly("background finished");
        assertThat(work.resourcesWithCalls()).isEmpty();
    }

    @Test
    void errorFailsTheCallAndALostLeaseOnlyInterruptsIt() {
        assertThat(stateAfter(new LinkageError("missing")))
                .isInstanceOfSatisfying(
                        CallState.Failed.class,
                        failed ->
                                assertThat(failed.failure().problem().message()).contains("missing"));
        Call fenced = work.startCall(arguments("brief"), (call, given) -> {
            throw new NotLeadingException();
        });
        fenced.join(PATIENCE);

        assertThat(fenced.state()).isEqualTo(new CallState.Interrupted());
    }

    @Test
    void isInterruptedAtItsDeadlineAndHasFailedOnceItHasStopped() {
        Instant deadline = Instant.EPOCH.plusSeconds(60);
        Call call = startStubborn("brief");
        assertThat(work.enforceTimeouts(KEY, deadline.minusMillis(1))).isEqualTo(Requeue.at(deadline));
        assertThat(call.state()).isEqualTo(new CallState.Running(false, deadline));

        assertThat(work.enforceTimeouts(KEY, deadline)).isEqualTo(Requeue.NEVER);
        assertThat(call.state()).isEqualTo(new CallState.Stopping(true));

        stop.release();
        call.join(PATIENCE);
        assertThat(call.state()).isEqualTo(new CallState.Failed(Failure.timeout(call.step()), deadline, Requeue.NEVER));
        assertThat(call.latestValue()).isEmpty();
    }

    @Test
    void keepsAResultThatPrecedesItsTimeoutOrItsInterrupt() {
        Call call = work.startCall(arguments("brief"), (self, given) -> "done");
        call.join(PATIENCE);

        call.timeOut();
        call.interrupt();

        assertThat(call.state()).isInstanceOf(CallState.Returned.class);
        assertThat(call.latestValue()).contains("done");
    }

    @Test
    void endlessCallIsIdleOnceItsReportHasBeenPassedOn() {
        Call call = startStubborn("endless");
        assertThat(work.isIdle()).isFalse();
        assertThat(work.resourcesBlockingHandoff()).isEmpty();

        call.reportProgress("connected");
        TestServer.await("the report", () -> enqueued.contains("endless reported progress"));
        assertThat(work.isIdle()).isTrue();
        assertThat(call.state()).isEqualTo(new CallState.Running(true, null));

        call.interrupt();
        assertThat(work.isIdle()).isFalse();
        assertThat(work.resourcesBlockingHandoff()).containsExactly(KEY);
    }

    @Test
    void otherCallIsNeverIdleAndBlocksAHandoff() {
        start("background").reportProgress("half");
        TestServer.await("the report", () -> !enqueued.isEmpty());

        assertThat(work.isIdle()).isFalse();
        assertThat(work.resourcesBlockingHandoff()).containsExactly(KEY);
    }

    @Test
    void handoffInterruptsOnlyTheLongRunningCallsOfItsResources() {
        Call brief = start("brief");
        Call background = start("background");
        work.cancelAll(key -> false, PATIENCE);
        assertThat(work.activeCallsFor(KEY)).containsExactly(brief, background);

        work.cancelAll(KEY::equals, PATIENCE);

        assertThat(work.activeCallsFor(KEY)).containsExactly(brief);
        assertThat(work.isRunning(KEY, brief.step())).isTrue();
        assertThat(work.isRunning(KEY, background.step())).isFalse();
        assertThat(work.cancelAll(KEY)).isTrue();
        assertThat(brief.state()).isEqualTo(new CallState.Interrupted());
    }

    @Test
    void shutdownWaitsForBriefCallsOnly() {
        Call background = startStubborn("background");
        Call brief = work.startCall(arguments("brief"), (call, given) -> {
            Thread.sleep(100);
            return "done";
        });

        work.drain(System.nanoTime() + Duration.ofHours(1).toNanos());
        assertThat(brief.latestValue()).contains("done");

        work.interruptAll();
        assertThat(background.state()).isEqualTo(new CallState.Stopping(false));
        assertThatThrownBy(() -> start("brief")).isInstanceOf(NotLeadingException.class);
    }

    @Test
    void observationThatTimesOutIsPausedForTwiceItsTimeoutAndUntilItHasStopped() {
        BoundedCalls calls = new BoundedCalls(work, clock);
        Arguments arguments = arguments("observed");
        BoundedCalls.Result timedOut = new BoundedCalls.Result(null, Failure.timeout(arguments.step()), Requeue.NEVER);
        assertThat(calls.call(arguments, (call, given) -> end.await(1, TimeUnit.HOURS)))
                .isEqualTo(timedOut);
        TestServer.await("the call has stopped", () -> enqueued.contains("observed finished"));

        clock.advance(Duration.ofMillis(1999));
        assertThat(calls.call(arguments, (call, given) -> "up")).isEqualTo(timedOut);

        clock.advance(Duration.ofMillis(1));
        assertThat(calls.isPaused(resource(), arguments.step())).isFalse();
        startStubborn("observed");
        assertThat(calls.isPaused(resource(), arguments.step())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"5, 0, 15", "-5, 0, 10", "0, 2, 40"})
    void retryCountsFromTheLaterOfTheFailureAndTheReconciliation(int failedAt, int earlierFailures, int retryAt) {
        Failure failure = Failure.of(resource(), "brief", new Waiting("Busy", "the service is busy"));
        CallFailure previous =
                earlierFailures == 0 ? null : new CallFailure(failure.type(), failure.problem(), earlierFailures, null);

        CallFailure next = CallFailure.of(
                new CallState.Failed(failure, Instant.ofEpochSecond(failedAt), Requeue.NEVER),
                previous,
                new Backoff<>(Duration.ofSeconds(10), Duration.ofHours(1), 2)::delayAfter,
                Instant.EPOCH);

        assertThat(next.retryAt()).isEqualTo(Instant.ofEpochSecond(retryAt));
        assertThat(next.consecutiveCount()).isEqualTo(earlierFailures + 1);
    }

    private CallState stateAfter(Error thrown) {
        Call call = work.startCall(arguments("brief"), (self, given) -> {
            throw thrown;
        });
        call.join(PATIENCE);
        return call.state();
    }

    private Call start(String method) {
        return work.startCall(arguments(method), (call, given) -> end.await(1, TimeUnit.HOURS));
    }

    /** Starts a call that ignores its interrupt. */
    private Call startStubborn(String method) {
        return work.startCall(arguments(method), (call, given) -> {
            stop.acquireUninterruptibly();
            return "late";
        });
    }

    private static Arguments arguments(String method) {
        return new Arguments(PLAN.step(method), List.of(resource()), Permit.DELETE);
    }
}
