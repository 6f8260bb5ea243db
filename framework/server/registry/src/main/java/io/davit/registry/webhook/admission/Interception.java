package io.davit.registry.webhook.admission;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.policy.Conditions;
import io.davit.policy.MatchedVersion;
import io.davit.registry.admission.Attributes;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.policy.AdmittedRequest;
import io.davit.registry.request.Caller;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookFailure;
import org.jspecify.annotations.Nullable;

/**
 * A webhook that is to be asked about a request.
 *
 * @param as the version in which it wants to see the objects
 * @param index which one of all webhooks it is
 */
record Interception(AdmissionWebhook webhook, MatchedVersion as, int index) {

    /** What the server writes by itself is nobody's to refuse: it could not start otherwise while a webhook is away. */
    static boolean isPossible(Attributes attributes) {
        return !attributes.caller().equals(Caller.SYSTEM)
                && !Configurations.isExempt(attributes.target().groupResource());
    }

    /**
     * Null when the webhook is not asked.
     *
     * @throws ApiException when it cannot be told whether it is, and the webhook lets nothing pass unasked
     */
    static @Nullable Interception of(
            AdmissionWebhook webhook, int index, Attributes attributes, AdmittedRequest request) {
        MatchedVersion as = webhook.match().of(request);
        if (as == null) {
            return null;
        }
        return switch (webhook.match().conditions(request, as)) {
            case Conditions.Hold hold -> new Interception(webhook, as, index);
            case Conditions.DoNotHold not -> null;
            case Conditions.Fail fail -> {
                if (webhook.ignoresFailures()) {
                    yield null;
                }
                throw attributes.forbidden(fail.why());
            }
        };
    }

    /**
     * Asks the webhook.
     *
     * @return null when there was no answer and the request passes all the same
     * @throws ApiException when the request does not pass
     */
    @Nullable
    Review ask(WebhookClient client, Attributes attributes, AdmittedRequest request, boolean mutating) {
        long began = System.nanoTime();
        String rejected = "true";
        try {
            Review review = answer(client, attributes, request, mutating);
            rejected = "false";
            return review;
        } finally {
            Metrics.ADMISSION_WEBHOOK_DURATION
                    .with(webhook.name(), attributes.operation().name(), rejected, mutating ? "admit" : "validating")
                    .add(System.nanoTime() - began);
        }
    }

    private @Nullable Review answer(
            WebhookClient client, Attributes attributes, AdmittedRequest request, boolean mutating) {
        Review review;
        try {
            review = Review.ask(client, webhook, attributes.deadline().left(webhook.timeout()), request, as, mutating);
        } catch (WebhookFailure e) {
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

    /** What follows from a failure, which the client has logged: the request passes, or it does not. */
    @Nullable
    Review failed(WebhookFailure failure, Attributes attributes, boolean mutating) {
        attributes.deadline().check();
        if (!webhook.ignoresFailures()) {
            throw ApiException.internal(
                    "failed calling webhook " + Json.quote(webhook.name()) + ": " + failure.message());
        }
        CallNotes.failedOpen(attributes, this, mutating);
        return null;
    }
}
