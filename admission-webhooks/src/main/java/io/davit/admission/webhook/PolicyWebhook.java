package io.davit.admission.webhook;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.mutation.JsonPatchDiff;
import io.davit.admission.mutation.MutatingPolicyChain;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.cel.Authorizer;
import io.davit.model.error.ApiException;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.ReviewEndpoint;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** Serves all validating or all mutating policies as one webhook. */
public final class PolicyWebhook implements ReviewEndpoint {

    private final boolean mutates;
    private final List<ValidatingWebhook> entries;
    private final Function<ObjectNode, ReviewedRequest> requests;
    private final Function<ReviewedRequest, List<Result>> policies;
    private final PolicyMeters meters;

    /**
     * The cluster lookups available to policies.
     *
     * @param namespaces looks up a namespace by name
     * @param authorizers returns the authorizer for a {@code userInfo}
     */
    public record Lookups(
            KnownObjects known,
            Function<String, ObjectNode> namespaces,
            Function<ObjectNode, Authorizer> authorizers,
            MutatingPolicyChain.Types types) {}

    private PolicyWebhook(
            boolean mutates,
            List<ValidatingWebhook> entries,
            Lookups lookups,
            Function<ReviewedRequest, List<Result>> policies,
            MeterRegistry registry) {
        this.mutates = mutates;
        this.entries = entries;
        this.requests = request -> new ReviewedRequest(request, lookups.namespaces(), lookups.authorizers());
        this.policies = policies;
        this.meters = new PolicyMeters(registry);
    }

    public static PolicyWebhook validating(
            PolicySet policies, Lookups lookups, FailurePolicy failurePolicy, MeterRegistry registry) {
        return new PolicyWebhook(
                false,
                WebhookRules.of(policies.validating().values(), failurePolicy),
                lookups,
                request -> policies.judge(request, lookups.known(), request::isFor),
                registry);
    }

    public static PolicyWebhook mutating(
            PolicySet policies, Lookups lookups, FailurePolicy failurePolicy, MeterRegistry registry) {
        return new PolicyWebhook(
                true,
                WebhookRules.of(policies.mutating(), failurePolicy),
                lookups,
                request -> MutatingPolicyChain.apply(policies, request, lookups.known(), lookups.types()),
                registry);
    }

    @Override
    public String name() {
        return mutates ? "mutating-policies" : "validating-policies";
    }

    @Override
    public boolean mutates() {
        return mutates;
    }

    @Override
    public List<ValidatingWebhook> entries() {
        return entries;
    }

    @Override
    public AdmissionReviews.Answer answer(byte[] review) {
        ObjectNode asked = ReviewResponse.request(review);
        ReviewedRequest request = requests.apply(asked);
        ObjectNode before = request.object(request.sent());
        ReviewResponse response = new ReviewResponse(asked.path("uid").asString(""));
        try {
            for (Result result : policies.apply(request)) {
                meters.add(result);
                response.add(result);
            }
        } catch (ApiException e) {
            response.refuse(e.reason(), e.message());
        }
        ObjectNode after = request.object(request.sent());
        if (mutates && before != null && after != null) {
            response.patch(JsonPatchDiff.between(before, after));
        }
        return response.answer();
    }
}
