package io.davit.registry.webhook;

import io.davit.registry.resource.Catalog;

/** How a registry comes by its client of webhooks, which finds services in what the registry serves. */
public interface Webhooks {

    /** None is ever called. */
    Webhooks NONE = (catalog, plugin) -> WebhookClient.NONE;

    /** @param plugin the admission plugin that calls them; empty for none */
    WebhookClient client(Catalog catalog, String plugin);
}
