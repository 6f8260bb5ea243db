package io.davit.registry.webhook.admission;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.MatchedVersion;
import io.davit.registry.admission.Attributes;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.policy.VersionedAdmissionRequest;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import io.prometheus.metrics.model.snapshots.Unit;
import org.jspecify.annotations.Nullable;

/**
 * A webhook that matches a request.
 *
 * @param matchedVersion the version in which the webhook receives objects
 * @param index its position among all webhooks
 */
record WebhookInvocation(AdmissionWebhook webhook, MatchedVersion matchedVersion, int index) {

    static boolean isSubjectToWebhooks(Attributes attributes) {
        return !attributes.isSystemRequest()
                && !WebhookConfigurationCache.isExempt(attributes.target().groupResource());
    }

    /**
     * Returns null if the webhook does not match.
     *
     * @throws ApiException if matching fails and the failure policy is {@code Fail}
     */
    static @Nullable WebhookInvocation createIfMatches(
            AdmissionWebhook webhook, int index, Attributes attributes, VersionedAdmissionRequest request) {
        MatchedVersion matchedVersion = webhook.match().match(request);
        if (matchedVersion == null) {
            return null;
        }
        return switch (webhook.match().evaluateMatchConditions(request, matchedVersion)) {
            case MatchConditionResult.Matched matched -> new WebhookInvocation(webhook, matchedVersion, index);
            case MatchConditionResult.NotMatched notMatched -> null;
            case MatchConditionResult.Failed fail -> {
                if (webhook.ignoresFailures()) {
                    yield null;
                }
                throw attributes.forbidden(fail.reason());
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
    AdmissionReviewResponse call(
            WebhookClient client, Attributes attributes, VersionedAdmissionRequest request, boolean mutating) {
        long startTime = System.nanoTime();
        String rejected = "true";
        try {
            AdmissionReviewResponse review = send(client, attributes, request, mutating);
            rejected = "false";
            return review;
        } finally {
            Metrics.ADMISSION_WEBHOOK_DURATION
                    .withLabels(
                            webhook.name(), attributes.operation().name(), rejected, mutating ? "admit" : "validating")
                    .observe(Unit.nanosToSeconds(System.nanoTime() - startTime));
        }
    }

    private @Nullable AdmissionReviewResponse send(
            WebhookClient client, Attributes attributes, VersionedAdmissionRequest request, boolean mutating) {
        AdmissionReviewResponse review;
        try {
            review = AdmissionReviewResponse.call(
                    client,
                    webhook,
                    attributes.deadline().remaining(webhook.timeout()),
                    request,
                    matchedVersion,
                    mutating);
        } catch (WebhookCallException e) {
            return applyFailurePolicy(e, attributes, mutating);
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
            throw review.toApiException();
        }
        return review;
    }

    /** Applies the failure policy. The client has already logged the failure. */
    @Nullable
    AdmissionReviewResponse applyFailurePolicy(WebhookCallException failure, Attributes attributes, boolean mutating) {
        attributes.deadline().throwIfExpired();
        if (!webhook.ignoresFailures()) {
            throw ApiException.internal(
                    "failed calling webhook " + Json.quote(webhook.name()) + ": " + failure.message());
        }
        WebhookAuditAnnotations.recordFailedOpen(attributes, this, mutating);
        return null;
    }
}
