package io.davit.registry.webhook;

import io.davit.registry.resource.Catalog;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Creates a registry's webhook clients, which resolve Services through its catalog. */
public interface WebhookClientFactory {

    /** Never calls a webhook. */
    WebhookClientFactory NONE = (catalog, plugin) -> WebhookClient.NONE;

    /**
     * @param plugin the admission plugin that uses the client; empty for none
     */
    WebhookClient createClient(Catalog catalog, String plugin);

    /**
     * Returns the admission webhooks that are not part of a stored configuration, as an array that stays the same instance
     * until they change.
     */
    default JsonNode staticWebhooks(boolean mutating) {
        return MissingNode.getInstance();
    }
}
