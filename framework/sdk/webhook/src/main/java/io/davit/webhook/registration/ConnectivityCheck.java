package io.davit.webhook.registration;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;

/**
 * Checks that the API server can reach the webhooks before anything depends on them, by briefly registering only a
 * {@link Probe}.
 */
record ConnectivityCheck(
        KubernetesClient client, WebhookConfigurations configurations, Probe probe, WebhookLocation webhookLocation) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * @throws ConnectivityCheckException with the API server's error if it cannot reach the webhooks
     */
    void run(String caBundle) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        try {
            while (!isReachable(caBundle)) {
                // The API server has not loaded the webhook yet.
                if (System.nanoTime() > end) {
                    throw new ConnectivityCheckException("the API server did not call the webhooks");
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } finally {
            configurations.writeConnectivityCheckEntries(List.of());
        }
    }

    /**
     * Waits until the API server has loaded the webhook entries written so far, which it proves by calling a probe that
     * was registered after them.
     */
    void awaitPropagation(String caBundle) throws InterruptedException {
        try {
            new ConnectivityCheck(client, configurations, probe.withNewLabel(), webhookLocation).run(caBundle);
        } catch (KubernetesClientException e) {
            // The first trial has passed, so the entries themselves reject the probe's Lease.
            if (e.getStatus() == null
                    || !String.valueOf(e.getStatus().getMessage()).contains("webhook \"")) {
                throw e;
            }
        }
    }

    private boolean isReachable(String caBundle) {
        configurations.writeConnectivityCheckEntries(
                List.of(probe.toWebhookEntry().toWebhook(webhookLocation, caBundle)));
        return switch (probe.send(client)) {
            case Probe.Reached ignored -> true;
            case Probe.NotCalled ignored -> false;
            case Probe.Unreachable(String reason) ->
                throw new ConnectivityCheckException("the connectivity check failed: " + reason);
        };
    }
}
