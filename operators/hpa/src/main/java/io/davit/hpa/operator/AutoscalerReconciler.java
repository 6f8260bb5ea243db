package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.reading.TriggerReader;
import io.davit.operator.cache.Key;
import io.davit.operator.client.Messages;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.controller.Controller.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules the evaluations in one cluster. Each runs on its own thread, so a slow endpoint does not hold a worker. */
final class AutoscalerReconciler implements Controller.Reconciler, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AutoscalerReconciler.class);

    /** The longest wait after a failure, whatever the polling interval. */
    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(15);

    /** Staggers the first evaluations, and with them all later ones, to avoid bursts of requests. */
    private static final Duration STAGGER_INTERVAL = Duration.ofMillis(7);

    private final Cluster cluster;
    private final ClusterView clusterView;
    private final AutoscalerEvaluator evaluator;
    private final AutoscalerFinalizer finalizer;
    private final Map<Key, TrackedAutoscaler> trackedAutoscalers = new ConcurrentHashMap<>();
    private final ExecutorService executor = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("autoscaler").factory());
    private Instant lastStaggeredStart = Instant.EPOCH;

    /** The state of one Autoscaler. It belongs to the evaluation while one is running, and otherwise to the reconciler. */
    private final class TrackedAutoscaler {
        final StatusBuffer statusBuffer = new StatusBuffer(clusterView);
        final EvaluationMeters meters;
        Autoscaler autoscaler;
        Instant nextEvaluation = nextStaggeredStart();
        Instant lastEvaluation = Instant.EPOCH;
        volatile boolean isRunning;

        TrackedAutoscaler(Autoscaler autoscaler) {
            this.autoscaler = autoscaler;
            this.meters = new EvaluationMeters(cluster.meters(), cluster.meterTags(), Key.of(autoscaler), cluster::now);
        }
    }

    AutoscalerReconciler(Cluster cluster, TriggerReader triggers, HpaSettings settings) {
        this.cluster = cluster;
        this.clusterView = new ClusterView(cluster);
        this.finalizer = new AutoscalerFinalizer(clusterView);
        this.evaluator = new AutoscalerEvaluator(clusterView, finalizer, triggers, settings);
    }

    private synchronized Instant nextStaggeredStart() {
        Instant now = cluster.now();
        lastStaggeredStart = lastStaggeredStart.plus(STAGGER_INTERVAL).isAfter(now)
                ? lastStaggeredStart.plus(STAGGER_INTERVAL)
                : now;
        return lastStaggeredStart;
    }

    @Override
    public Result reconcile(Key key) {
        TrackedAutoscaler existing = trackedAutoscalers.get(key);
        if (existing != null && existing.isRunning) {
            return Result.done(); // the evaluation enqueues the key when it ends
        }
        Autoscaler autoscaler = clusterView.autoscalers().getOrPlaceholder(key).orElse(null);
        if (existing != null && (autoscaler == null || !ClusterView.hasSameUid(existing.autoscaler, autoscaler))) {
            trackedAutoscalers.remove(key);
            existing.meters.close();
            executor.execute(() -> finalizer.warnIfLeftAtZero(existing.autoscaler));
        }
        if (autoscaler == null) {
            return Result.done();
        }
        TrackedAutoscaler state = trackedAutoscalers.computeIfAbsent(key, unused -> new TrackedAutoscaler(autoscaler));
        boolean isEdited = isEdited(state.autoscaler, autoscaler);
        state.autoscaler = autoscaler;
        Instant now = cluster.now();
        if (isEdited) {
            state.statusBuffer.forceNextWrite();
        } else if (now.isBefore(state.nextEvaluation)) {
            return Result.requeueAfter(Duration.between(now, state.nextEvaluation));
        }
        state.isRunning = true;
        executor.execute(() -> evaluate(key, state, now));
        return Result.done();
    }

    private static boolean isEdited(Autoscaler before, Autoscaler after) {
        return before.isMarkedForDeletion() != after.isMarkedForDeletion()
                || !Objects.equals(
                        before.getMetadata().getGeneration(),
                        after.getMetadata().getGeneration())
                || !Objects.equals(
                        before.getMetadata().getAnnotations(),
                        after.getMetadata().getAnnotations());
    }

    private void evaluate(Key key, TrackedAutoscaler state, Instant now) {
        Autoscaler autoscaler = state.autoscaler;
        state.nextEvaluation = now.plus(MAX_RETRY_DELAY);
        try {
            if (autoscaler.isMarkedForDeletion()) {
                finalizer.finalizeDeletion(autoscaler);
                return;
            }
            long startTime = System.nanoTime();
            Evaluation evaluation = evaluator.evaluate(
                    autoscaler, state.statusBuffer.latestStatus(autoscaler), state.lastEvaluation, now);
            state.lastEvaluation = now;
            state.meters.record(autoscaler, evaluation, Duration.ofNanos(System.nanoTime() - startTime));
            state.statusBuffer.update(autoscaler, evaluation, now);
            if (!evaluation.hasUnusableSpec()) {
                Instant next = AutoscalerSpecs.nextEvaluationTime(autoscaler.getSpec(), now);
                state.nextEvaluation = evaluation.findFailedCondition().isEmpty() || next.isBefore(state.nextEvaluation)
                        ? next
                        : state.nextEvaluation;
            }
        } catch (RuntimeException e) {
            if (cluster.isLeading() && !executor.isShutdown()) {
                LOG.warn("Failed to update Autoscaler {}: {}", key, Messages.describe(e));
            }
        } finally {
            state.isRunning = false;
            cluster.enqueue(key);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
        executor.close();
        trackedAutoscalers.values().forEach(state -> state.meters.close());
    }
}
