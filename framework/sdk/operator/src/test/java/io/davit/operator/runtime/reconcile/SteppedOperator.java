package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.finalization.Finalization;
import io.davit.operator.runtime.reconcile.queue.ReconcileResult;
import io.davit.operator.runtime.reconcile.queue.ResourceReconciler;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.rollout.RolloutCoordinator;
import io.davit.operator.runtime.reconcile.rollout.Rollouts;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.davit.operator.runtime.reconcile.startup.SharedRuntime;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.workqueue.Backoff;
import io.davit.operator.runtime.workqueue.WorkerPool;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * An operator whose work queue does not run, and whose clock stands still. The test calls for each reconciliation, so it
 * can assert what each one writes and when it wants the next, which a test that waits for an outcome cannot.
 */
public final class SteppedOperator implements AfterEachCallback {

    public static final Duration FIRST_BACKOFF = Duration.ofSeconds(10);
    public static final Duration MESSAGE_DELAY = Duration.ofSeconds(4);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_STEPS = 20;

    private final TestNamespace namespace;
    private final OperatorClock clock =
            new OperatorClock(Clock.fixed(Instant.now().truncatedTo(ChronoUnit.SECONDS), ZoneOffset.UTC));
    private @Nullable SharedRuntime shared;
    private @Nullable RunningOperator operator;
    private List<InformerCache<?>> caches = List.of();
    private int maxConcurrentCalls = 100;

    public SteppedOperator(TestNamespace namespace) {
        this.namespace = namespace;
    }

    public void start(Object bean) {
        start(bean, Pacing.DEFAULT);
    }

    /** Applies to the processes that start from now on. */
    public void limitCalls(int limit) {
        maxConcurrentCalls = limit;
    }

    /** Starts a new process, after it has stopped the last one. */
    public void start(Object bean, Pacing pacing) {
        stop();
        ApiClient api = namespace.newApiClient();
        InformerFactory informers = new InformerFactory(api);
        shared = new SharedRuntime(
                api,
                new LeaderCallGuard(() -> true),
                LocalShards.unsharded(),
                informers,
                new WorkerPool(1, api.platform()),
                new EventRecorder(api, clock),
                clock,
                new Telemetry(ObservationRegistry.NOOP, new SimpleMeterRegistry()),
                Set.of(namespace.name()),
                new SelectedNamespaces(informers, ""),
                () -> new Backoff<>(FIRST_BACKOFF, Duration.ofHours(1), 2));
        operator = shared().newOperator(
                        OperatorPlan.of(bean.getClass()),
                        bean,
                        ExternalCallInterceptor.NONE,
                        pacing,
                        maxConcurrentCalls,
                        MESSAGE_DELAY,
                        namespace.name() + "/key",
                        ObjectSettings.NONE);
        caches = running().discoverCaches();
        informers.start(caches, TIMEOUT);
    }

    public RunningOperator running() {
        return Objects.requireNonNull(operator);
    }

    public MeterRegistry meters() {
        return shared().telemetry().meters();
    }

    public RolloutCoordinator coordinator() {
        return ((Rollouts) reconciler().reconciliation().updatePolicy()).coordinator();
    }

    public DisruptionSlots slots() {
        return reconciler().reconciliation().membersFactory().procedures().slots();
    }

    public Finalization finalization() {
        return reconciler().finalization();
    }

    public RelatedObjects related() {
        return reconciler().objects().home().related();
    }

    public Instant now() {
        return clock.now();
    }

    public void advance(Duration time) {
        clock.advance(time);
    }

    /** Runs one reconciliation, which must run all steps. */
    public Report reconcile(String name) {
        ReconcileResult result = attempt(name);
        assertThat(result).isInstanceOf(ReconcileResult.Completed.class);
        return ((ReconcileResult.Completed) result).report();
    }

    /** Runs one reconciliation, which may end with a conflict. */
    public void reconcileOrRetry(String name) {
        assertThat(attempt(name)).isNotInstanceOf(ReconcileResult.Failed.class);
    }

    /** Runs one reconciliation, and returns its writes, such as {@code created ConfigMap a}. */
    public List<String> step(String name) {
        return writesOf(reconcile(name));
    }

    /** Reconciles until a reconciliation has neither written anything nor asked for the next, and returns the writes. */
    public List<String> settle(String name) {
        List<String> writes = new ArrayList<>();
        for (int count = 0; count < MAX_STEPS; count++) {
            Report report = reconcile(name);
            writes.addAll(writesOf(report));
            if (report.actions().isEmpty()
                    && !Duration.ZERO.equals(report.requeue().delay())) {
                return writes;
            }
        }
        throw new AssertionError("The operator does not come to rest: " + writes);
    }

    /** Runs the reconciliation of a resource that has been deleted or has left the selector. */
    public void finish(String name) {
        assertThat(attempt(name)).isInstanceOf(ReconcileResult.Gone.class);
        reconciler().components().forget(namespace.key(name));
    }

    /** Runs a reconciliation that must be postponed, and returns until when. */
    public Requeue postpone(String name) {
        ReconcileResult result = attempt(name);
        assertThat(result).isInstanceOf(ReconcileResult.Postponed.class);
        return ((ReconcileResult.Postponed) result).requeue();
    }

    public List<String> writesOf(Report report) {
        return report.actions().stream()
                .map(action -> namespace.withoutName(action.verb() + " " + action.object()))
                .toList();
    }

    public List<String> problemsOf(Report report) {
        return report.problems().stream()
                .map(problem -> namespace.withoutName(problem.reason() + " " + problem))
                .toList();
    }

    public void awaitCalls() {
        TestServer.await("the calls have ended", running().calls()::isIdle);
    }

    public void awaitPodLooks() {
        TestServer.await(
                "the looks at pods have ended",
                reconciler().reconciliation().diagnosis().podCauses().looks()::isIdle);
    }

    /** Waits until the {@linkplain #startQueue running queue} has handled all changes so far. */
    public void awaitIdle() {
        awaitCaches();
        Await.atMost(TIMEOUT).during(Duration.ofMillis(100)).until(running()::isIdle);
    }

    ReconcileResult attempt(String name) {
        awaitCaches();
        return reconciler().reconcile(namespace.key(name), now());
    }

    /** Lets the operator run by itself. */
    public void startQueue() {
        awaitCaches();
        shared().workerPool().resume();
        running().start();
    }

    /** Ends the watches, so that the caches keep what they have. */
    public void disconnect() {
        awaitCaches();
        caches = List.of();
        shared().informerFactory().close();
    }

    private SharedRuntime shared() {
        return Objects.requireNonNull(shared);
    }

    private ResourceReconciler reconciler() {
        return running().queue().reconciler();
    }

    public void awaitCaches() {
        Await.atMost(TIMEOUT).until(() -> caches.stream().allMatch(this::isCurrent));
    }

    private boolean isCurrent(InformerCache<?> cache) {
        String path = cache.scope().kind().path(namespace.name()) + "?labelSelector="
                + URLEncoder.encode(cache.scope().labelSelector(), StandardCharsets.UTF_8);
        return cache.isCaughtUp()
                && versionsOf(shared().api()
                                .list(path, PartialObjectMetadata.class)
                                .items())
                        .equals(versionsOf(cache.all()));
    }

    private static Set<String> versionsOf(List<? extends HasMetadata> objects) {
        return objects.stream()
                .map(each -> each.getMetadata().getResourceVersion())
                .collect(Collectors.toSet());
    }

    public void stop() {
        if (operator != null) {
            shared().workerPool().stop(TIMEOUT);
            running().close();
            shared().informerFactory().close();
            operator = null;
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        stop();
    }
}
