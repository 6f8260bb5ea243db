package io.davit.operator.runtime.cluster;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.metrics.OutcomeMeters;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.monitoring.ConditionPoller;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.BaseControl;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.observation.Observation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Publishes the metrics and observations of an annotated operator for each java-operator-sdk reconciler. */
final class JosdkMetrics implements Metrics, AutoCloseable {

    /** The outcome of the reconciliation on this thread. The library reports its parts in several callbacks. */
    private static final ThreadLocal<ReconcileOutcome> OUTCOME = new ThreadLocal<>();

    private final Telemetry telemetry;
    private final OperatorClock clock;
    private final SelectedNamespaces selectedNamespaces;
    private final BooleanSupplier leading;
    private final Map<String, ConditionPoller> conditionsByController = new ConcurrentHashMap<>();
    private final Map<String, QueueState> queuesByController = new ConcurrentHashMap<>();

    private volatile Metrics applicationMetrics = Metrics.NOOP;

    /** @param leading whether this replica reconciles */
    JosdkMetrics(
            Telemetry telemetry, OperatorClock clock, SelectedNamespaces selectedNamespaces, BooleanSupplier leading) {
        this.telemetry = telemetry;
        this.clock = clock;
        this.selectedNamespaces = selectedNamespaces;
        this.leading = leading;
    }

    @Override
    public void controllerRegistered(Controller<? extends HasMetadata> controller) {
        String name = controller.getConfiguration().getName();
        var unused = queueStateFor(name);
        conditionsByController.put(
                name,
                new ConditionPoller(
                        name,
                        controller.getConfiguration().getResourceClass(),
                        new PrimaryResources(controller, selectedNamespaces),
                        telemetry,
                        clock,
                        leading));
    }

    @Override
    public void reconciliationSubmitted(HasMetadata resource, @Nullable RetryInfo retry, Map<String, Object> metadata) {
        QueueState queue = queueStateFor(metadata);
        queue.enqueueNanosByKey.put(Key.of(resource), System.nanoTime());
        queue.meters.recordAdd();
    }

    @Override
    public void reconciliationStarted(HasMetadata resource, Map<String, Object> metadata) {
        QueueState queue = queueStateFor(metadata);
        long now = System.nanoTime();
        Long added = queue.enqueueNanosByKey.remove(Key.of(resource));
        if (added != null) {
            queue.meters.recordQueueDuration(now - added);
        }
        queue.startNanosByThread.put(Thread.currentThread(), now);
        OUTCOME.set(ReconcileOutcome.SUCCESS);
    }

    @Override
    public void reconciliationFailed(
            HasMetadata resource, @Nullable RetryInfo retry, Exception failure, Map<String, Object> metadata) {
        queueStateFor(metadata).meters.recordRetry();
        recordOutcome(resource, ReconcileOutcome.ERROR, metadata);
    }

    /** Also called after an exception that is not retried. */
    @Override
    public void reconciliationSucceeded(@Nullable HasMetadata resource, Map<String, Object> metadata) {
        ReconcileOutcome outcome = OUTCOME.get();
        if (resource != null && outcome != null) {
            recordOutcome(resource, outcome, metadata);
        }
    }

    private void recordOutcome(HasMetadata resource, ReconcileOutcome outcome, Map<String, Object> metadata) {
        queueStateFor(metadata).outcomes.record(outcome);
        ConditionPoller conditions =
                conditionsByController.get(String.valueOf(metadata.get(Constants.CONTROLLER_NAME)));
        if (conditions != null) {
            conditions.onReconciled(Key.of(resource), outcome);
        }
    }

    /** Also called, without a start, if the resource was deleted while it was queued. */
    @Override
    public void reconciliationFinished(
            @Nullable HasMetadata resource, @Nullable RetryInfo retry, Map<String, Object> metadata) {
        QueueState queue = queueStateFor(metadata);
        OUTCOME.remove();
        Long startTime = queue.startNanosByThread.remove(Thread.currentThread());
        if (startTime != null) {
            queue.meters.recordWorkDuration(System.nanoTime() - startTime);
        }
    }

