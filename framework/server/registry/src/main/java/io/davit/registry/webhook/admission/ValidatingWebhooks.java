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

    private static final String PLUGIN_NAME = "ValidatingAdmissionWebhook";

    private final Catalog catalog;
    private final Authorizer authorizer;
    private final WebhookClient client;
    private final WebhookConfigurationCache configurationCache;

    public ValidatingWebhooks(Catalog catalog, Authorizer authorizer, WebhookClientFactory webhooks) {
        this.catalog = catalog;
        this.authorizer = authorizer;
        this.client = webhooks.createClient(catalog, PLUGIN_NAME);
        this.configurationCache = new WebhookConfigurationCache(
                catalog, "validatingwebhookconfigurations", () -> webhooks.staticWebhooks(false));
    }

    @Override
    public String name() {
        return PLUGIN_NAME;
    }

    @Override
    public void validate(Attributes attributes) {
        List<AdmissionWebhook> webhooks =
                WebhookInvocation.isSubjectToWebhooks(attributes) ? configurationCache.webhooks() : List.of();
        if (webhooks.isEmpty()) {
            return;
        }
        VersionedAdmissionRequest request = new VersionedAdmissionRequest(attributes, catalog, authorizer);
        List<WebhookInvocation> invocations = new ArrayList<>();
        for (int i = 0; i < webhooks.size(); i++) {
            WebhookInvocation invocation = WebhookInvocation.createIfMatches(webhooks.get(i), i, attributes, request);
            if (invocation != null) {
                // convert before starting the threads, which share the request
                request.object(invocation.matchedVersion());
                request.oldObject(invocation.matchedVersion());
                invocations.add(invocation);
            }
        }
        if (invocations.size() == 1) {
            invocations.getFirst().call(client, attributes, request, false);
        } else {
            callAll(invocations, attributes, request);
        }
    }

    /** Calls all webhooks and throws the first denial. */
    private void callAll(
            List<WebhookInvocation> invocations, Attributes attributes, VersionedAdmissionRequest request) {
        List<CompletableFuture<Void>> responses = invocations.stream()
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
