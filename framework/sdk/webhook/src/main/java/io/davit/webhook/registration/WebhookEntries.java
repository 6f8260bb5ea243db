package io.davit.webhook.registration;

import io.davit.operator.Admission;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.operator.client.LabelSelectors;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ReviewEndpoint;
import io.davit.webhook.review.ScaleSubresource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Builds the entries of webhook configurations. */
public final class WebhookEntries {

    /** The default webhook timeout. While the webhook is down, every write is delayed by this much. */
    private static final int TIMEOUT_SECONDS = 3;

    private WebhookEntries() {}

    /** Returns the entries for {@code @Check} and {@code @Defaults} methods. */
    public static List<WebhookEntry> create(AdmissionWebhook webhook, NamespaceScope scope) {
        List<WebhookEntry> entries = new ArrayList<>(essential(webhook, scope));
        if (webhook.settings().mandatory()) {
            // The checks also see the other updates, but an outage must not block them.
            entries.add(validating(
                    webhook,
                    withScope(
                            webhookBuilder(webhook, false)
                                    .withName("metadata." + webhook.name())
                                    .withFailurePolicy(FailurePolicy.Ignore.name()),
                            scope,
                            MatchConditions.NOT_TERMINATING,
                            MatchConditions.NOT_EDIT)));
        }
        if (webhook.settings().mandatory()
                && !webhook.settings().objectSelector().isEmpty()) {
            // A resource outside the selector keeps its objects, and its edits take effect when it returns.
            entries.add(validating(
                    webhook,
                    withScope(
                            webhookBuilder(webhook, false)
                                    .withName("unselected." + webhook.name())
                                    .withObjectSelector(new LabelSelector()),
                            scope,
                            MatchConditions.markedBy(webhook.settings().objectSelector()),
                            MatchConditions.EDIT)));
        }
        return entries;
    }

    /** Returns the entries that cover all requests between them if their match conditions are left out. */
    static List<WebhookEntry> essential(AdmissionWebhook webhook, NamespaceScope scope) {
        boolean mandatory = webhook.settings().mandatory();
        List<WebhookEntry> entries = new ArrayList<>();
        if (!webhook.defaults().isEmpty()) {
            ValidatingWebhookBuilder defaults = webhookBuilder(webhook, true);
            if (mandatory) {
                // The checks and the operator apply the defaults themselves.
                defaults.withFailurePolicy(FailurePolicy.Ignore.name());
            }
            entries.add(new WebhookEntry(
                    true,
                    WebhookPaths.MUTATE_PATH_PREFIX + webhook.name(),
                    withScope(defaults, scope, MatchConditions.NOT_TERMINATING)));
        }
        MatchCondition reviewed = mandatory ? MatchConditions.EDIT : MatchConditions.NOT_TERMINATING;
        entries.add(validating(webhook, withScope(webhookBuilder(webhook, false), scope, reviewed)));
        if (mandatory && ScaleSubresource.of(webhook.kind().type()).isPresent()) {
            entries.add(validating(webhook, withScope(scaleBuilder(webhook), scope, MatchConditions.EDIT)));
        }
        return entries;
    }

    private static WebhookEntry validating(AdmissionWebhook webhook, ValidatingWebhook entry) {
        return new WebhookEntry(false, WebhookPaths.VALIDATE_PATH_PREFIX + webhook.name(), entry);
    }

    private static ValidatingWebhookBuilder scaleBuilder(AdmissionWebhook webhook) {
        return webhookBuilder(webhook, false)
                .withName("scale." + webhook.name())
                .withObjectSelector(new LabelSelector())
                .editFirstRule()
                .withOperations(Admission.Operation.UPDATE.name())
                .withResources(webhook.kind().plural() + "/scale")
                .endRule();
    }

    public static List<WebhookEntry> create(ReviewEndpoint endpoint, NamespaceScope scope) {
        return endpoint.entries().stream()
                .map(entry -> new WebhookEntry(
                        endpoint.mutates(),
                        WebhookPaths.pathFor(endpoint),
                        withScope(new ValidatingWebhookBuilder(entry), scope, MatchConditions.NOT_FINALIZER_REMOVAL),
                        endpoint.isReinvoked()))
                .toList();
    }

    private static ValidatingWebhookBuilder webhookBuilder(AdmissionWebhook webhook, boolean mutates) {
        List<String> operations = webhook.settings().operations().stream()
                .filter(each -> !mutates || each != Admission.Operation.DELETE)
                .map(Enum::name)
                .toList();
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
            ValidatingWebhookBuilder entry, NamespaceScope scope, MatchCondition... conditions) {
        LabelSelector namespaces = new LabelSelectorBuilder(
                        Objects.requireNonNullElseGet(entry.buildNamespaceSelector(), LabelSelector::new))
                .addAllToMatchExpressions(scope.toLabelSelector().getMatchExpressions())
                .build();
        return withDefaults(entry)
                .withNamespaceSelector(namespaces)
                .addToMatchConditions(conditions)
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
