package io.davit.operator.runtime.reconcile.startup;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.leaderelection.LeaderWriteInterceptor;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.workqueue.Backoff;
import io.davit.operator.runtime.workqueue.ControllerLoop;
import io.davit.operator.runtime.workqueue.WorkerPool;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The components that the operators of one cluster share.
 *
 * @param namespaces the namespaces to watch, or empty for all
 * @param backoffFactory creates the retry backoff for one operator
 */
public record SharedRuntime(
        ApiClient api,
        LeaderCallGuard leaderGuard,
        LocalShards shards,
        InformerFactory informerFactory,
        WorkerPool workerPool,
        EventRecorder eventRecorder,
        OperatorClock clock,
        Telemetry telemetry,
        Set<String> namespaces,
        SelectedNamespaces selectedNamespaces,
        Supplier<Backoff<Key>> backoffFactory) {

    /** Returns a copy for a controller that has its own client. */
    public SharedRuntime withClient(KubernetesClient client) {
        ApiClient dedicatedApi = api.through(client);
        return new SharedRuntime(
                dedicatedApi,
                leaderGuard,
                shards,
                informerFactory.newView(),
                workerPool,
                new EventRecorder(dedicatedApi, clock),
                clock,
                telemetry,
                namespaces,
                selectedNamespaces,
                backoffFactory);
    }

    /**
     * Returns a copy with its own workers, which acts under another condition than the leadership.
     *
     * @param client a client whose writes are not restricted yet
     */
    public SharedRuntime withLeadershipCheck(BooleanSupplier guard, KubernetesClient client, WorkerPool workers) {
        ApiClient dedicatedApi = api.through(ClientVariant.derive(client, "leader", new LeaderWriteInterceptor(guard)));
        return new SharedRuntime(
                dedicatedApi,
                new LeaderCallGuard(guard),
                shards,
                informerFactory,
                workers,
                new EventRecorder(dedicatedApi, clock),
                clock,
                telemetry,
                namespaces,
                selectedNamespaces,
                backoffFactory);
    }

    /** Creates the loop of a controller or an operator. */
    public ControllerLoop newControllerLoop(String name, ControllerLoop.Handler handler) {
        return new ControllerLoop(name, handler, workerPool, backoffFactory.get(), clock, telemetry);
    }

    /** Creates the running operator for a bean. */
    public RunningOperator newOperator(
            OperatorPlan plan,
            Object bean,
            ExternalCallInterceptor externalCalls,
            Pacing pacing,
            int maxConcurrentCalls,
            Duration readyMessageDelay,
            String stateKeySecret,
            ObjectSettings settings) {
        MethodInvoker invoker =
                OperatorFactory.newInvoker(plan, bean, api, leaderGuard, externalCalls, telemetry.observations());
        return new OperatorFactory(
                        plan,
                        invoker,
                        api,
                        informerFactory.newView(),
                        namespaces,
                        stateKeySecret,
                        settings,
                        eventRecorder,
                        clock)
                .newOperator(this, pacing, maxConcurrentCalls, readyMessageDelay);
    }
}
