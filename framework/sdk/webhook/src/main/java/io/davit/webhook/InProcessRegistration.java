package io.davit.webhook;

import io.davit.webhook.registration.WebhookEntry;
import io.davit.webhook.server.WebhookRequest;
import io.davit.webhook.server.WebhookResponse;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A bean that is present if the API server calls the webhooks directly. They then need no port and no stored configuration. */
public interface InProcessRegistration {

    /** Called again when the entries have changed. */
    void register(Supplier<List<WebhookEntry>> entries, Function<WebhookRequest, WebhookResponse> handler);
}
