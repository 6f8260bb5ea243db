package io.davit.registry.webhook.admission;

import io.davit.model.error.ApiException;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.policy.VersionedAdmissionRequest;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookClientFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Calls validating admission webhooks in parallel.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/">Dynamic
 *     Admission Control</a>
 */
public final class ValidatingWebhooks implements AdmissionPlugin {

    private static final Executor EXECUTOR =
            task -> Thread.ofVirtual().name("webhook").start(task);

    private static final String NAME = "ValidatingAdmissionWebhook";

    private final Catalog catalog;
    private final Authorizer authorizer;
    private final WebhookClient client;
    private final WebhookConfigurationCache configurations;

    public ValidatingWebhooks(Catalog catalog, Authorizer authorizer, WebhookClientFactory webhooks) {
        this.catalog = catalog;
        this.authorizer = authorizer;
        this.client = webhooks.client(catalog, NAME);
        this.configurations = new WebhookConfigurationCache(catalog, "validatingwebhookconfigurations");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void validate(Attributes attributes) {
        List<AdmissionWebhook> webhooks = configurations.webhooks();
        if (webhooks.isEmpty() || !WebhookInvocation.isSubjectToWebhooks(attributes)) {
            return;
        }
        VersionedAdmissionRequest request = new VersionedAdmissionRequest(attributes, catalog, authorizer);
        List<WebhookInvocation> interceptions = new ArrayList<>();
        for (int i = 0; i < webhooks.size(); i++) {
            WebhookInvocation invocation = WebhookInvocation.of(webhooks.get(i), i, attributes, request);
            if (invocation != null) {
                // convert before starting the threads, which share the request
                request.object(invocation.matchedVersion());
                request.oldObject(invocation.matchedVersion());
                interceptions.add(invocation);
            }
        }
        if (interceptions.size() == 1) {
            interceptions.getFirst().call(client, attributes, request, false);
        } else {
            callAll(interceptions, attributes, request);
        }
    }

    /** Calls all webhooks and throws the first denial. */
    private void callAll(
            List<WebhookInvocation> interceptions, Attributes attributes, VersionedAdmissionRequest request) {
        List<CompletableFuture<Void>> responses = interceptions.stream()
                .map(each -> CompletableFuture.runAsync(() -> each.call(client, attributes, request, false), EXECUTOR))
                .toList();
        for (CompletableFuture<Void> response : responses) {
            try {
                response.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof ApiException rejection ? rejection : e;
            }
        }
    }
}
