package io.davit.webhook.registration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceConversion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Set;

/**
 * Registers the conversion webhook in CRDs.
 *
 * <p>It is never unregistered: without it the API server would only rewrite {@code apiVersion}, and persist the
 * resulting data loss.
 */
final class ConversionRegistration {

    private final KubernetesClient client;
    private final ObjectMapper mapper;
    private final Set<String> definitions;
    private final WebhookLocation webhookLocation;

    ConversionRegistration(
            KubernetesClient client, ObjectMapper mapper, Set<String> definitions, WebhookLocation webhookLocation) {
        this.client = client;
        this.mapper = mapper;
        this.definitions = definitions;
        this.webhookLocation = webhookLocation;
    }

    void write(String bundle) {
        ObjectNode patch = mapper.createObjectNode();
        ObjectNode webhook = patch.putObject("spec")
                .putObject("conversion")
                .put("strategy", "Webhook")
                .putObject("webhook");
        ObjectNode config = mapper.valueToTree(webhookLocation.at(WebhookPaths.CONVERT, bundle));
        // A merge patch keeps unmentioned fields, and only one of url and service may be set.
        config.putNull(config.has("url") ? "service" : "url");
        webhook.set("clientConfig", config);
        webhook.putArray("conversionReviewVersions").add("v1");
        definitions.forEach(name -> client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
    }

    /** Returns whether every CRD uses the conversion webhook with exactly this CA bundle. */
    boolean trust(String bundle) {
        return definitions.stream().allMatch(name -> {
            CustomResourceDefinition definition = client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName(name)
                    .get();
            CustomResourceConversion conversion =
                    definition == null ? null : definition.getSpec().getConversion();
            return conversion != null
                    && conversion.getWebhook() != null
                    && conversion.getWebhook().getClientConfig() != null
                    && bundle.equals(conversion.getWebhook().getClientConfig().getCaBundle());
        });
    }
}
