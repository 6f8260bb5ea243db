package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/**
 * Tests the path from the API server to the webhooks, including the Service, network and certificates, by creating a
 * dedicated Lease in a dry run. The webhook denies it with a known message.
 *
 * @param webhookName the name of the entry that matches the Lease
 * @param namespace the namespace of the Lease
 * @param labelValue the label that selects the Lease
 */
record Probe(String webhookName, String namespace, String labelValue) {

    /** The denial message that identifies this webhook. Replicas of different releases must agree on it. */
    static final String DENIAL_MESSAGE = "the webhooks answer";

    private static final String PROBE_LABEL_KEY = "webhook.davit.io/trial";

    /** The outcome of a probe. */
    sealed interface Result {}

    record Reached() implements Result {}

    /** The API server has not loaded the entry. */
    record NotCalled() implements Result {}

    /**
     * @param reason the API server's error message
     */
    record Unreachable(String reason) implements Result {}

    /** @param name of the configuration */
    static Probe forConnectivityCheck(String name, String namespace) {
        // Other replicas may try at the same time.
        return new Probe(
                connectivityCheckWebhookName(name), namespace, UUID.randomUUID().toString());
    }

    static String connectivityCheckWebhookName(String name) {
        return "trial." + name + ".davit.io";
    }

    /** Creates the watchdog's probe, with a label that is unique to the release and fits the length limit. */
    static Probe forWatchdog(String name, String namespace) {
        return new Probe(
                "watchdog." + name + ".davit.io",
                namespace,
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
    }

    /** A probe that an earlier entry does not match. */
    Probe withNewLabel() {
        return new Probe(webhookName, namespace, UUID.randomUUID().toString());
    }

    WebhookEntry toWebhookEntry() {
        return new WebhookEntry(
                false,
                WebhookPaths.PROBE_PATH,
                WebhookEntries.withDefaults(new ValidatingWebhookBuilder())
                        .withName(webhookName)
                        .addNewRule()
                        .withApiGroups("coordination.k8s.io")
                        .withApiVersions("v1")
                        .withOperations("CREATE")
                        .withResources("leases")
                        .withScope("Namespaced")
                        .endRule()
                        .withMatchPolicy("Equivalent")
                        .withFailurePolicy("Fail")
                        .withNamespaceSelector(NamespaceScope.selectorFor(namespace))
                        .withObjectSelector(new LabelSelectorBuilder()
                                .withMatchLabels(Map.of(PROBE_LABEL_KEY, labelValue))
                                .build())
                        .build());
    }

    /** @throws KubernetesClientException when the dry run fails for another reason than this webhook */
    Result send(KubernetesClient client) {
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withGenerateName("webhook-trial-")
                .addToLabels(PROBE_LABEL_KEY, labelValue)
                .endMetadata()
                .build();
        try {
            client.resource(lease).dryRun().create();
            return new NotCalled();
        } catch (KubernetesClientException e) {
            String message =
                    e.getStatus() == null ? "" : String.valueOf(e.getStatus().getMessage());
            if (!message.contains('"' + webhookName + '"')) {
                throw e;
            }
            return message.contains(DENIAL_MESSAGE) ? new Reached() : new Unreachable(message);
        }
    }
}
