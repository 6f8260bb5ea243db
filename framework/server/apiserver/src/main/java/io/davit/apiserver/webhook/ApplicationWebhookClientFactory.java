package io.davit.apiserver.webhook;

import io.davit.apiserver.application.HostedApplication;
import io.davit.model.json.Json;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookClientFactory;
import tools.jackson.databind.JsonNode;

/** Calls the webhooks of a hosted application directly, and all others over the network. */
public record ApplicationWebhookClientFactory(HostedApplication application, WebhookClientFactory network)
        implements WebhookClientFactory {

    @Override
    public WebhookClient createClient(Catalog catalog, String plugin) {
        WebhookClient remote = network.createClient(catalog, plugin);
        return (endpoint, review, timeout) -> {
            if (!endpoint.url().startsWith(HostedApplication.WEBHOOK_URL + "/")) {
                return remote.call(endpoint, review, timeout);
            }
            HostedApplication.Response response = application.review(
                    endpoint.url().substring(HostedApplication.WEBHOOK_URL.length()), Json.bytes(review), timeout);
            return new WebhookHttpResponse(response.code(), response.contentType(), "", "", response.body())
                    .parseBody();
        };
    }

    @Override
    public JsonNode staticWebhooks(boolean mutating) {
        return application.admissionWebhooks(mutating);
    }
}
