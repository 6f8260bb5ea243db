package io.davit.hpa.application;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.http.EndpointAllowlist;
import io.davit.hpa.operator.AutoscalerOperator;
import io.davit.hpa.operator.ClusterViews;
import io.davit.hpa.trigger.TriggerReader;
import io.davit.hpa.trigger.TriggerSource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.StartFailure;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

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
            throw new StartFailure("davit.hpa." + e.getMessage(), "Correct the endpoint allowlist.");
        }
        return new TriggerReader(
                allowlist,
                properties.prometheus().client(),
                sources.orderedStream().toList(),
                properties.triggerTimeout(),
                properties.prometheus().maxAge());
    }

    @Bean
    @Nullable
    ClusterViews clusterViews(KubernetesClient client, KubernetesJson json, OperatorProperties operators) {
        String namespace = operators.namespaces().stream().sorted().findFirst().orElse(null);
        try {
            ClusterClient.of(client, TIMEOUT)
                    .readBytes(Kind.of(Autoscaler.class).path(namespace) + "?limit=1", "application/json");
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404 || e.getCode() == 403) {
                LOG.warn(
                        "Autoscaler resources are ignored, because {}. Restart the operator after correcting that",
                        e.getCode() == 404
                                ? "their CRD is not installed"
                                : "the operator has no permission to list them");
                return null;
            }
            LOG.debug("Assuming that the CRD of Autoscalers is installed: {}", e.getMessage());
        }
        if (operators.sharding().enabled()) {
            throw new StartFailure(
                    "The HPA operator does not support sharding, because only its leader scales workloads.",
                    "Set the chart value sharding, or davit.operator.sharding.enabled, to false.");
        }
        return new ClusterViews();
    }

    @Bean
    @Nullable
    AutoscalerOperator autoscalerOperator(
            ObjectProvider<ClusterViews> clusters,
            TriggerReader triggers,
            HpaProperties properties,
            MeterRegistry meters) {
        ClusterViews views = clusters.getIfAvailable();
        return views == null ? null : new AutoscalerOperator(views, triggers, properties.settings(), meters);
    }
}