    @Override
    public void cleanupDone(ResourceID resource, Map<String, Object> metadata) {
        queueStateFor(metadata).enqueueNanosByKey.remove(toKey(resource));
    }

    /** Stops counting a reconciliation that does not wait for a worker. */
    void removeFromQueue(String controller, ResourceID resource) {
        queueStateFor(controller).enqueueNanosByKey.remove(toKey(resource));
    }

    /**
     * Returns these metrics together with others. {@link AggregatedMetrics} lets only its first member time an
     * execution, so that member passes it on to the application's metrics.
     */
    Metrics combinedWith(Metrics application, Metrics listener) {
        applicationMetrics = application;
        return new AggregatedMetrics(List.of(this, application, listener));
    }

    @Override
    public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
        OUTCOME.set(ReconcileOutcome.TERMINAL_ERROR); // unless it returns, or a retry is reported
        T result = Observation.createNotStarted("controller.runtime.reconcile.time", telemetry.observations())
                .contextualName(execution.controllerName() + " " + execution.name())
                .lowCardinalityKeyValue("controller", execution.controllerName())
                .highCardinalityKeyValue(
                        "resource", toKey(execution.resourceID()).toString())
                .observeChecked(() -> applicationMetrics.timeControllerExecution(execution));
        boolean rescheduled = result instanceof BaseControl<?> control
                && control.getScheduleDelay().isPresent();
        OUTCOME.set(rescheduled ? ReconcileOutcome.REQUEUE_AFTER : ReconcileOutcome.SUCCESS);
        return result;
    }

    @Override
    public void close() {
        queuesByController.values().forEach(queue -> queue.meters.close());
        conditionsByController.values().forEach(ConditionPoller::close);
    }

    private QueueState queueStateFor(Map<String, Object> metadata) {
        return queueStateFor(String.valueOf(metadata.get(Constants.CONTROLLER_NAME)));
    }

    private QueueState queueStateFor(String controller) {
        return queuesByController.computeIfAbsent(controller, name -> {
            QueueState queue = new QueueState(new QueueMeters(name, telemetry), new OutcomeMeters(name, telemetry));
            queue.meters.registerGauges(queue);
            return queue;
        });
    }

    private static Key toKey(ResourceID resource) {
        return new Key(resource.getNamespace().orElse(null), resource.getName());
    }

    private record PrimaryResources(Controller<? extends HasMetadata> controller, SelectedNamespaces selected)
            implements ConditionPoller.Resources {

        @Override
        public Stream<Key> keys() {
            return controller
                    .getEventSourceManager()
                    .getControllerEventSource()
                    .keys()
                    .map(JosdkMetrics::toKey);
        }

        @Override
        public Optional<? extends HasMetadata> find(Key key) {
            return selected.contains(key.namespace())
                    ? controller
                            .getEventSourceManager()
                            .getControllerEventSource()
                            .get(new ResourceID(key.name(), key.namespace()))
                    : Optional.empty();
        }
    }

    private static final class QueueState implements QueueMeters.Queue {

        private final QueueMeters meters;
        private final OutcomeMeters outcomes;
        private final Map<Key, Long> enqueueNanosByKey = new ConcurrentHashMap<>();

        /** By thread, because a resource's next reconciliation may start before the end of the last is reported. */
        private final Map<Thread, Long> startNanosByThread = new ConcurrentHashMap<>();

        QueueState(QueueMeters meters, OutcomeMeters outcomes) {
            this.outcomes = outcomes;
            this.meters = meters;
        }

        @Override
        public int depth() {
            return enqueueNanosByKey.size();
        }

        @Override
        public long[] startTimesNanos() {
            return startNanosByThread.values().stream()
                    .mapToLong(Long::longValue)
                    .toArray();
        }
    }
}
