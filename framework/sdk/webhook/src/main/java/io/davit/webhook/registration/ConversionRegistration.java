package io.davit.webhook.registration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ServiceReference;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceConversion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registers the conversion webhook in CRDs.
 *
 * <p>It is never unregistered: without it the API server would only rewrite {@code apiVersion}, and persist the
 * resulting data loss.
 */
final class ConversionRegistration {

    private final KubernetesClient client;
    private final ObjectMapper mapper;
    private final Set<String> crdNames;
    private final WebhookLocation webhookLocation;

    ConversionRegistration(
            KubernetesClient client, ObjectMapper mapper, Set<String> crdNames, WebhookLocation webhookLocation) {
        this.client = client;
        this.mapper = mapper;
        this.crdNames = crdNames;
        this.webhookLocation = webhookLocation;
    }

    void patchCrds(String caBundle) {
        ObjectNode patch = mapper.createObjectNode();
        ObjectNode webhook = patch.putObject("spec")
                .putObject("conversion")
                .put("strategy", "Webhook")
                .putObject("webhook");
        ObjectNode config = mapper.valueToTree(webhookLocation.clientConfig(WebhookPaths.CONVERT_PATH, caBundle));
        // A merge patch keeps unmentioned fields, and only one of url and service may be set.
        config.putNull(config.has("url") ? "service" : "url");
        webhook.set("clientConfig", config);
        webhook.putArray("conversionReviewVersions").add("v1");
        for (String name : crdNames) {
            Resource<CustomResourceDefinition> crd =
                    client.resources(CustomResourceDefinition.class).withName(name);
            if (!hasOneVersion(crd.get())) {
                removeFieldManager(crd, crd.patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
            }
        }
    }

    /** After a rollback or the removal of a version, a replica of the other release may still run. */
    private static boolean hasOneVersion(@Nullable CustomResourceDefinition crd) {
        return crd != null && crd.getSpec().getVersions().size() == 1;
    }

    /**
     * Removes the patch's entry from the managed fields. Server-side apply would keep an owned CA bundle when a chart drops the
     * conversion, and the API server would reject the resulting CRD.
     */
    private void removeFieldManager(Resource<CustomResourceDefinition> crd, CustomResourceDefinition patched) {
        List<ManagedFieldsEntry> entries = patched.getMetadata().getManagedFields();
        ArrayNode patch = mapper.createArrayNode();
        for (int i = entries.size() - 1; i >= 0; i--) {
            JsonNode fields = mapper.valueToTree(entries.get(i).getFieldsV1());
            if ("Update".equals(entries.get(i).getOperation())
                    && fields.size() == 1
                    && fields.path("f:spec").size() == 1
                    && fields.path("f:spec").has("f:conversion")) {
                String entry = "/metadata/managedFields/" + i;
                patch.addObject()
                        .put("op", "test")
                        .put("path", entry + "/fieldsV1")
                        .set("value", fields);
                patch.addObject().put("op", "remove").put("path", entry);
            }
        }
        if (!patch.isEmpty()) {
            try {
                crd.patch(PatchContext.of(PatchType.JSON), patch.toString());
            } catch (KubernetesClientException e) {
                // The test fails if another replica was first.
                CustomResourceDefinition current = crd.require();
                if (current.getMetadata().getManagedFields().equals(entries)) {
                    throw e;
                }
                removeFieldManager(crd, current);
            }
        }
    }

    /** Returns the Services that convert the CRDs. One without a CA bundle is only the chart's placeholder. */
    Stream<ServiceReference> services() {
        return crdNames.stream()
                .map(name -> client.resources(CustomResourceDefinition.class)
                        .withName(name)
                        .get())
                .filter(Objects::nonNull)
                .map(crd -> mapper.<JsonNode>valueToTree(crd.getSpec().getConversion())
                        .at("/webhook/clientConfig"))
                .filter(config -> config.has("service") && config.has("caBundle"))
                .map(config -> mapper.convertValue(config.get("service"), ServiceReference.class));
    }

    /** Returns whether every CRD uses the conversion webhook with exactly this CA bundle. */
    boolean usesCaBundle(String caBundle) {
        return crdNames.stream().allMatch(name -> {
            CustomResourceDefinition crd = client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName(name)
                    .get();
            if (hasOneVersion(crd)) {
                return true;
            }
            CustomResourceConversion conversion =
                    crd == null ? null : crd.getSpec().getConversion();
            return conversion != null
                    && conversion.getWebhook() != null
                    && conversion.getWebhook().getClientConfig() != null
                    && caBundle.equals(conversion.getWebhook().getClientConfig().getCaBundle());
        });
    }
}
