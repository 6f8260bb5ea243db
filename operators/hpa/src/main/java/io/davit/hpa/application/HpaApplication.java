package io.davit.hpa.application;

import io.davit.hpa.HpaController;
import io.davit.hpa.prometheus.DirectMetrics;
import io.davit.hpa.trigger.TriggerSource;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** The Spring Boot application of the HPA operator. It manages Autoscalers, and also HPAs unless another HPA controller is running. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(HpaProperties.class)
public class HpaApplication {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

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
                        // It would log every evaluation of every Autoscaler.
                        "logging.level.io.davit.operator.runtime.reconcile.RunningOperator=WARN");
    }

    @Bean
    Controller autoscaling(
            HpaProperties properties,
            OperatorProperties operators,
            Config config,
            OperatorClock clock,
            @Value("${spring.application.name}") String name) {
        String lease = operators.leaderElection().leaseName();
        String namespace = operators.namespaces().stream()
                .sorted()
                .findFirst()
                .orElseGet(() -> Objects.requireNonNullElse(config.getNamespace(), "default"));
        return new HpaController(
                properties.settings(),
                new DirectMetrics(properties.prometheus().client(), properties.scrapeTimeout(), clock::now),
                new Key(namespace, Objects.requireNonNullElse(lease, name)));
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    AutoscalersEndpoint autoscalersEndpoint(
            KubernetesClient client, KubernetesJson json, HpaProperties properties, OperatorClock clock) {
        return new AutoscalersEndpoint(ClusterClient.of(client, PATIENCE), properties.settings(), clock::now);
    }
}
