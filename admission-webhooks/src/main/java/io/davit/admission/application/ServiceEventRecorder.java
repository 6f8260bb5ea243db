package io.davit.admission.application;

import io.davit.operator.Events;
import io.davit.operator.client.OperatorCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Clock;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Value;

/** Records Events about the webhooks' Service, whose namespace is writable even while the webhooks are down. */
final class ServiceEventRecorder {

    private final Events events;
    private final HasMetadata service;

    ServiceEventRecorder(
            OperatorCluster cluster,
            @Value("${davit.webhook.service:${davit.webhook.name:davit-admission-webhooks}}") String name) {
        this.events = cluster.clusterClient().eventRecorder("davit-admission-webhooks", Clock.systemUTC());
        this.service = new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(Objects.requireNonNullElse(cluster.client().getNamespace(), "default"))
                .withName(name)
                .endMetadata()
                .build();
    }

    void recordWarning(String reason, String message) {
        events.rateLimitedBy(reason).warning(service, reason, message);
    }
}
