package io.davit.hpa.application;

import io.davit.hpa.HpaController;
import io.davit.hpa.prometheus.DirectMetricsSource;
import io.davit.hpa.trigger.TriggerSource;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.OperatorCluster;
import io.davit.operator.controller.Controller;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The Spring Boot application of the HPA operator. It manages Autoscalers, and also HPAs unless another HPA controller is running. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(HpaProperties.class)
public class HpaApplication {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    public static void main(String... arguments) {
        builder().run(arguments);
    }

    /** Returns the application's builder, to which a custom build can add {@link TriggerSource} beans. */
    public static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(HpaApplication.class)
                .properties(
                        "spring.application.name=davit-hpa",
                        "spring.main.banner-mode=off",
                        "server.port=8081",
                        "davit.management-server.enabled=true");
    }

    @Bean
    Controller autoscaling(
            HpaProperties properties,
            Environment environment,
            OperatorCluster cluster,
            Clock clock,
            @Value("${spring.application.name}") String name) {
        String lease = environment.getProperty("davit.operator.leader-election.lease-name", name);
        String namespace = watchedNamespaces(environment).stream()
                .findFirst()
                .orElseGet(() -> Objects.requireNonNullElse(cluster.client().getNamespace(), "default"));
        return new HpaController(
                properties.settings(),
                new DirectMetricsSource(
                        properties.prometheus().prometheusClient(), properties.scrapeTimeout(), clock::instant),
                new Key(namespace, lease));
    }

    /** Returns the configured namespaces in alphabetical order; none means all. */
    static List<String> watchedNamespaces(Environment environment) {
        return Binder.get(environment)
                .bind("davit.operator.namespaces", Bindable.listOf(String.class))
                .orElseGet(List::of)
                .stream()
                .sorted()
                .toList();
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    AutoscalersEndpoint autoscalersEndpoint(OperatorCluster cluster, HpaProperties properties, Clock clock) {
        return new AutoscalersEndpoint(
                ClusterClient.of(cluster.client(), TIMEOUT), properties.settings(), clock::instant);
    }
}
