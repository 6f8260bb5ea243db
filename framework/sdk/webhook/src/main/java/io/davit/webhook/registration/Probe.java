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
 * Has the API server send one review to the webhooks, by a dry run of a Lease that concerns nobody else. The webhook refuses the Lease. Only then is the
 * whole way known to work: the Service, the network and the certificates.
 *
 * @param webhook the name of the entry that matches the Lease
 * @param namespace in which a Lease could be
 * @param label marks the Lease
 */
record Probe(String webhook, String namespace, String label) {

    /** What the webhook says, and nobody else does. */
    static final String ANSWER = "the webhooks answer";

    private static final String LABEL = "webhook.davit.io/trial";

    /** What became of the review. */
    sealed interface Result {}

    record Answered() implements Result {}

    /** The API server does not know the entry. */
    record NotAsked() implements Result {}

    /** @param why in the API server's words */
    record Unanswered(String why) implements Result {}

    /** @param name of the configuration */
    static Probe ofTrial(String name, String namespace) {
        // Other replicas may try at the same time.
        return new Probe(trialOf(name), namespace, UUID.randomUUID().toString());
    }

    static String trialOf(String name) {
        return "trial." + name + ".davit.io";
    }

    /** Releases in one namespace have different labels; a name may be too long for one. */
    static Probe ofWatchdog(String name, String namespace) {
        return new Probe(
                "watchdog." + name + ".davit.io",
                namespace,
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
    }

    /** A probe that an earlier entry does not match. */
    Probe withNewLabel() {
        return new Probe(webhook, namespace, UUID.randomUUID().toString());
    }

    Entry entry() {
        return new Entry(
                false,
                Paths.TRIAL,
                Entries.usual(new ValidatingWebhookBuilder())
                        .withName(webhook)
                        .addNewRule()
                        .withApiGroups("coordination.k8s.io")
                        .withApiVersions("v1")
                        .withOperations("CREATE")
                        .withResources("leases")
                        .withScope("Namespaced")
                        .endRule()
                        .withMatchPolicy("Equivalent")
                        .withFailurePolicy("Fail")
                        .withNamespaceSelector(Scope.of(namespace))
                        .withObjectSelector(new LabelSelectorBuilder()
                                .withMatchLabels(Map.of(LABEL, label))
                                .build())
                        .build());
    }

    /** @throws KubernetesClientException when the dry run fails for another reason than this webhook */
    Result send(KubernetesClient client) {
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withGenerateName("webhook-trial-")
                .addToLabels(LABEL, label)
                .endMetadata()
                .build();
        try {
            client.resource(lease).dryRun().create();
            return new NotAsked();
        } catch (KubernetesClientException e) {
            String message =
                    e.getStatus() == null ? "" : String.valueOf(e.getStatus().getMessage());
            if (!message.contains('"' + webhook + '"')) {
                throw e;
            }
            return message.contains(ANSWER) ? new Answered() : new Unanswered(message);
        }
    }
}
