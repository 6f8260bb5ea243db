package io.davit.operator.runtime.reconcile.startup;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.explain.Explanations;
import io.davit.operator.runtime.explain.ResourceReport;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.OperatorCaches;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.CallLimiter;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.placement.TargetConnections;
import io.davit.operator.runtime.reconcile.placement.TargetInventory;
import io.davit.operator.runtime.reconcile.placement.TargetReads;
import io.davit.operator.runtime.reconcile.queue.ResourceQueue;
import io.davit.operator.runtime.reconcile.queue.ResultReporter;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lifecycle of an annotated operator in one cluster. Its caches sync before the first reconciliation. */
public final class RunningOperator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResultReporter.LOGGER_NAME);

    private final OperatorPlan plan;
    private final OperatorCaches caches;
    private final ResourceQueue queue;
    private final BackgroundWork calls;
    private final CallLimiter limiter;
    private final Explanations explanations;
    private final Placements placements;
    private final Consumer<ClusterObjects> targetSubscriber;
    private final StateAnnotation stateAnnotation;
    private final Component components;

    RunningOperator(
            OperatorPlan plan,
            OperatorCaches caches,
            ResourceQueue queue,
            BackgroundWork calls,
            CallLimiter limiter,
            Explanations explanations,
            Placements placements,
            Consumer<ClusterObjects> targetSubscriber,
            StateAnnotation stateAnnotation,
            Component components) {
        this.components = components;
        this.plan = plan;
        this.caches = caches;
        this.queue = queue;
        this.calls = calls;
        this.limiter = limiter;
        this.explanations = explanations;
        this.placements = placements;
        this.targetSubscriber = targetSubscriber;
        this.stateAnnotation = stateAnnotation;
    }

    public OperatorPlan plan() {
        return plan;
    }

    public InformerCache<HasMetadata> resources() {
        return caches.resources();
    }

    public ResourceQueue queue() {
        return queue;
    }

    public TargetConnections targets() {
        return placements.connections();
    }

    public TargetReads targetReads() {
        return new TargetReads(placements);
    }

    public BackgroundWork calls() {
        return calls;
    }

    /** Returns the number of external calls that wait for a slot. */
    public int waitingCallCount() {
        return limiter.waitingCount();
    }

    public Explanations explanations() {
        return explanations;
    }

    public StateAnnotation stateAnnotation() {
        return stateAnnotation;
    }

    /** Returns what this replica knows about the resource; empty if it has not reconciled this instance of it. */
    public Optional<ResourceReport> report(Key key, String uid) {
        List<ResourceReport.Reconcile> history = explanations.history().find(key.toString(), uid);
        boolean reconciled = !history.isEmpty()
                || (explanations.find(key.toString()).isPresent()
                        && resources()
                                .get(key)
                                .filter(each -> uid.equals(each.getMetadata().getUid()))
                                .isPresent());
        return reconciled
                ? Optional.of(new ResourceReport(
                        plan.name(),
                        history,
                        placements.home().related().referencesOf(key),
                        stateAnnotation.keys().location().toString(),
                        resources()
                                .get(key)
                                .filter(each -> uid.equals(each.getMetadata().getUid()))
                                .map(new TargetInventory(placements)::describe)
                                .orElse(List.of())))
                : Optional.empty();
    }

    /** Finds the kinds that the cluster serves, and returns the caches that must sync before {@link #start}. */
    public List<InformerCache<?>> discoverCaches() {
        return caches.discover();
    }

    public void start() {
        LOG.info("{} is watching {}", plan.name(), resources().scope());
        queue.start();
        targets().start(targetSubscriber, queue::enqueue);
        caches.optionalKinds().startPolling(reason -> resources().keys().forEach(key -> queue.enqueue(key, reason)));
    }

    public boolean isIdle() {
        // Each can give work to the other just before it becomes idle.
        return components.isIdle()
                && queue.isIdle()
                && components.isIdle()
                && queue.isIdle()
                && caches.served().allMatch(InformerCache::isCaughtUp);
    }

    public boolean isHealthy() {
        return caches.served().allMatch(InformerCache::isHealthy);
    }

    @Override
    public void close() {
        queue.close();
        components.close();
    }
}
