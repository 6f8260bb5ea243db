package io.davit.operator.runtime.boot;

import com.fasterxml.jackson.databind.Module;
import io.davit.model.error.ApiException;
import io.davit.model.selector.LabelSelector;
import io.davit.operator.CommonMetadata;
import io.davit.operator.Conversion;
import io.davit.operator.Events;
import io.davit.operator.FieldConversion;
import io.davit.operator.HomeCluster;
import io.davit.operator.Operator;
import io.davit.operator.ReconcileTrigger;
import io.davit.operator.client.ResourceController;
import io.davit.operator.client.TargetClients;
import io.davit.operator.controller.Controller;
import io.davit.operator.josdk.ConfigurationServiceCustomizer;
import io.davit.operator.josdk.ControllerConfigurationCustomizer;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.SharedFieldManagers;
import io.davit.operator.plan.StatusClass;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.Scheme;
import io.davit.operator.runtime.cluster.JosdkCustomizers;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.controller.ResourceControllerAdapter;
import io.davit.operator.runtime.conversion.Conversions;
import io.davit.operator.runtime.heap.HeapShrinker;
import io.davit.operator.runtime.metrics.ApiMetrics;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.preview.ReadOnlyInterceptor;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;

/**
 * Auto-configuration that runs every {@link Operator} bean, every {@link Controller}, and every java-operator-sdk
 * {@link Reconciler}.
 *
 * <p>A {@link Config} bean selects the cluster unless a property names one, a {@link KubernetesClient} bean replaces the
 * client that is injected into other beans, and {@link Interceptor} beans intercept all operator requests. Jackson 2
 * {@link Module} beans take part in reading and writing objects.
 */
