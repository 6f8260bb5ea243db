package io.davit.policy;

import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.policy.Verdict.Denial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The combined results of all validating policies for one request.
 *
 * @param refusals the denials; empty if the request is admitted
 * @param warnings the warnings for the client
 * @param audited the failed validations of bindings with the {@code Audit} action
 * @param annotations the audit annotations
 * @param evaluated the names of the policies that matched
 */
public record ValidationResults(
        List<Refusal> refusals,
        List<Warning> warnings,
        List<Warning> audited,
        List<Annotation> annotations,
        List<String> evaluated) {

    /**
     * A reason to deny the request.
     *
     * @param binding empty if the policy itself is misconfigured
     */
    public record Refusal(String policy, String binding, String why, Reason reason) {

        public String message() {
            String with = binding.isEmpty() ? "" : " with binding '" + binding + "'";
            return "ValidatingAdmissionPolicy '" + policy + "'" + with + " denied request: " + why;
        }
    }

    /** A failed validation that does not deny the request. */
    public record Warning(String policy, String binding, String why) {

        public String message() {
            return "Validation failed for ValidatingAdmissionPolicy '" + policy + "' with binding '" + binding + "': "
                    + why;
        }
    }

    public record Annotation(String key, String value) {}

    /** The audit annotation key for {@link #audited} failures. */
    public static final String FAILURE = "validation.policy.admission.k8s.io/validation_failure";

    private static final int LONGEST_ANNOTATION = 10 * 1024;

    /** Evaluates the policies for a request, and applies their bindings' actions to the failures. */
    public static ValidationResults of(
            List<BoundPolicy<ValidatingPolicy>> policies, PolicyRequest request, ParamSource params) {
        return of(policies, request, params, true);
    }

    /**
     * Like {@link #of}, but evaluates only the message expressions of failed validations. The result differs only where
     * the others would exceed the cost budget.
     */
    public static ValidationResults withLazyMessages(
            List<BoundPolicy<ValidatingPolicy>> policies, PolicyRequest request, ParamSource params) {
        return of(policies, request, params, false);
    }

    private static ValidationResults of(
            List<BoundPolicy<ValidatingPolicy>> policies,
            PolicyRequest request,
            ParamSource params,
            boolean allMessages) {
        ValidationResults results = new ValidationResults(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (BoundPolicy<ValidatingPolicy> each : policies) {
            results.judge(each, request, params, allMessages);
        }
        return results;
    }

    private void judge(
            BoundPolicy<ValidatingPolicy> bound, PolicyRequest request, ParamSource params, boolean allMessages) {
        Map<String, Set<String>> values = new LinkedHashMap<>();
        for (Invocation<ValidatingPolicy> invocation : Invocation.all(List.of(bound), request, params)) {
            switch (invocation) {
                case Invocation.Impossible<ValidatingPolicy>(
                        ValidatingPolicy policy,
                        PolicyBinding binding,
                        String why) -> {
                    if (!policy.ignoresFailures()) {
                        refuse(policy, binding, why, Reason.INVALID);
                    }
                }
                case Invocation.Ready<ValidatingPolicy> ready -> {
                    Verdict verdict = verdict(ready, request, allMessages);
                    follow(ready.policy(), ready.binding(), verdict);
                    verdict.annotations()
                            .forEach(each -> values.computeIfAbsent(each.key(), key -> new LinkedHashSet<>())
                                    .add(shortened(each.value())));
                }
            }
        }
        values.forEach((key, all) ->
                annotations.add(new Annotation(bound.policy().name() + "/" + key, String.join(", ", all))));
    }

    private Verdict verdict(Invocation.Ready<ValidatingPolicy> invocation, PolicyRequest request, boolean allMessages) {
        ValidatingPolicy policy = invocation.policy();
        return switch (invocation.conditions(request)) {
            case MatchConditionResult.Hold hold -> {
                evaluated.add(policy.name());
                yield new ValidationRun(policy, invocation.names(request), allMessages).judge();
            }
            case MatchConditionResult.DoNotHold doNotHold -> Verdict.NOTHING;
            case MatchConditionResult.Fail fail ->
                policy.ignoresFailures() ? Verdict.NOTHING : Verdict.failed(fail.why());
        };
    }

    private void follow(ValidatingPolicy policy, PolicyBinding binding, Verdict verdict) {
        for (Denial denial : verdict.denials()) {
            for (String action : binding.actions()) {
                switch (action) {
                    case "Deny" -> refuse(policy, binding, denial.message(), denial.reason());
                    case "Warn" -> warnings.add(new Warning(policy.name(), binding.name(), denial.message()));
                    case "Audit" -> {
                        audited.add(new Warning(policy.name(), binding.name(), denial.message()));
                        annotations.add(new Annotation(FAILURE, failure(binding, denial)));
                    }
                    default -> throw new IllegalStateException("no such action: " + action);
                }
            }
        }
        verdict.failures().forEach(why -> refuse(policy, binding, why, Reason.INVALID));
    }

    private void refuse(ValidatingPolicy policy, @Nullable PolicyBinding binding, String why, Reason reason) {
        refusals.add(new Refusal(policy.name(), binding == null ? "" : binding.name(), why, reason));
    }

    private static String failure(PolicyBinding binding, Denial denial) {
        ObjectNode failure = Json.object()
                .put("message", denial.message())
                .put("policy", binding.policy())
                .put("binding", binding.name())
                .put("expressionIndex", denial.index());
        ArrayNode actions = failure.putArray("validationActions");
        binding.actions().forEach(actions::add);
        return "[" + Json.text(failure) + "]";
    }

    private static String shortened(String value) {
        return value.length() > LONGEST_ANNOTATION ? value.substring(0, LONGEST_ANNOTATION) : value;
    }
}
