package io.davit.registry.webhook.admission;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.MatchedVersion;
import io.davit.registry.admission.Attributes;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.policy.AdmittedRequest;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import org.jspecify.annotations.Nullable;

/**
 * A webhook that matches a request.
 *
 * @param as the version in which the webhook receives objects
 * @param index its position among all webhooks
 */
record WebhookInvocation(AdmissionWebhook webhook, MatchedVersion as, int index) {

    static boolean isPossible(Attributes attributes) {
        return !attributes.isInternal()
                && !WebhookConfigurationCache.isExempt(attributes.target().groupResource());
    }

    /**
     * Returns null if the webhook does not match.
     *
     * @throws ApiException if matching fails and the failure policy is {@code Fail}
     */
    static @Nullable WebhookInvocation of(
            AdmissionWebhook webhook, int index, Attributes attributes, AdmittedRequest request) {
        MatchedVersion as = webhook.match().of(request);
        if (as == null) {
            return null;
        }
        return switch (webhook.match().conditions(request, as)) {
            case MatchConditionResult.Hold hold -> new WebhookInvocation(webhook, as, index);
            case MatchConditionResult.DoNotHold not -> null;
            case MatchConditionResult.Fail fail -> {
                if (webhook.ignoresFailures()) {
                    yield null;
                }
                throw attributes.forbidden(fail.why());
            }
        };
    }

    /**
     * Calls the webhook.
     *
     * @return null if the call failed and the failure is ignored
     * @throws ApiException if the request is rejected
     */
    @Nullable
    AdmissionReviewResponse ask(
            WebhookClient client, Attributes attributes, AdmittedRequest request, boolean mutating) {
        long began = System.nanoTime();
        String rejected = "true";
        try {
            AdmissionReviewResponse review = answer(client, attributes, request, mutating);
            rejected = "false";
            return review;
        } finally {
            Metrics.ADMISSION_WEBHOOK_DURATION
                    .with(webhook.name(), attributes.operation().name(), rejected, mutating ? "admit" : "validating")
                    .add(System.nanoTime() - began);
        }
    }

    private @Nullable AdmissionReviewResponse answer(
            WebhookClient client, Attributes attributes, AdmittedRequest request, boolean mutating) {
        AdmissionReviewResponse review;
        try {
            review = AdmissionReviewResponse.ask(
                    client, webhook, attributes.deadline().left(webhook.timeout()), request, as, mutating);
        } catch (WebhookCallException e) {
            return failed(e, attributes, mutating);
        }
        review.warnings().forEach(attributes.warn());
        review.response()
                .path("auditAnnotations")
                .properties()
                .forEach(each -> attributes
                        .annotate()
                        .accept(
                                webhook.name() + "/" + each.getKey(),
                                each.getValue().asString("")));
        if (!review.allowed()) {
            throw review.refusal();
        }
        return review;
    }

    /** Applies the failure policy. The client has already logged the failure. */
    @Nullable
    AdmissionReviewResponse failed(WebhookCallException failure, Attributes attributes, boolean mutating) {
        attributes.deadline().check();
        if (!webhook.ignoresFailures()) {
            throw ApiException.internal(
                    "failed calling webhook " + Json.quote(webhook.name()) + ": " + failure.message());
        }
        WebhookAuditAnnotations.failedOpen(attributes, this, mutating);
        return null;
    }
}
