package io.davit.webhook.registration;

import io.davit.operator.Admission;
import io.davit.operator.client.LabelSelectors;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ReviewEndpoint;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import java.util.List;
import java.util.Objects;

/** Builds the entries of webhook configurations. */
public final class WebhookEntries {

    /** The default webhook timeout. While the webhook is down, every write is delayed by this much. */
    private static final int TIMEOUT_SECONDS = 3;

    /**
     * Skips objects that are being deleted, so that their finalizers can be removed even if they are invalid or the
     * webhook is down.
     */
    private static final String NOT_TERMINATING_CEL =
            "object == null || !has(object.metadata) || !has(object.metadata.deletionTimestamp)";

    /**
     * Skips only those updates of a terminating object that change nothing but finalizers and other bookkeeping
     * metadata. The object may exist for a long time, so any other change is reviewed.
     */
    private static final String NOT_FINALIZER_REMOVAL_CEL = "object == null || oldObject == null"
            + " || !oldObject.?metadata.deletionTimestamp.hasValue()"
            + " || object.metadata.?labels != oldObject.metadata.?labels"
            + " || object.metadata.?annotations != oldObject.metadata.?annotations"
            + " || size(object) != size(oldObject)"
            + " || object.exists(f, f != 'metadata' && (!(f in oldObject) || object[f] != oldObject[f]))";

    private WebhookEntries() {}

    /** Returns the entries for {@code @Check} and {@code @Defaults} methods. */
    public static List<WebhookEntry> create(AdmissionWebhook webhook, NamespaceScope scope) {
        WebhookEntry check = entryFor(webhook, false, scope);
        return webhook.defaults().isEmpty() ? List.of(check) : List.of(entryFor(webhook, true, scope), check);
    }

    private static WebhookEntry entryFor(AdmissionWebhook webhook, boolean mutates, NamespaceScope scope) {
        List<String> operations = webhook.settings().operations().stream()
                .filter(each -> !mutates || each != Admission.Operation.DELETE)
                .map(Enum::name)
                .toList();
        String prefix = mutates ? WebhookPaths.MUTATE_PATH_PREFIX : WebhookPaths.VALIDATE_PATH_PREFIX;
        return new WebhookEntry(
                mutates,
                prefix + webhook.name(),
                withScope(webhookBuilder(webhook, operations), scope, NOT_TERMINATING_CEL));
    }

    public static List<WebhookEntry> create(ReviewEndpoint endpoint, NamespaceScope scope) {
        return endpoint.entries().stream()
                .map(entry -> new WebhookEntry(
                        endpoint.mutates(),
                        WebhookPaths.pathFor(endpoint),
                        withScope(new ValidatingWebhookBuilder(entry), scope, NOT_FINALIZER_REMOVAL_CEL),
                        endpoint.isReinvoked()))
                .toList();
    }

    private static ValidatingWebhookBuilder webhookBuilder(AdmissionWebhook webhook, List<String> operations) {
        String apiVersion = webhook.kind().apiVersion();
        int slash = apiVersion.indexOf('/');
        return new ValidatingWebhookBuilder()
                .withName(webhook.name())
                .addNewRule()
                .withApiGroups(slash < 0 ? "" : apiVersion.substring(0, slash))
                .withApiVersions(apiVersion.substring(slash + 1))
                .withOperations(operations)
                .withResources(webhook.kind().plural())
                .withScope(webhook.kind().namespaced() ? "Namespaced" : "Cluster")
                .endRule()
                .withMatchPolicy("Equivalent")
                .withFailurePolicy(webhook.settings().failurePolicy().name())
                .withObjectSelector(LabelSelectors.parse(webhook.settings().objectSelector()))
                .withNamespaceSelector(LabelSelectors.parse(webhook.settings().namespaceSelector()));
    }

    private static ValidatingWebhook withScope(
            ValidatingWebhookBuilder entry, NamespaceScope scope, String matchExpression) {
        LabelSelector namespaces = new LabelSelectorBuilder(
                        Objects.requireNonNullElseGet(entry.buildNamespaceSelector(), LabelSelector::new))
                .addAllToMatchExpressions(scope.toLabelSelector().getMatchExpressions())
                .build();
        return withDefaults(entry)
                .withNamespaceSelector(namespaces)
                .addNewMatchCondition()
                .withName("is-not-deleted")
                .withExpression(matchExpression)
                .endMatchCondition()
                .build();
    }

    /** Returns the entry through which a {@link Watchdog} probes the webhooks. */
    public static WebhookEntry probeEntry(String name, String namespace) {
        return Probe.forWatchdog(name, namespace).toWebhookEntry();
    }

    static ValidatingWebhookBuilder withDefaults(ValidatingWebhookBuilder entry) {
        return entry.withSideEffects(Objects.requireNonNullElse(entry.getSideEffects(), "None"))
                .withTimeoutSeconds(Objects.requireNonNullElse(entry.getTimeoutSeconds(), TIMEOUT_SECONDS))
                .withAdmissionReviewVersions("v1");
    }
}
