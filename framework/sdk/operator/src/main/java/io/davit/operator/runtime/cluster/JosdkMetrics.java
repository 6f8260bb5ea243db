package io.davit.operator.runtime.cluster;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.QueueMeters;
import io.davit.operator.runtime.metrics.Telemetry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.observation.Observation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Publishes the metrics and observations of an annotated operator for each java-operator-sdk reconciler. */
final class JosdkMetrics implements Metrics, AutoCloseable {

    private final Telemetry telemetry;
    private final Map<String, QueueState> queuesByController = new ConcurrentHashMap<>();

    private volatile Metrics applicationMetrics = Metrics.NOOP;

    JosdkMetrics(Telemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    public void controllerRegistered(Controller<? extends HasMetadata> controller) {
        var unused = queueStateFor(controller.getConfiguration().getName());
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
    }

    @Override
    public void reconciliationFailed(
            HasMetadata resource, @Nullable RetryInfo retry, Exception failure, Map<String, Object> metadata) {
        queueStateFor(metadata).meters.recordRetry();
    }

    /** Also called, without a start, if the resource was deleted while it was queued. */
    @Override
    public void reconciliationFinished(
            @Nullable HasMetadata resource, @Nullable RetryInfo retry, Map<String, Object> metadata) {
        QueueState queue = queueStateFor(metadata);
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
        return Observation.createNotStarted("controller.runtime.reconcile.time", telemetry.observations())
                .contextualName(execution.controllerName() + " " + execution.name())
                .lowCardinalityKeyValue("controller", execution.controllerName())
                .highCardinalityKeyValue(
                        "resource", toKey(execution.resourceID()).toString())
                .observeChecked(() -> applicationMetrics.timeControllerExecution(execution));
    }

    @Override
    public void close() {
        queuesByController.values().forEach(queue -> queue.meters.close());
    }

    private QueueState queueStateFor(Map<String, Object> metadata) {
        return queueStateFor(String.valueOf(metadata.get(Constants.CONTROLLER_NAME)));
    }

    private QueueState queueStateFor(String controller) {
        return queuesByController.computeIfAbsent(controller, name -> {
            QueueState queue = new QueueState(new QueueMeters(name, telemetry));
            queue.meters.registerGauges(queue);
            return queue;
        });
    }

    private static Key toKey(ResourceID resource) {
        return new Key(resource.getNamespace().orElse(null), resource.getName());
    }

    private static final class QueueState implements QueueMeters.Queue {

        private final QueueMeters meters;
        private final Map<Key, Long> enqueueNanosByKey = new ConcurrentHashMap<>();

        /** By thread, because a resource's next reconciliation may start before the end of the last is reported. */
        private final Map<Thread, Long> startNanosByThread = new ConcurrentHashMap<>();

        QueueState(QueueMeters meters) {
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
