package io.davit.registry.webhook.admission;

import io.davit.model.error.ApiException;
import io.davit.patch.JsonPatch;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.PluginReinvocationState;
import io.davit.registry.policy.VersionedAdmissionRequest;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookClientFactory;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls mutating admission webhooks, one after another.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/">Dynamic
 *     Admission Control</a>
 */
public final class MutatingWebhooks implements AdmissionPlugin {

    private static final String PLUGIN_NAME = "MutatingAdmissionWebhook";

    private final Catalog catalog;
    private final Authorizer authorizer;
    private final WebhookClient client;
    private final WebhookConfigurationCache configurationCache;

    public MutatingWebhooks(Catalog catalog, Authorizer authorizer, WebhookClientFactory webhooks) {
        this.catalog = catalog;
        this.authorizer = authorizer;
        this.client = webhooks.createClient(catalog, PLUGIN_NAME);
        this.configurationCache = new WebhookConfigurationCache(
                catalog, "mutatingwebhookconfigurations", () -> webhooks.staticWebhooks(true));
    }

    @Override
    public String name() {
        return PLUGIN_NAME;
    }

    @Override
    public void admit(Attributes attributes) {
        List<AdmissionWebhook> webhooks =
                WebhookInvocation.isSubjectToWebhooks(attributes) ? configurationCache.webhooks() : List.of();
        if (webhooks.isEmpty()) {
            return;
        }
        VersionedAdmissionRequest request = new VersionedAdmissionRequest(attributes, catalog, authorizer);
        ReinvocationState reinvocationState =
                attributes.reinvocation().pluginState(ReinvocationState.class, ReinvocationState::new);
        reinvocationState.beginPass(attributes);
        for (int i = 0; i < webhooks.size(); i++) {
            AdmissionWebhook webhook = webhooks.get(i);
            InvocationKey call = new InvocationKey(webhook.configurationName(), webhook.name());
            if (attributes.reinvocation().isReinvocation() && !reinvocationState.shouldReinvoke(call)) {
                continue;
            }
            WebhookInvocation invocation = WebhookInvocation.createIfMatches(webhook, i, attributes, request);
            if (invocation != null && callAndAudit(invocation, attributes, request)) {
                reinvocationState.markChanged();
                attributes.reinvocation().requestReinvocation();
            }
            if (invocation != null && webhook.reinvokeIfNeeded()) {
                reinvocationState.recordInvocation(call);
            }
        }
        reinvocationState.endPass(attributes);
    }

    private boolean callAndAudit(
            WebhookInvocation invocation, Attributes attributes, VersionedAdmissionRequest request) {
        boolean changed = false;
        try {
            changed = callAndApplyPatch(invocation, attributes, request);
            return changed;
        } finally {
            WebhookAuditAnnotations.recordCall(attributes, invocation, changed);
        }
    }

    private boolean callAndApplyPatch(
            WebhookInvocation invocation, Attributes attributes, VersionedAdmissionRequest request) {
        AdmissionReviewResponse review = invocation.call(client, attributes, request, true);
        ArrayNode patch = extractPatch(invocation, attributes, review);
        ObjectNode before = request.object(invocation.matchedVersion());
        if (patch == null || before == null) {
            return false;
        }
        ObjectNode patched = applyPatch(before, patch);
        WebhookAuditAnnotations.recordPatch(attributes, invocation, patch);
        request.replaceObject(
                invocation.matchedVersion(),
                request.decode(invocation.matchedVersion(), patched).object());
        return !before.equals(Objects.requireNonNull(request.object(invocation.matchedVersion())));
    }

    private static @Nullable ArrayNode extractPatch(
            WebhookInvocation invocation, Attributes attributes, @Nullable AdmissionReviewResponse review) {
        try {
            return review == null ? null : review.decodePatch();
        } catch (WebhookCallException e) {
            invocation.applyFailurePolicy(e, attributes, true);
            return null;
        }
    }

    private static ObjectNode applyPatch(ObjectNode object, ArrayNode patch) {
        return switch (JsonPatch.of(patch).tryOn(object)) {
            case JsonPatch.Result.Patched(ObjectNode patched) -> patched;
            case JsonPatch.Result.TestFailed failed -> throw ApiException.internal("testing value failed");
            case JsonPatch.Result.Unfit(String reason) -> throw ApiException.internal(reason);
        };
    }

    private record InvocationKey(String configuration, String webhook) {}

    private static final class ReinvocationState extends PluginReinvocationState<InvocationKey> {}
}