@AutoConfiguration
@EnableConfigurationProperties({
    OperatorProperties.class,
    TargetProperties.class,
    StorageMigrationProperties.class,
    MonitoringProperties.class
})
public final class OperatorAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorAutoConfiguration.class);

    /** Some of Davit's beans listen or clean up without being used by any other, so lazy initialization would leave them out. */
    @Bean
    static LazyInitializationExcludeFilter davitEagerBeans() {
        return (name, definition, type) -> type.getName().startsWith("io.davit.");
    }

    @Bean
    OperatorMode davitOperatorMode(
            OperatorProperties properties, ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
        OperatorMode mode = OperatorMode.of(properties, environment, beans);
        if (mode == OperatorMode.ISOLATED_TEST) {
            LOG.info(
                    "Operators do not run in this test; use @OperatorTest, or set davit.operator.kubeconfig in the test's properties");
        }
        return mode;
    }

    @Bean
    MeterBinder davitInstallationGauges(
            MonitoringProperties properties, Environment environment, ObjectProvider<ClusterFactory> clusters) {
        String installation = Objects.requireNonNullElse(
                properties.installation(), environment.getProperty("spring.application.name", "operator"));
        return meters -> {
            Gauge.builder("davit.operator.info", () -> 1)
                    .description("Always 1. The label installation tells the replicas of several installations apart")
                    .tag("installation", installation)
                    .register(meters);
            Gauge.builder("davit.operator.clusters", () -> clusters.getObject().clusterCount())
                    .description("The number of clusters in which the application needs a leader")
                    .register(meters);
        };
    }

    @Bean
    TrainingRun davitTrainingRun(ApplicationContext context) {
        return new TrainingRun(context);
    }

    @Bean
    DefaultCluster davitDefaultCluster(
            ConfigurableListableBeanFactory beans, OperatorProperties properties, OperatorMode mode) {
        return new DefaultCluster(beans, properties, mode);
    }

    /** Lazy, so that an application without operators starts without a cluster. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Config davitKubernetesConfig(DefaultCluster cluster, OperatorProperties properties, BeanFactory beans) {
        Config config = cluster.configFromProperties();
        if (beans.containsBean("davitServer")
                && !cluster.isNamed()
                && properties.clusters().isEmpty()
                && !NoCluster.isPlaceholder(config)) {
            LOG.warn(
                    "The operators use the cluster of the environment, not the embedded API server. To use that server, add"
                            + " io.davit:davit-standalone-spring-boot-starter. To name the cluster, set davit.operator.kubeconfig");
        }
        return config;
    }

    @Bean
    KubernetesJson davitKubernetesJson(ObjectProvider<Module> modules) {
        return new KubernetesJson(modules.orderedStream().toList());
    }

    @Bean
    Conversions davitConversions(KubernetesJson json, ConfigurableListableBeanFactory beans) {
        List<Object> declared =
                new ArrayList<>(beans.getBeansOfType(FieldConversion.class).values());
        declared.addAll(beans.getBeansOfType(Conversion.class).values());
        try {
            return new Conversions(json.mapper(), declared);
        } catch (IllegalArgumentException e) {
            throw new StartFailure("A conversion is invalid: " + e.getMessage(), "Correct the bean that declares it.");
        }
    }

    @Bean
    WatchedNamespaces davitWatchedNamespaces(OperatorProperties properties) {
        return new WatchedNamespaces(properties.namespaces());
    }

    @Bean
    ClientFactory davitKubernetesClientFactory(
            KubernetesJson json,
            ObjectProvider<MeterRegistry> meters,
            ObjectProvider<Interceptor> interceptors,
            ObjectProvider<HttpClients> httpClients,
            ObjectProvider<ObservationRegistry> observations,
            OperatorMode mode) {
        HttpClients clients = httpClients.getIfAvailable(() -> Connections::httpClientFactory);
        return config -> Connections.observedClient(config, json, clients, registryForTracing(observations), http -> {
            if (mode == OperatorMode.PREVIEW) {
                http.addOrReplaceInterceptor("read-only", new ReadOnlyInterceptor());
            }
            if (NoCluster.isPlaceholder(config)) {
                http.addOrReplaceInterceptor("no-cluster", new NoCluster());
            }
            meters.ifAvailable(
                    registry -> http.addOrReplaceInterceptor(ApiMetrics.METRIC_NAME, new ApiMetrics(registry)));
            interceptors
                    .orderedStream()
                    .forEach(each -> http.addOrReplaceInterceptor(
                            AopUtils.getTargetClass(each).getName(), each));
        });
    }

    /** Without a tracer, observing each request would only add to its cost: {@link ApiMetrics} already counts them. */
    private static ObservationRegistry registryForTracing(ObjectProvider<ObservationRegistry> observations) {
        return ClassUtils.isPresent("io.micrometer.tracing.Tracer", OperatorAutoConfiguration.class.getClassLoader())
                ? observations.getIfAvailable(() -> ObservationRegistry.NOOP)
                : ObservationRegistry.NOOP;
    }

    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    KubernetesClient kubernetesClient(DefaultCluster cluster) {
        return cluster.client();
    }

    /** A fallback, so that the application's own {@link Clock} is injected if it has one. */
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    OperatorClock davitOperatorClock() {
        return new OperatorClock(Clock.systemUTC());
    }

    @Bean
    ExitOnOutOfMemory davitExitOnOutOfMemory(OperatorProperties properties, Operators operators) {
        return new ExitOnOutOfMemory(Objects.requireNonNullElse(
                properties.exitOnOutOfMemory(), !operators.isEmpty() && ExitOnOutOfMemory.isStandaloneProcess()));
    }

    @Bean
    HeapShrinker davitHeapShrinker(OperatorProperties properties) {
        return new HeapShrinker(properties.shrinkHeap());
    }

    @Bean
    ReadinessGate davitOperatorsReadiness(ApplicationContext context, ObjectProvider<Operators> operators) {
        return new ReadinessGate(context, operators);
    }

    @Bean
    @ConditionalOnMissingBean
    Events davitOperatorEvents(DefaultCluster cluster) {
        return cluster.events();
    }

    @Bean
    @ConditionalOnMissingBean
    ReconcileTrigger davitOperatorReconcileTrigger(ObjectProvider<Operators> operators) {
        return new OperatorsTrigger(operators::getObject);
    }

    @Bean
    @ConditionalOnMissingBean
    TargetClients davitTargetClients(ObjectProvider<Operators> operators) {
        return new OperatorsTargetClients(operators::getObject);
    }

    @Bean
    Operators davitOperators(
            OperatorMode mode,
            ObjectProvider<ClusterFactory> factory,
            DefaultCluster cluster,
            OperatorClock clock,
            ReadinessGate readiness) {
        return new Operators(
                mode == OperatorMode.ENABLED ? factory.getObject().clusterConnectors(cluster::config) : Map.of(),
                clock,
                readiness::onOperatorsProgress);
    }

    /** Like {@code spring.context.exit}, it halts before the web server, listeners and scheduled tasks start. */
    @Bean
    SmartInitializingSingleton davitUpgradePreview(
            OperatorMode mode, ObjectProvider<ClusterFactory> factory, DefaultCluster cluster) {
        return () -> {
            if (mode == OperatorMode.PREVIEW) {
                ClusterFactory clusters = factory.getObject();
                Runtime.getRuntime()
                        .halt(new UpgradePreview(clusters)
                                .run(clusters.clusterConfigs(cluster::config), System.out::println));
            }
        };
    }

    @Bean
    @Lazy
    ClusterFactory davitClusterFactory(
            ConfigurableListableBeanFactory beans,
            ObjectProvider<Controller> controllers,
            ObjectProvider<ResourceController> resourceControllers,
            ObjectProvider<ExternalCallInterceptor> externalCalls,
            ObjectProvider<Reconciler<?>> reconcilers,
            ObjectProvider<ObservationRegistry> observations,
            ObjectProvider<MeterRegistry> meters,
            TargetProperties targets,
            OperatorProperties properties,
            WatchedNamespaces namespaces,
            ClientFactory clients,
            KubernetesJson json,
            OperatorClock clock,
            StorageMigrationProperties migration,
            Conversions conversions,
            ResourceLoader resources,
            ConfigurableEnvironment environment)
            throws IOException {

        Map<OperatorPlan, Object> operators = readPlans(beans.getBeansWithAnnotation(Operator.class), environment);
        rejectPacedTargets(operators.keySet(), properties);
        Scheme scheme = Scheme.of(json.mapper());
        scheme.setConverter(conversions);
        operators.keySet().stream()
                .filter(OperatorAutoConfiguration::reportsStatus)
                .forEach(plan -> scheme.addReportedStatus(plan.resource()));
        TargetSource targetSource = beans.getBeanProvider(TargetSource.class)
                .getIfAvailable(() -> new ConfiguredTargets(targets, environment));
        return new ClusterFactory(
                properties,
                namespaces,
                clients,
                json,
                clock,
                new Telemetry(
                        observations.getIfAvailable(() -> ObservationRegistry.NOOP),
                        meters.getIfAvailable(CompositeMeterRegistry::new)),
                new OperatorBeans(
                        operators,
                        Stream.of(
                                        controllers.orderedStream(),
                                        resourceControllers.orderedStream().map(ResourceControllerAdapter::new),
                                        migration.controllers(resources, properties, conversions, json))
                                .<Controller>flatMap(each -> each)
                                .toList(),
                        reconcilers.orderedStream().toList(),
                        new AutowiredDependents(beans),
                        josdkCustomizers(beans),
                        externalCalls.getIfAvailable(() -> ExternalCallInterceptor.NONE),
                        new ObjectSettings(
                                HomeCluster.DEFAULT,
                                () -> targetSource.targets(clients::createClient),
                                beans.getBeanProvider(CommonMetadata.class).getIfAvailable())),
                beans.getBeanProvider(OwnServer.class).stream().findFirst(),
                environment.getProperty("spring.application.name", "operator"));
    }

    private static void rejectPacedTargets(Set<OperatorPlan> plans, OperatorProperties properties) {
        for (OperatorPlan plan : plans) {
            if (plan.hasTargets() && properties.rollout().paced()) {
                throw new StartFailure(
                        "%s has objects in targets, whose rollouts cannot be paced."
                                .formatted(plan.type().getSimpleName()),
                        "Remove davit.operator.rollout.paced.");
            }
        }
    }

    private static JosdkCustomizers josdkCustomizers(ConfigurableListableBeanFactory beans) {
        JosdkCustomizers customizers = new JosdkCustomizers(
                beans.getBeanProvider(ConfigurationServiceCustomizer.class)
                        .orderedStream()
                        .toList(),
                beans.getBeanProvider(ControllerConfigurationCustomizer.class)
                        .orderedStream()
                        .toList());
        List<String> rejected = customizers.findRejectedSettings();
        if (!rejected.isEmpty()) {
            throw new StartFailure(
                    "A ConfigurationServiceCustomizer changes settings that Davit controls:\n\n    "
                            + String.join("\n    ", rejected),
                    "Remove these settings from the customizer.");
        }
        return customizers;
    }

    private static boolean reportsStatus(OperatorPlan plan) {
        return plan.steps(Role.REPORTED)
                .anyMatch(step -> !StatusClass.of(plan.resource()).isConditionOf(step));
    }

    private static Map<OperatorPlan, Object> readPlans(Map<String, Object> beans, Environment environment) {
        Map<OperatorPlan, Object> operators = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        beans.values().forEach(bean -> {
            try {
                OperatorPlan plan = OperatorPlan.of(
                        ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)),
                        environment::resolveRequiredPlaceholders);
                checkSelectors(plan, errors);
                SharedFieldManagers.warnings(plan).forEach(LOG::warn);
                operators.put(plan, bean);
            } catch (InvalidOperatorException e) {
                errors.addAll(e.errors());
            }
        });
        if (!errors.isEmpty()) {
            throw new StartFailure(
                    "Some operator classes are invalid:\n\n    " + String.join("\n    ", errors),
                    "Correct the methods as described in each line.");
        }
        return operators;
    }

    private static void checkSelectors(OperatorPlan plan, List<String> errors) {
        Stream.concat(
                        Stream.of(plan.selector()),
                        plan.steps(Role.RELATED)
                                .map(step -> step.relatedAnnotation().selector()))
                .forEach(selector -> {
                    try {
                        LabelSelector.parse(selector);
                    } catch (ApiException e) {
                        errors.add("%s: '%s' is not a label selector: %s"
                                .formatted(plan.type().getSimpleName(), selector, e.getMessage()));
                    }
                });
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
        OperatorsEndpoint davitOperatorsEndpoint(Operators operators) {
            return new OperatorsEndpoint(operators);
        }
    }
}
