package io.davit.registry.webhook.admission;

import io.davit.model.json.Json;
import io.davit.registry.admission.Attributes;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds audit annotations for webhook calls.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#mutating-webhook-auditing-annotations">Mutating
 *     webhook auditing annotations</a>
 */
final class WebhookAuditAnnotations {

    private static final String MUTATION_PREFIX = "mutation.webhook.admission.k8s.io/";
    private static final String PATCH_PREFIX = "patch.webhook.admission.k8s.io/";
    private static final String FAILED_OPEN_PREFIX = "failed-open.";
    private static final String VALIDATION_PREFIX = "validating.webhook.admission.k8s.io/";

    private WebhookAuditAnnotations() {}

    /** Records a call to a mutating webhook, and whether it changed the object. */
    static void recordCall(Attributes attributes, WebhookInvocation call, boolean changed) {
        annotate(attributes, MUTATION_PREFIX, call, newAnnotation(call).put("mutated", changed));
    }

    static void recordPatch(Attributes attributes, WebhookInvocation call, ArrayNode patch) {
        ObjectNode annotation = newAnnotation(call);
        annotation.set("patch", patch);
        annotate(attributes, PATCH_PREFIX, call, annotation.put("patchType", "JSONPatch"));
    }

    /** Records that a webhook failed open. */
    static void recordFailedOpen(Attributes attributes, WebhookInvocation call, boolean mutating) {
        String key =
                FAILED_OPEN_PREFIX + (mutating ? MUTATION_PREFIX : VALIDATION_PREFIX) + keySuffix(attributes, call);
        attributes.annotate().accept(key, call.webhook().name());
    }

    private static ObjectNode newAnnotation(WebhookInvocation call) {
        return Json.object()
                .put("configuration", call.webhook().configurationName())
                .put("webhook", call.webhook().name());
    }

    private static void annotate(Attributes attributes, String prefix, WebhookInvocation call, ObjectNode annotation) {
        attributes.annotate().accept(prefix + keySuffix(attributes, call), Json.text(annotation));
    }

    private static String keySuffix(Attributes attributes, WebhookInvocation call) {
        return "round_" + (attributes.reinvocation().isReinvocation() ? 1 : 0) + "_index_" + call.index();
    }
}
