package io.davit.admission.application;

import io.davit.operator.client.OperatorCluster;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.webhook.registration.Watchdog;
import java.time.Clock;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Unregisters the service's webhooks when they stop responding. It runs no server and loads no policies. */
@ImportAutoConfiguration(OperatorAutoConfiguration.class)
@EnableConfigurationProperties(AdmissionProperties.class)
@Import(ServiceEventRecorder.class)
final class WatchdogApplication {

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(WatchdogApplication.class)
                .web(WebApplicationType.NONE)
                .properties(AdmissionApplication.APPLICATION_NAME_PROPERTY, "spring.main.banner-mode=off");
    }

    @Bean
    PeriodicTask watchdog(
            OperatorCluster cluster,
            @Value("${davit.webhook.name:}") String name,
            AdmissionProperties properties,
            ServiceEventRecorder events) {
        if (name.isEmpty()) {
            throw new FailureAnalyzedException(
                    "No webhook is configured for the watchdog to monitor.", "Set davit.webhook.name.");
        }
        Watchdog watchdog = new Watchdog(
                cluster.client(),
                name,
                Objects.requireNonNullElse(cluster.client().getNamespace(), "default"),
                properties.watchdog().patience(),
                Clock.systemUTC());
        watchdog.onUnregistered(
                message -> events.recordWarning("WebhooksUnregistered", "Policies are not enforced. " + message));
        return new PeriodicTask("watchdog", properties.watchdog().interval(), watchdog::look);
    }
}
