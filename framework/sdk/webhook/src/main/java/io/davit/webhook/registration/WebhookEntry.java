package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;

/**
 * One webhook of a configuration. Mutating and validating webhooks use the same model class.
 *
 * @param path the URL path at which it is served
 * @param webhook the webhook without its {@code clientConfig}
 * @param reinvoked whether the {@code reinvocationPolicy} of a mutating webhook is {@code IfNeeded}
 */
public record WebhookEntry(boolean mutates, String path, ValidatingWebhook webhook, boolean reinvoked) {

    public WebhookEntry(boolean mutates, String path, ValidatingWebhook webhook) {
        this(mutates, path, webhook, false);
    }

    /**
     * @param caBundle the base64-encoded PEM CA bundle
     */
    ValidatingWebhook toWebhook(WebhookLocation webhookLocation, String caBundle) {
        return new ValidatingWebhookBuilder(webhook)
                .withClientConfig(webhookLocation.clientConfig(path, caBundle))
                .build();
    }
}
