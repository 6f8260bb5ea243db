package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.PlaceholderSerialization;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.util.Objects;
import java.util.Set;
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
            JosdkMetrics metrics,
            JosdkNamespaces namespaces,
            SelectedNamespaces selectedNamespaces,
            OperatorBeans beans) {
        this.namespaces = namespaces;
        this.metrics = metrics;
        JosdkNamespaceGate gate = new JosdkNamespaceGate(selectedNamespaces, metrics);
        this.executor = new LeaderOnlyExecutor(gate::guard);
        if (beans.reconcilers().isEmpty()) {
            this.josdkOperator = null;
            return;
        }
        Cloner defaultCloner = json.serialization()::clone;
        Operator operator = new Operator(overrider -> {
            overrider
                    .withKubernetesClient(ClientVariant.derive(
                            client, PlaceholderSerialization.newSerialization(json, primaryKinds(beans))))
                    .withExecutorService(executor)
                    .withCloseClientOnStop(false)
                    .withResourceCloner(defaultCloner)
                    .withDependentResourceFactory(beans.dependentResourceFactory())
                    .checkingCRDAndValidateLocalModel(false)
                    .withConcurrentReconciliationThreads(settings.maxConcurrentReconciles())
                    .withCacheSyncTimeout(settings.cacheSyncTimeout())
                    .withReconciliationTerminationTimeout(settings.shutdownTimeout())
                    .withStopOnInformerErrorDuringStartup(false)
                    .withInformerStoppedHandler((informer, problem) -> {});
            beans.josdkCustomizers().operator().forEach(customizer -> customizer.customize(overrider));
            ConfigurationService customized = overrider.build();
            executor.setThreadCount(customized.concurrentReconciliationThreads());
            overrider
                    .withResourceCloner(new PlaceholderRejectingCloner(customized.getResourceCloner(), events))
                    .withMetrics(metrics.combinedWith(customized.getMetrics(), gate));
        });
        this.josdkOperator = operator;
        beans.reconcilers().forEach(reconciler -> register(operator, reconciler, settings, beans.josdkCustomizers()));
        selectedNamespaces.onChange(namespace -> gate.release(namespace).forEach(executor::execute));
    }

    private static Set<Class<?>> primaryKinds(OperatorBeans beans) {
        return beans.reconcilers().stream()
                .map(reconciler -> ResolvableType.forClass(
                                Reconciler.class, unwrapProxy(reconciler).getClass())
                        .resolveGeneric())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private <P extends HasMetadata> void register(
            Operator operator, Reconciler<P> reconciler, Settings settings, JosdkCustomizers customizers) {
        Reconciler<P> target = unwrapProxy(reconciler);
        var overrider = ControllerConfigurationOverrider.override(
                operator.getConfigurationService().getConfigurationFor(target));
        if (!hasCustomRetry(target.getClass())) {
            overrider.withRetry(new GenericRetry()
                    .setInitialInterval(settings.retry().initialInterval())
                    .setMaxInterval(settings.retry().maxInterval().toMillis())
                    .setIntervalMultiplier(settings.retry().multiplier()));
        }
        customizers.controllers().forEach(customizer -> customizer.customize(target, overrider));
        if (!settings.namespaces().isEmpty()) {
            overrider.settingNamespaces(
                    namespaces.allowedNamespaces(overrider.build().getResourceClass()));
        }
        operator.register(reconciler, overrider.build());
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
        return executor.isIdle();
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
    private record PlaceholderRejectingCloner(Cloner cloner, EventRecorder events) implements Cloner {

        @Override
        public <R extends HasMetadata> R clone(R resource) {
            Unreadable.findMarker(resource)
                    .ifPresent(mark -> events.record(
                            resource,
                            resource.getSingular() + "-reconciler",
                            EventRecorder.Type.Warning,
                            Unreadable.REASON,
                            mark.message()));
            return cloner.clone(Unreadable.requireReadable(resource));
        }
    }
}
