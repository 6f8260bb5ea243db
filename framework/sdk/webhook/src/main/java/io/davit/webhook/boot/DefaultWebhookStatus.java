package io.davit.webhook.boot;

import io.davit.webhook.WebhookStatus;
import io.davit.webhook.Webhooks;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Resolves the webhooks lazily, so that the beans that they call can depend on it. */
record DefaultWebhookStatus(
        Supplier<Webhooks> webhooks, WebhookProperties properties, Supplier<KubernetesClient> client)
        implements WebhookStatus {

    @Override
    public boolean isAvailable() {
        return webhooks.get().hasConfirmedRegistration();
    }

    @Override
    public Optional<String> problem() {
        return webhooks.get().lastError();
    }

    @Override
    public Optional<Instant> lastUnregistered() {
        return webhooks.get().lastUnregisteredAt();
    }

    @Override
    public Set<String> excludedNamespaces() {
        return properties.allExcludedNamespaces(
                Objects.requireNonNullElse(client.get().getNamespace(), "default"));
    }
}
