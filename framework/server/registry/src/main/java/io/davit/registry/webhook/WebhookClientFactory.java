package io.davit.registry.webhook;

import io.davit.registry.resource.Catalog;

/** Creates a registry's webhook clients, which resolve Services through its catalog. */
public interface WebhookClientFactory {

    /** Never calls a webhook. */
    WebhookClientFactory NONE = (catalog, plugin) -> WebhookClient.NONE;

    /**
     * @param plugin the admission plugin that uses the client; empty for none
     */
    WebhookClient createClient(Catalog catalog, String plugin);
}
