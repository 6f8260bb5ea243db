package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.PlaceholderSerialization;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.metrics.Telemetry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.ResolvableType;

/**
 * Runs java-operator-sdk {@code Reconciler} beans with that library, using the same client, namespaces, retry backoff,
 * metrics and leader election as the annotated operators.
 */
final class JosdkReconcilers implements AutoCloseable {

    private final LeaderOnlyExecutor executor;
    private final JosdkNamespaces namespaces;
    private final JosdkMetrics metrics;
    private final @Nullable Operator josdkOperator;

    JosdkReconcilers(
            KubernetesClient client,
            KubernetesJson json,
            EventRecorder events,
            Settings settings,
            Telemetry telemetry,
            JosdkNamespaces namespaces,
            OperatorBeans beans) {
        this.namespaces = namespaces;
        Collection<Reconciler<?>> reconcilers = beans.reconcilers();
        this.metrics = new JosdkMetrics(telemetry);
        this.executor = new LeaderOnlyExecutor(settings.maxConcurrentReconciles());
        Set<Class<?>> primaries = reconcilers.stream()
                .map(reconciler -> ResolvableType.forClass(
                                Reconciler.class, unwrapProxy(reconciler).getClass())
                        .resolveGeneric())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        this.josdkOperator = reconcilers.isEmpty()
                ? null
                : new Operator(overrider -> overrider
                        .withKubernetesClient(ClientVariant.derive(
                                client, PlaceholderSerialization.newSerialization(json, primaries)))
                        .withResourceCloner(new PlaceholderRejectingCloner(json, events))
                        .withMetrics(metrics)
                        .withDependentResourceFactory(beans.dependentResourceFactory())
                        .withCloseClientOnStop(false)
                        .checkingCRDAndValidateLocalModel(false)
                        .withCacheSyncTimeout(settings.cacheSyncTimeout())
                        .withReconciliationTerminationTimeout(settings.shutdownTimeout())
                        .withStopOnInformerErrorDuringStartup(false)
                        .withInformerStoppedHandler((informer, problem) -> {})
                        .withExecutorService(executor));
        reconcilers.forEach(reconciler -> register(reconciler, settings));
    }

    private <P extends HasMetadata> void register(Reconciler<P> reconciler, Settings settings) {
        if (josdkOperator != null) {
            var overrider = ControllerConfigurationOverrider.override(
                    josdkOperator.getConfigurationService().getConfigurationFor(unwrapProxy(reconciler)));
            if (!settings.namespaces().isEmpty()) {
                overrider.settingNamespaces(
                        namespaces.allowedNamespaces(overrider.build().getResourceClass()));
            }
            if (!hasCustomRetry(unwrapProxy(reconciler).getClass())) {
                overrider.withRetry(new GenericRetry()
                        .setInitialInterval(settings.retry().initialInterval())
                        .setMaxInterval(settings.retry().maxInterval().toMillis())
                        .setIntervalMultiplier(settings.retry().multiplier()));
            }
            josdkOperator.register(reconciler, overrider.build());
        }
    }

    /** Unwraps AOP proxies: the controller's name, field manager and settings derive from the reconciler's class. */
    @SuppressWarnings("unchecked")
    private static <P extends HasMetadata> Reconciler<P> unwrapProxy(Reconciler<P> bean) {
        return AopProxyUtils.getSingletonTarget(bean) instanceof Reconciler<?> target
                ? unwrapProxy((Reconciler<P>) target)
                : bean;
    }

    private static boolean hasCustomRetry(Class<?> reconciler) {
        ControllerConfiguration configuration = reconciler.getAnnotation(ControllerConfiguration.class);
        return reconciler.isAnnotationPresent(GradualRetry.class)
                || (configuration != null && configuration.retry() != GenericRetry.class);
    }

    void start() {
        if (josdkOperator != null) {
            josdkOperator.start();
            josdkOperator.getRegisteredControllers().forEach(namespaces::trackPermissions);
        }
    }

    boolean isForbidden(String namespace) {
        return namespaces.isForbidden(namespace);
    }

    boolean isHealthy() {
        return josdkOperator == null || josdkOperator.getRuntimeInfo().allEventSourcesAreHealthy();
    }

    /** Returns whether no reconciliation is running or queued. */
    boolean isIdle() {
        return executor.pendingTaskCount.get() == 0;
    }

    void startLeading() {
        executor.resume();
    }

    void stopLeading() {
        executor.pause();
    }

    @Override
    public void close() {
        namespaces.close();
        executor.resume();
        if (josdkOperator != null) {
            josdkOperator.stop();
        }
        executor.shutdown();
        metrics.close();
    }

    /**
     * Rejects placeholders. java-operator-sdk clones a resource first, so failing here keeps a placeholder away from
     * the reconciler and its workflow.
     */
    private record PlaceholderRejectingCloner(KubernetesJson json, EventRecorder events) implements Cloner {

        @Override
        public <R extends HasMetadata> R clone(R resource) {
            Unreadable.findMarker(resource)
                    .ifPresent(mark -> events.record(
                            resource,
                            resource.getSingular() + "-reconciler",
                            EventRecorder.Type.Warning,
                            Unreadable.REASON,
                            mark.message()));
            return json.serialization().clone(Unreadable.requireReadable(resource));
        }
    }

    /** An executor that starts no tasks unless this replica is the leader. */
    private static final class LeaderOnlyExecutor extends ThreadPoolExecutor implements ExecutorService {

        /** The pool's own counters miss a task that has left the queue but not yet reached a thread. */
        private final AtomicInteger pendingTaskCount = new AtomicInteger();

        private boolean leading;

        LeaderOnlyExecutor(int threads) {
            super(
                    threads,
                    threads,
                    1,
                    TimeUnit.MINUTES,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("reconciler-", 0).factory());
            allowCoreThreadTimeOut(true);
        }

        synchronized void resume() {
            leading = true;
            notifyAll();
        }

        synchronized void pause() {
            leading = false;
        }

        @Override
        public void execute(Runnable task) {
            pendingTaskCount.incrementAndGet();
            try {
                super.execute(task);
            } catch (RejectedExecutionException e) {
                pendingTaskCount.decrementAndGet();
                throw e;
            }
        }

        @Override
        protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
            super.afterExecute(task, thrown);
            pendingTaskCount.decrementAndGet();
        }

        @Override
        protected void beforeExecute(Thread thread, Runnable task) {
            super.beforeExecute(thread, task);
            synchronized (this) {
                while (!leading && !isShutdown()) {
                    try {
                        wait();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        return;
                    }
                }
            }
        }
    }
}
