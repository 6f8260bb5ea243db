package io.davit.webhook.registration;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unregisters an application's webhooks when the API server has been unable to reach them for some time. It runs in a
 * separate process, so it also works when all replicas hang or were killed. The webhooks register again once they pass
 * a {@link ConnectivityCheck}.
 *
 * <p>The application must set {@code davit.webhook.watchdog=true}.
 */
public final class Watchdog {

    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private final KubernetesClient client;
    private final WebhookConfigurations configurations;
    private final Probe probe;
    private final Duration unreachableTimeout;
    private final Clock clock;
    private Consumer<String> messageListener = message -> {};
    private @Nullable Instant unreachableSince;

    /**
     * @param name the name of the webhook configurations
     * @param namespace the application's namespace
     * @param unreachableTimeout how long the webhooks may be unreachable
     */
    public Watchdog(KubernetesClient client, String name, String namespace, Duration unreachableTimeout, Clock clock) {
        this.client = Registration.withoutRetries(client);
        this.configurations = new WebhookConfigurations(this.client, name);
        this.probe = Probe.forWatchdog(name, namespace);
        this.unreachableTimeout = unreachableTimeout;
        this.clock = clock;
    }

    /** Sets the listener that receives a message each time the webhooks have been unregistered. */
    public void onUnregistered(Consumer<String> listener) {
        this.messageListener = listener;
    }

    /**
     * Probes the webhooks once without changing anything. Returns empty if the API server calls them, and otherwise the reason.
     *
     * @throws KubernetesClientException if the probe cannot be sent
     */
    public Optional<String> problem() {
        return switch (probe.send(client)) {
            case Probe.Reached ignored -> Optional.empty();
            case Probe.NotCalled ignored -> Optional.of("the webhooks are not registered");
            case Probe.Unreachable(String reason) -> Optional.of(reason);
        };
    }

    /**
     * Probes the webhooks once, and unregisters them if they have been unreachable for too long. An unreachable API
     * server does not count as a failure.
     */
    public void look() {
        try {
            if (probe.send(client) instanceof Probe.Unreachable(String reason)) {
                onUnreachable(reason);
            } else {
                unreachableSince = null;
            }
        } catch (KubernetesClientException e) {
            LOG.warn("Failed to probe the webhooks: {}", e.getMessage());
        }
    }

    private void onUnreachable(String reason) {
        Instant since = Objects.requireNonNullElseGet(unreachableSince, clock::instant);
        unreachableSince = since;
        if (!clock.instant().isBefore(since.plus(unreachableTimeout))) {
            configurations.removeAllEntries(clock.instant());
            unreachableSince = null;
            String message = "Unregistered the webhooks of %s, which have not responded since %s: %s"
                    .formatted(configurations.name(), since, reason);
            LOG.warn("{}", message);
            messageListener.accept(message);
        }
    }
}
