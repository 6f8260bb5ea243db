package io.davit.operator.runtime.boot;

import io.davit.operator.Events;
import io.davit.operator.Operator;
import io.davit.operator.ReconcileTrigger;
import io.davit.operator.client.ResourceController;
import io.davit.operator.controller.Controller;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.controller.ResourceControllerAdapter;
import io.davit.operator.runtime.heap.HeapShrinker;
import io.davit.operator.runtime.metrics.ApiMetrics;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.ExternalCallInterceptor;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration that runs every {@link Operator} bean, every {@link Controller}, and every java-operator-sdk
 * {@link Reconciler}.
 *
 * <p>A {@link Config} bean selects the cluster, a {@link KubernetesClient} bean replaces the client that is injected
 * into other beans, and {@link Interceptor} beans intercept all operator requests.
 */
@AutoConfiguration
@ConditionalOnProperty(prefix = "davit.operator", name = "enabled", matchIfMissing = true)
@EnableConfigurationProperties(OperatorProperties.class)
public final class OperatorAutoConfiguration {

    @Bean
    TrainingRun trainingRun(ApplicationContext context) {
        return new TrainingRun(context);
    }

    /** Lazy, so that an application without operators starts without a cluster. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Config kubernetesConfig(OperatorProperties properties, TrainingRun trainingRun) {
        return trainingRun
                .config()
                .orElseGet(() -> ClusterConfigs.find(
                        properties.kubeconfig(),
                        properties.context(),
                        System.getenv(),
                        Path.of(System.getProperty("user.home"))));
    }

    @Bean
    KubernetesJson kubernetesJson() {
        return new KubernetesJson();
    }

    @Bean
    ClientFactory kubernetesClientFactory(
            KubernetesJson json, ObjectProvider<MeterRegistry> meters, ObjectProvider<Interceptor> interceptors) {
        return config -> Connections.to(config, json)
                .withHttpClientBuilderConsumer(http -> {
                    meters.ifAvailable(
                            registry -> http.addOrReplaceInterceptor(ApiMetrics.NAME, new ApiMetrics(registry)));
                    interceptors
                            .orderedStream()
                            .forEach(each ->
                                    http.addOrReplaceInterceptor(each.getClass().getName(), each));
                })
                .build();
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    KubernetesClient kubernetesClient(Config config, ClientFactory clients) {
        return clients.connect(config);
    }

    @Bean
    OperatorClock operatorClock() {
        return new OperatorClock(Clock.systemUTC());
    }

    @Bean
    ExitOnOutOfMemory exitOnOutOfMemory(OperatorProperties properties, Operators operators) {
        return new ExitOnOutOfMemory(Objects.requireNonNullElse(
                properties.exitOnOutOfMemory(), !operators.isEmpty() && ExitOnOutOfMemory.ownsProcess()));
    }

    @Bean
    HeapShrinker heapShrinker(OperatorProperties properties) {
        return new HeapShrinker(properties.shrinkHeap());
    }

    @Bean
    ReadinessGate operatorsReadiness(ApplicationContext context, ObjectProvider<Operators> operators) {
        return new ReadinessGate(context, operators);
    }

    @Bean
    @ConditionalOnMissingBean
    Events operatorEvents(ObjectProvider<Operators> operators, Environment environment) {
        return new ApplicationEvents(
                operators::getObject, environment.getProperty("spring.application.name", "operator"));
    }

    @Bean
    @ConditionalOnMissingBean
    ReconcileTrigger operatorReconcileTrigger(ObjectProvider<Operators> operators) {
        return new OperatorsTrigger(operators::getObject);
    }

    @Bean
    Operators operators(
            ConfigurableListableBeanFactory beans,
            ObjectProvider<Controller> controllers,
            ObjectProvider<ResourceController> resourceControllers,
            ObjectProvider<ExternalCallInterceptor> externalCalls,
            ObjectProvider<Reconciler<?>> reconcilers,
            ObjectProvider<ObservationRegistry> observations,
            ObjectProvider<MeterRegistry> meters,
            OperatorProperties properties,
            ObjectProvider<Config> config,
            ClientFactory clients,
            KubernetesJson json,
            OperatorClock clock,
            ReadinessGate readiness,
            Environment environment) {
        Map<OperatorPlan, Object> operators = read(beans.getBeansWithAnnotation(Operator.class));
        ClusterFactory factory = new ClusterFactory(
                properties,
                clients,
                json,
                clock,
                new Telemetry(
                        observations.getIfAvailable(() -> ObservationRegistry.NOOP),
                        meters.getIfAvailable(CompositeMeterRegistry::new)),
                new OperatorBeans(
                        operators,
                        Stream.concat(
                                        controllers.orderedStream(),
                                        resourceControllers.orderedStream().map(ResourceControllerAdapter::new))
                                .toList(),
                        reconcilers.orderedStream().toList(),
                        new AutowiredDependents(beans),
                        externalCalls.getIfAvailable(() -> ExternalCallInterceptor.NONE)),
                environment.getProperty("spring.application.name", "operator"));
        return new Operators(factory.clusters(config), clock, readiness::operatorsStarted);
    }

    private static Map<OperatorPlan, Object> read(Map<String, Object> beans) {
        Map<OperatorPlan, Object> operators = new LinkedHashMap<>();
        List<String> mistakes = new ArrayList<>();
        beans.values().forEach(bean -> {
            try {
                operators.put(OperatorPlan.of(AopUtils.getTargetClass(bean)), bean);
            } catch (InvalidOperatorException e) {
                mistakes.addAll(e.mistakes());
            }
        });
        if (!mistakes.isEmpty()) {
            throw new StartFailure(
                    "Some operator classes are invalid:\n\n    " + String.join("\n    ", mistakes),
                    "Correct the methods as described in each line.");
        }
        return operators;
    }

    /** Active if Spring Boot's health support is on the class path. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {

        @Bean
        OperatorsHealthIndicator operatorsHealthIndicator(Operators operators) {
            return new OperatorsHealthIndicator(operators);
        }
    }

    /** Active if Spring Boot Actuator is on the class path. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class EndpointConfiguration {

        @Bean
        @ConditionalOnAvailableEndpoint
        OperatorsEndpoint operatorsEndpoint(Operators operators) {
            return new OperatorsEndpoint(operators);
        }
    }
}
