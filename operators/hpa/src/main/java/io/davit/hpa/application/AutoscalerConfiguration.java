package io.davit.hpa.application;

import io.davit.hpa.http.EndpointAllowlist;
import io.davit.hpa.operator.AutoscalerController;
import io.davit.hpa.reading.TriggerReader;
import io.davit.hpa.trigger.TriggerSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Configures the operator of Autoscaler resources. */
@Configuration(proxyBeanMethods = false)
class AutoscalerConfiguration {

    @Bean
    TriggerReader triggerReader(HpaProperties properties, ObjectProvider<TriggerSource> sources) {
        EndpointAllowlist allowlist;
        try {
            allowlist = new EndpointAllowlist(properties.allowedEndpoints(), properties.allowedNetworks());
        } catch (IllegalArgumentException e) {
            throw new FailureAnalyzedException("davit.hpa." + e.getMessage(), "Correct the endpoint allowlist.");
        }
        return new TriggerReader(
                allowlist,
                properties.prometheus().prometheusClient(),
                sources.orderedStream().toList(),
                properties.triggerTimeout(),
                properties.prometheus().maxAge());
    }

    @Bean
    AutoscalerController autoscalerController(
            Environment environment, TriggerReader triggers, HpaProperties properties) {
        if (environment.getProperty("davit.operator.sharding.enabled", Boolean.class, false)) {
            throw new FailureAnalyzedException(
                    "The HPA operator does not support sharding, because only its leader scales workloads.",
                    "Set the chart value sharding, or davit.operator.sharding.enabled, to false.");
        }
        return new AutoscalerController(triggers, properties.settings(), HpaApplication.watchedNamespaces(environment));
    }
}
