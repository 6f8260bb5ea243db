package io.davit.hpa.application;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.http.EndpointAllowlist;
import io.davit.hpa.operator.AutoscalerController;
import io.davit.hpa.trigger.TriggerReader;
import io.davit.hpa.trigger.TriggerSource;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Configures the operator of Autoscaler resources. It runs only if it can list them, so that an installation without
 * the CRD or its permissions keeps its HPA controller.
 */
@Configuration(proxyBeanMethods = false)
class AutoscalerConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(AutoscalerConfiguration.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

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
    @Nullable
    AutoscalerController autoscalerController(
            KubernetesClient client, Environment environment, TriggerReader triggers, HpaProperties properties) {
        Optional<String> blocker =
                unavailableReason(ClusterClient.of(client, TIMEOUT), HpaApplication.watchedNamespaces(environment));
        if (blocker.isPresent()) {
            LOG.warn(
                    "Autoscaler resources are ignored, because {}. Restart the operator after correcting that",
                    blocker.get());
            return null;
        }
        if (environment.getProperty("davit.operator.sharding.enabled", Boolean.class, false)) {
            throw new FailureAnalyzedException(
                    "The HPA operator does not support sharding, because only its leader scales workloads.",
                    "Set the chart value sharding, or davit.operator.sharding.enabled, to false.");
        }
        return new AutoscalerController(triggers, properties.settings());
    }

    /** Returns why Autoscalers can be listed in none of the namespaces. */
    private static Optional<String> unavailableReason(ClusterClient api, List<String> namespaces) {
        ApiResource autoscalers = ApiResource.of(Autoscaler.class);
        List<String> paths = namespaces.isEmpty()
                ? List.of(autoscalers.path(null))
                : namespaces.stream().map(autoscalers::path).toList();
        for (String path : paths) {
            try {
                api.readBytes(path + "?limit=1");
                return Optional.empty();
            } catch (KubernetesClientException e) {
                if (e.getCode() == 404) {
                    return Optional.of("their CRD is not installed");
                }
                if (e.getCode() != 403) {
                    LOG.debug("Assuming that the CRD of Autoscalers is installed: {}", e.getMessage());
                    return Optional.empty();
                }
            }
        }
        return Optional.of("the operator has no permission to list them");
    }
}
