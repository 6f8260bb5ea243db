package io.davit.hpa.application;

import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.hpa.HpaController;
import io.davit.hpa.application.HpaProperties.PrometheusServer;
import io.davit.hpa.prometheus.DirectMetrics;
import io.davit.hpa.prometheus.Prometheus;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** The Spring Boot application of the HPA operator. It stands by while another HPA controller is running. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(HpaProperties.class)
public class HpaApplication {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    public static void main(String... arguments) {
        builder().run(arguments);
    }

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(HpaApplication.class)
                .properties("spring.application.name=davit-hpa", "spring.main.banner-mode=off", "server.port=8081");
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
                new DirectMetrics(prometheus(properties.prometheus()), properties.scrapeTimeout(), clock::now),
                new Key(namespace, Objects.requireNonNullElse(lease, name)));
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    AutoscalersEndpoint autoscalersEndpoint(
            KubernetesClient client, KubernetesJson json, HpaProperties properties, OperatorClock clock) {
        return new AutoscalersEndpoint(new ApiClient(client, json, PATIENCE), properties.settings(), clock::now);
    }

    private static @Nullable Prometheus prometheus(PrometheusServer server) {
        String url = server.url();
        if (url == null || url.isBlank()) {
            return null;
        }
        if (!isAddress(url.replace("{namespace}", "default"))) {
            throw new StartFailure(
                    "davit.hpa.prometheus.url is not a valid server URL: " + CredentialRedactor.redact(url),
                    "Set it to a URL such as http://prometheus.monitoring:9090.");
        }
        return new Prometheus(url, server.timeout(), server.maxAge(), server.tokenFile(), server.headers());
    }

    private static boolean isAddress(String url) {
        try {
            URI uri = new URI(url);
            return uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()));
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
