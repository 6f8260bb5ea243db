package io.davit.webhook.registration;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.WebhookPlan;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ReviewEndpoint;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Describes the admission webhooks to an installer that registers them, such as Operator Lifecycle Manager. */
public final class DeclaredWebhooks {

    private DeclaredWebhooks() {}

    /**
     * Returns the entries that an application with these classes would register. The generator calls this method by reflection.
     *
     * @throws IllegalArgumentException if the entries are known only at run time
     */
    public static List<WebhookEntry> of(Collection<Class<?>> classes) {
        Map<OperatorPlan, Object> operators = new LinkedHashMap<>();
        Map<WebhookPlan, Object> webhooks = new LinkedHashMap<>();
        for (Class<?> type : classes) {
            if (ReviewEndpoint.class.isAssignableFrom(type)) {
                throw new IllegalArgumentException(
                        type.getSimpleName() + " is a ReviewEndpoint, whose rules are known only at run time");
            }
            // No method is called, so the class stands in for its bean.
            if (type.isAnnotationPresent(Operator.class)) {
                operators.put(OperatorPlan.of(type), type);
            }
            if (type.isAnnotationPresent(Webhook.class)) {
                webhooks.put(WebhookPlan.of(type), type);
            }
        }
        NamespaceScope scope = NamespaceScope.of(Set.of(), Set.of());
        List<AdmissionWebhook> declared = AdmissionWebhook.of(operators, webhooks);
        for (AdmissionWebhook webhook : declared) {
            String selector = webhook.settings().objectSelector();
            if (selector.contains("${")) {
                throw new IllegalArgumentException(
                        "the selector '%s' of a webhook is known only at run time".formatted(selector));
            }
            if (!webhook.settings().namespaceSelector().isEmpty()) {
                throw new IllegalArgumentException(
                        "the installer would replace the namespaceSelector of the webhook " + webhook.name());
            }
        }
        return declared.stream()
                .flatMap(webhook -> WebhookEntries.essential(webhook, scope).stream())
                .toList();
    }

    /**
     * Selects the requests that the entries' namespace selector and match condition skip. Operator Lifecycle Manager registers
     * neither, so the server has to admit these requests itself.
     */
    public static BiPredicate<AdmissionWebhook, JsonNode> exemptRequestPredicate(Set<String> excludedNamespaces) {
        Set<String> withSystem = NamespaceScope.of(Set.of(), excludedNamespaces).excluded();
        return (webhook, request) -> {
            String namespace = request.path("namespace").asText();
            boolean terminating = request.at("/object/metadata").hasNonNull("deletionTimestamp");
            return webhook.settings().mandatory()
                    ? excludedNamespaces.contains(namespace)
                            || (terminating && request.at("/object/spec").equals(request.at("/oldObject/spec")))
                    : withSystem.contains(namespace) || terminating;
        };
    }
}
