package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Tells an uninstallation from a restart. Helm deletes the webhook configurations itself, but deleting the application's
 * namespace does not.
 */
final class Uninstallation {

    private static final String NAMESPACE_TERMINATING_CAUSE = "NamespaceTerminating";

    private Uninstallation() {}

    /** Returns whether the webhooks' Service or its namespace is known to be deleted. */
    static boolean isInProgress(WebhookLocation.InCluster location, Probe probe, KubernetesClient client) {
        return isNamespaceTerminating(probe, client) || isServiceDeleted(location, client);
    }

    /** The application may not read its namespace, but the API server names that cause when it rejects a creation. */
    private static boolean isNamespaceTerminating(Probe probe, KubernetesClient client) {
        try {
            probe.send(client);
            return false;
        } catch (KubernetesClientException e) {
            Status status = e.getStatus();
            return status != null
                    && status.getDetails() != null
                    && status.getDetails().getCauses().stream()
                            .anyMatch(cause -> NAMESPACE_TERMINATING_CAUSE.equals(cause.getReason()));
        }
    }

    private static boolean isServiceDeleted(WebhookLocation.InCluster location, KubernetesClient client) {
        try {
            Service service = client.services()
                    .inNamespace(location.namespace())
                    .withName(location.service())
                    .get();
            return service == null || service.isMarkedForDeletion();
        } catch (KubernetesClientException e) {
            return false;
        }
    }
}
