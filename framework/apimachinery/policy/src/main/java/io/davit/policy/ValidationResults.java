package io.davit.policy;

import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.policy.PolicyDecision.Denial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The combined results of all validating policies for one request.
 *
 * @param rejections the denials; empty if the request is admitted
 * @param warnings the warnings for the client
 * @param auditFailures the failed validations of bindings with the {@code Audit} action
 * @param annotations the audit annotations
 * @param evaluatedPolicies the names of the policies that matched
 */
public record ValidationResults(
        List<Rejection> rejections,
        List<Warning> warnings,
        List<Warning> auditFailures,
        List<Annotation> annotations,
        List<String> evaluatedPolicies) {

    /**
     * A reason to deny the request.
     *
     * @param binding empty if the policy itself is misconfigured
     * @param validation the index of the validation that is false; empty for an error
     */
    public record Rejection(String policy, String binding, String explanation, Reason reason, OptionalInt validation) {

        public String message() {
            String with = binding.isEmpty() ? "" : " with binding '" + binding + "'";
            return "ValidatingAdmissionPolicy '" + policy + "'" + with + " denied request: " + explanation;
        }
    }

    /** A failed validation that does not deny the request. */
    public record Warning(String policy, String binding, String reason, OptionalInt validation) {

        public String message() {
            return "Validation failed for ValidatingAdmissionPolicy '" + policy + "' with binding '" + binding + "': "
                    + reason;
        }
    }

    public record Annotation(String key, String value) {}

    /** The audit annotation key for {@link #auditFailures} failures. */
    public static final String VALIDATION_FAILURE_ANNOTATION = "validation.policy.admission.k8s.io/validation_failure";

    private static final int MAX_ANNOTATION_LENGTH = 10 * 1024;

    /** Evaluates the policies for a request, and applies their bindings' actions to the failures. */
    public static ValidationResults evaluatePolicies(
            List<BoundPolicy<ValidatingPolicy>> policies, PolicyRequest request, ParamSource params) {
        return evaluatePolicies(policies, request, params, true);
    }

    /**
     * Like {@link #evaluatePolicies}, but evaluates only the message expressions of failed validations. The result differs only where
     * the others would exceed the cost budget.
     */
    public static ValidationResults evaluateWithLazyMessages(
            List<BoundPolicy<ValidatingPolicy>> policies, PolicyRequest request, ParamSource params) {
        return evaluatePolicies(policies, request, params, false);
    }

    private static ValidationResults evaluatePolicies(
            List<BoundPolicy<ValidatingPolicy>> policies,
            PolicyRequest request,
            ParamSource params,
            boolean allMessages) {
        ValidationResults results = new ValidationResults(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (BoundPolicy<ValidatingPolicy> each : policies) {
            results.evaluate(each, request, params, allMessages);
        }
        return results;
    }

    private void evaluate(
            BoundPolicy<ValidatingPolicy> bound, PolicyRequest request, ParamSource params, boolean allMessages) {
        Map<String, Set<String>> values = new LinkedHashMap<>();
        for (PolicyInvocation<ValidatingPolicy> invocation :
                PolicyInvocation.forRequest(List.of(bound), request, params)) {
            switch (invocation) {
                case PolicyInvocation.Misconfigured<ValidatingPolicy>(
                        ValidatingPolicy policy,
                        PolicyBinding binding,
                        String reason) -> {
                    if (!policy.ignoresFailures()) {
                        rejectWithError(policy, binding, reason);
                    }
                }
                case PolicyInvocation.Ready<ValidatingPolicy> ready -> {
                    PolicyDecision verdict = evaluateInvocation(ready, request, allMessages);
                    applyActions(ready.policy(), ready.binding(), verdict);
                    verdict.annotations()
                            .forEach(each -> values.computeIfAbsent(each.key(), key -> new LinkedHashSet<>())
                                    .add(truncate(each.value())));
                }
            }
        }
        values.forEach((key, all) ->
                annotations.add(new Annotation(bound.policy().name() + "/" + key, String.join(", ", all))));
    }

    private PolicyDecision evaluateInvocation(
            PolicyInvocation.Ready<ValidatingPolicy> invocation, PolicyRequest request, boolean allMessages) {
        ValidatingPolicy policy = invocation.policy();
        return switch (invocation.evaluateMatchConditions(request)) {
            case MatchConditionResult.Matched matched -> {
                evaluatedPolicies.add(policy.name());
                yield new ValidationEvaluator(policy, invocation.activation(request), allMessages).evaluate();
            }
            case MatchConditionResult.NotMatched notMatched -> PolicyDecision.EMPTY;
            case MatchConditionResult.Failed fail ->
                policy.ignoresFailures() ? PolicyDecision.EMPTY : PolicyDecision.failed(fail.reason());
        };
    }

    private void applyActions(ValidatingPolicy policy, PolicyBinding binding, PolicyDecision verdict) {
        for (Denial denial : verdict.denials()) {
            for (String action : binding.validationActions()) {
                switch (action) {
                    case "Deny" ->
                        rejections.add(new Rejection(
                                policy.name(),
                                binding.name(),
                                denial.message(),
                                denial.reason(),
                                denial.falseValidation()));
                    case "Warn" ->
                        warnings.add(
                                new Warning(policy.name(), binding.name(), denial.message(), denial.falseValidation()));
                    case "Audit" -> {
                        auditFailures.add(
                                new Warning(policy.name(), binding.name(), denial.message(), denial.falseValidation()));
                        annotations.add(
                                new Annotation(VALIDATION_FAILURE_ANNOTATION, formatAuditFailure(binding, denial)));
                    }
                    default -> throw new IllegalStateException("no such action: " + action);
                }
            }
        }
        verdict.failures().forEach(reason -> rejectWithError(policy, binding, reason));
    }

    private void rejectWithError(ValidatingPolicy policy, @Nullable PolicyBinding binding, String explanation) {
        rejections.add(new Rejection(
                policy.name(),
                binding == null ? "" : binding.name(),
                explanation,
                Reason.INVALID,
                OptionalInt.empty()));
    }

    private static String formatAuditFailure(PolicyBinding binding, Denial denial) {
        ObjectNode failure = Json.object()
                .put("message", denial.message())
                .put("policy", binding.policyName())
                .put("binding", binding.name())
                .put("expressionIndex", denial.index());
        ArrayNode actions = failure.putArray("validationActions");
        binding.validationActions().forEach(actions::add);
        return "[" + Json.text(failure) + "]";
    }

    private static String truncate(String value) {
        return value.length() > MAX_ANNOTATION_LENGTH ? value.substring(0, MAX_ANNOTATION_LENGTH) : value;
    }
}
