package io.davit.standalone;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.files.DataDirectory;
import io.davit.assembly.LocalClients;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.OwnServer;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.explain.ExplainServer;
import io.davit.standalone.chart.ChartObjects;
import io.davit.standalone.chart.PackagedChart;
import io.davit.standalone.replica.LocalWebhooks;
import io.davit.storage.Store;
import io.davit.storage.restore.Lineage;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Installs the application's CRDs on its embedded API server, and runs its operators and webhooks there. */
@AutoConfiguration(
        before = OperatorAutoConfiguration.class,
        beforeName =
                "org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration")
@ConditionalOnBooleanProperty(StandaloneDefaults.ENABLED)
@EnableConfigurationProperties(StandaloneProperties.class)
public final class StandaloneAutoConfiguration {

    /** Runs before the store is opened. */
    @Bean
    static BeanFactoryPostProcessor davitStandaloneConflicts(Environment environment) {
        return beans -> {
            Binder binder = Binder.get(environment);
            for (String property : List.of("davit.operator.kubeconfig", "davit.operator.context")) {
                rejectIf(StringUtils.hasText(environment.getProperty(property)), property);
            }
            rejectIf(
                    binder.bind("davit.operator.clusters", Bindable.mapOf(String.class, Object.class))
                            .isBound(),
                    "davit.operator.clusters");
            for (String property : List.of("davit.server.enabled", "davit.webhook.enabled")) {
                rejectIf(!environment.getProperty(property, Boolean.class, true), property + "=false");
            }
        };
    }

    private static void rejectIf(boolean conflicts, String setting) {
        if (conflicts) {
            throw new StartFailure(
                    "A standalone application runs its operators and webhooks on its own API server, so %s does not apply."
                            .formatted(setting),
                    "Remove that property, or set davit.standalone.enabled=false to use a cluster.");
        }
    }

    @Bean
    LocalWebhooks davitLocalWebhooks(KubernetesJson json) {
        return new LocalWebhooks(json.serialization());
    }

    @Bean
    StandaloneServer davitStandaloneServer(
            StandaloneProperties properties,
            OperatorProperties operators,
            LocalWebhooks webhooks,
            ObjectProvider<ExplainServer> reports,
            ApplicationContext context)
            throws IOException {
        List<PackagedChart> charts = PackagedChart.findAll(context);
        return new StandaloneServer(
                properties,
                charts,
                ChartObjects.of(charts, !operators.namespaceSelector().isEmpty()),
                webhooks,
                reports::getObject);
    }

    @Bean
    OwnServer davitOwnServer(DavitServer server, ObjectProvider<DataDirectory> data) {
        Store store = server.options().store();
        DataDirectory home = store.isShared() ? null : data.getIfAvailable();
        return new OwnServer(
                store.isShared(),
                home == null ? null : home.storeDirectory().getParent(),
                Lineage.REWIND.followIn(store));
    }

    /** Primary, because another library's bean would describe the cluster of the environment. */
    @Bean
    @Primary
    Config davitStandaloneConfig(StandaloneServer standalone, DavitServer server) {
        return standalone.clientConfig(server);
    }

    @Bean
    HttpClients davitStandaloneHttpClients(DavitServer server) {
        return HttpClients.localAt(server.url().toString(), config -> LocalClients.factory(server, config));
    }

    /** As a dependent of the operators and the webhooks, it starts after them and stops before them. */
    @Bean
    @DependsOn("davitWebhooks")
    StandaloneLifecycle davitStandaloneLifecycle(
            StandaloneServer standalone,
            DavitServer server,
            Operators operators,
            StandaloneProperties properties,
            ListableBeanFactory beans,
            Environment environment)
            throws InterruptedException {
        RequiredKinds.verify(
                beans.getBeansWithAnnotation(Operator.class).values().stream()
                        .map(bean -> OperatorPlan.of(
                                ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)),
                                environment::resolveRequiredPlaceholders))
                        .toList(),
                standalone);
        operators.setSuspended(true);
        return new StandaloneLifecycle(standalone, server, operators, properties.shutdownDelay());
    }

    /** Replaces Spring Boot's bean of this name. */
    @Bean
    @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
    ServerReadinessIndicator readinessStateHealthIndicator(ApplicationAvailability availability, DavitServer server) {
        return new ServerReadinessIndicator(availability, server);
    }

    /** Spring ends a training run before it starts anything, which would leave the controllers and TLS out of the AOT cache. */
    @Bean
    SmartInitializingSingleton davitStandaloneTrainingRun(
            StandaloneLifecycle lifecycle, StandaloneServer standalone, DavitServer server, Environment environment) {
        return () -> {
            if (StandaloneDefaults.isTrainingRun(environment)) {
                lifecycle.start();
                try {
                    standalone.parts().client().send(server.url().getAuthority(), "/apis", null, Duration.ofMinutes(1));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }
}
