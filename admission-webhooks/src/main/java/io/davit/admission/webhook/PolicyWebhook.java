package io.davit.admission.webhook;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.mutation.JsonPatchDiff;
import io.davit.admission.mutation.MutatingPolicyChain;
import io.davit.admission.verdict.ActivePolicies;
import io.davit.admission.verdict.Mutator;
import io.davit.admission.verdict.PolicyScope;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.admission.verdict.WorkloadOwnerResolver;
import io.davit.cel.Authorizer;
import io.davit.model.error.ApiException;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.ReviewEndpoint;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Serves the active policies of one phase as one webhook. */
public final class PolicyWebhook implements ReviewEndpoint {

    private static final int MIN_TIMEOUT_SECONDS = 3;

    private final Phase phase;
    private final Duration maxWait;
    private final ActivePolicies policies;
    private final ClusterAccess lookups;
    private final OutageRule outage;
    private final BiConsumer<ReviewedRequest, Result> violationListener;
    private final PolicyMeters meters;

    /** The phases of admission, in order. */
    public enum Phase {
        /** Invokes every mutating policy once. */
        MUTATING,

        /**
         * Invokes the policies with {@code reinvocationPolicy: IfNeeded} again, and once more if a later webhook changes
         * the object. It is a separate webhook because a review does not tell whether it is a reinvocation.
         */
        REINVOKED,

        VALIDATING
    }

    /**
     * The cluster lookups available to policies.
     *
     * @param knownObjects returns the objects for one review
     * @param namespaces looks up a namespace by name
     * @param authorizers returns the authorizer for a {@code userInfo}
     */
    public record ClusterAccess(
            Supplier<KnownObjects> knownObjects,
            Function<String, ObjectNode> namespaces,
            Function<ObjectNode, Authorizer> authorizers,
            MutatingPolicyChain.TypeResolver typeResolver,
            WorkloadOwnerResolver ownerResolver) {}

    /**
     * @param maxWait how long policies may wait for other services
     * @param violationListener called for each policy that a request violates
     */
    public PolicyWebhook(
            Phase phase,
            ActivePolicies policies,
            ClusterAccess lookups,
            OutageRule outage,
            Duration maxWait,
            BiConsumer<ReviewedRequest, Result> violationListener,
            MeterRegistry registry) {
        this.phase = phase;
        this.maxWait = maxWait;
        this.policies = policies;
        this.lookups = lookups;
        this.outage = outage;
        this.violationListener = violationListener;
        this.meters = new PolicyMeters(registry);
    }

    /** Returns a webhook for policies that never change, which does not record violations. */
    public static PolicyWebhook validating(
            PolicySet policies, ClusterAccess lookups, FailurePolicy failurePolicy, MeterRegistry registry) {
        return new PolicyWebhook(
                Phase.VALIDATING,
                new ActivePolicies(policies),
                lookups,
                OutageRule.of(failurePolicy),
                Duration.ZERO,
                (_, _) -> {},
                registry);
    }

    @Override
    public String name() {
        return phase.name().toLowerCase(Locale.ROOT) + "-policies";
    }

    @Override
    public boolean mutates() {
        return phase != Phase.VALIDATING;
    }

    @Override
    public boolean isReinvoked() {
        return phase == Phase.REINVOKED;
    }

    /** Reinvocation ignores failed calls, because an outage already fails the first phase and the validation. */
    @Override
    public List<ValidatingWebhook> entries() {
        List<PolicyScope> scopes = mutates()
                ? policies.get().mutatingScopes(this::shouldInvoke)
                : policies.get().validatingScopes();
        List<ValidatingWebhook> entries = isReinvoked()
                ? WebhookRules.buildWebhooks("reinvoked-", scopes, true, OutageRule.ADMIT_ALL)
                : WebhookRules.buildWebhooks("", scopes, mutates(), outage);
        // A timeout could admit the request, and the server reserves a tenth of it for the response.
        int seconds = Math.max(MIN_TIMEOUT_SECONDS, (int) Math.ceilDiv(maxWait.toMillis() + 500, 900));
        entries.forEach(each -> each.setTimeoutSeconds(seconds));
        return entries;
    }

    @Override
    public void onEntriesChanged(Runnable listener) {
        policies.onChange(listener);
    }

    private boolean shouldInvoke(Mutator mutator) {
        return !isReinvoked() || mutator.boundPolicy().policy().reinvokeIfNeeded();
    }

    private List<Result> evaluate(ReviewedRequest request) {
        KnownObjects knownObjects = lookups.knownObjects().get();
        return mutates()
                ? MutatingPolicyChain.applyOnce(
                        policies.get(), request, knownObjects, lookups.typeResolver(), this::shouldInvoke)
                : policies.get().validate(request, knownObjects, request::isInVersionMatchedBy);
    }

    @Override
    public AdmissionReviews.Answer answer(byte[] review) {
        ObjectNode admissionRequest = ReviewResponse.parseRequest(review);
        ReviewedRequest request = new ReviewedRequest(admissionRequest, lookups.namespaces(), lookups.authorizers());
        request.setOwnerResolver(lookups.ownerResolver());
        ObjectNode before = request.object(request.objectVersion());
        ReviewResponse response =
                new ReviewResponse(admissionRequest.path("uid").asString(""));
        try {
            for (Result result : evaluate(request)) {
                Result.Outcome outcome = result.outcome();
                meters.recordEvaluation(result, outcome);
                if (!result.nonExemptViolations().isEmpty()) {
                    violationListener.accept(request, result);
                }
                response.addResult(result);
            }
        } catch (ApiException e) {
            response.reject(e.reason(), e.message());
        }
        request.warnings().forEach(response::addWarning);
        ObjectNode after = request.object(request.objectVersion());
        if (mutates() && before != null && after != null) {
            response.setPatch(JsonPatchDiff.between(before, after));
        }
        return response.build();
    }
}
