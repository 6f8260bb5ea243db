package io.davit.admission.application;

import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.webhook.boot.WebhookProperties;
import io.davit.webhook.registration.Watchdog;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.Objects;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Unregisters the service's webhooks when they stop responding. It runs no server and loads no policies. */
@ImportAutoConfiguration(OperatorAutoConfiguration.class)
@EnableConfigurationProperties({AdmissionProperties.class, WebhookProperties.class})
final class WatchdogApplication {

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(WatchdogApplication.class)
                .web(WebApplicationType.NONE)
                .properties(AdmissionApplication.NAME, "spring.main.banner-mode=off");
    }

    @Bean
    PeriodicTask watchdog(KubernetesClient client, WebhookProperties webhooks, AdmissionProperties properties) {
        if (webhooks.name() == null) {
            throw new StartFailure("No webhook is configured for the watchdog to monitor.", "Set davit.webhook.name.");
        }
        Watchdog watchdog = new Watchdog(
                client,
                webhooks.name(),
                Objects.requireNonNullElse(client.getNamespace(), "default"),
                properties.watchdog().patience(),
                Clock.systemUTC());
        return new PeriodicTask("watchdog", properties.watchdog().interval(), watchdog::look);
    }
}
