package io.davit.admission.verdict;

import io.davit.admission.known.EvictedReads;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.verdict.Result.Cause;
import io.davit.admission.verdict.Result.Violation;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.Reason;
import io.davit.model.selector.LabelSelector;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyBinding;
import io.davit.policy.PolicyInvocation;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ResourceRule;
import io.davit.policy.ValidatingPolicy;
import io.davit.policy.ValidationResults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A CEL or Java validating policy with its bindings. */
sealed interface Validator {

    String name();

    MatchConstraints constraints();

    PolicyOptions options();

    /** Returns null if the policy does not match the request. */
    @Nullable
    ResultBeforeExceptions evaluate(PolicyRequest request, ParamResolver resolver);

    /**
     * Returns the request that the policy evaluates: a pod's creation if it checks the request's pod template and does
     * not match the workload itself, and otherwise the request.
     */
    default PolicyRequest effectiveRequest(PolicyRequest request) {
        return request;
    }

    /** Returns the {@link OffendingValues} of a violation, or empty if they are unknown. */
    default Optional<List<List<JsonNode>>> findOffendingValues(
            Violation violation, PolicyRequest request, ParamResolver resolver) {
        return Optional.empty();
    }

    /** A {@link Result} before exceptions are applied. */
    record ResultBeforeExceptions(List<Violation> violations, Map<String, String> annotations) {

        static final ResultBeforeExceptions EMPTY = new ResultBeforeExceptions(List.of(), Map.of());
    }

    /** @param constraints the policy's own, and those of the workloads whose templates it checks */
    record CelValidator(BoundPolicy<ValidatingPolicy> boundPolicy, PolicyOptions options, MatchConstraints constraints)
            implements Validator {

        static CelValidator of(BoundPolicy<ValidatingPolicy> bound, PolicyOptions options) {
            ValidatingPolicy policy = bound.policy();
            return new CelValidator(
                    new BoundPolicy<>(
                            policy.withVariables(options.bindVariables(policy.variables())), bound.bindings()),
                    options,
                    options.addWorkloadRules(policy.matchConstraints()));
        }

        @Override
        public String name() {
            return boundPolicy.policy().name();
        }

        @Override
        public PolicyRequest effectiveRequest(PolicyRequest request) {
            for (int i = 0; i < options.workloads().size(); i++) {
                PolicyRequest pod = options.workloads().get(i).podCreateRequest(request);
                if (pod != null) {
                    return boundPolicy.policy().matchConstraints().match(request) == null ? pod : request;
                }
            }
            return request;
        }

        @Override
        public @Nullable ResultBeforeExceptions evaluate(PolicyRequest request, ParamResolver resolver) {
            ParamResolver reads = resolver.forNewEvaluation();
            PolicyRequest prepared = prepare(request, reads);
            ValidationResults results =
                    ValidationResults.evaluateWithLazyMessages(List.of(boundPolicy), prepared, reads);
            if (results.rejections().isEmpty()
                    && results.warnings().isEmpty()
                    && results.annotations().isEmpty()) {
                return results.evaluatedPolicies().isEmpty() ? null : ResultBeforeExceptions.EMPTY;
            }
            List<Violation> violations = new ArrayList<>();
            results.rejections().forEach(each -> violations.addAll(toViolations(each, reads.evictedReads())));
            results.warnings().forEach(each -> violations.add(toViolation(Action.Warn, each, reads.evictedReads())));
            results.auditFailures()
                    .forEach(each -> violations.add(toViolation(Action.Audit, each, reads.evictedReads())));
            if (prepared instanceof ImageSignatures.VerifyingRequest images) {
                violations.replaceAll(images::classify);
            }
            Map<String, String> annotations = new LinkedHashMap<>();
            results.annotations().forEach(each -> annotations.put(each.key(), each.value()));
            annotations.remove(ValidationResults.VALIDATION_FAILURE_ANNOTATION);
            return new ResultBeforeExceptions(violations, annotations);
        }

        private PolicyRequest prepare(PolicyRequest request, ParamResolver resolver) {
            return options.withVariables(
                    options.usesLimitRanges() ? LimitRanges.applyToTemplate(request, resolver) : request, resolver);
        }

        @Override
        public Optional<List<List<JsonNode>>> findOffendingValues(
                Violation violation, PolicyRequest request, ParamResolver resolver) {
            OffendingValues values = options.offendingValues();
            if (values == null || violation.validation().isEmpty()) {
                return Optional.empty();
            }
            PolicyRequest prepared = prepare(request, resolver);
            return values.find(
                    violation.validation().getAsInt(),
                    PolicyInvocation.forRequest(List.of(boundPolicy), prepared, resolver),
                    prepared);
        }

        /** A misconfigured binding denies regardless of its actions, but evicted parameters must not make an Audit policy deny. */
        private List<Violation> toViolations(ValidationResults.Rejection rejection, EvictedReads reads) {
            return findUnevaluatedBinding(rejection.binding(), reads)
                    .map(binding -> binding.validationActions().stream()
                            .map(action -> new Violation(
                                    Action.valueOf(action),
                                    rejection.explanation(),
                                    rejection.reason(),
                                    Cause.EVICTED_OBJECTS))
                            .toList())
                    .orElseGet(() -> List.of(new Violation(
                            Action.Deny,
                            rejection.explanation(),
                            rejection.reason(),
                            Cause.POLICY,
                            rejection.validation())));
        }

        private Violation toViolation(Action action, ValidationResults.Warning failure, EvictedReads reads) {
            Cause cause =
                    findUnevaluatedBinding(failure.binding(), reads).isPresent() ? Cause.EVICTED_OBJECTS : Cause.POLICY;
            return new Violation(action, failure.reason(), Reason.INVALID, cause, failure.validation());
        }

        /** A policy that ignores failures reports only the validations that it could evaluate. */
        private Optional<PolicyBinding> findUnevaluatedBinding(String name, EvictedReads reads) {
            return boundPolicy.policy().ignoresFailures()
                    ? Optional.empty()
                    : boundPolicy.bindings().stream()
                            .filter(binding -> binding.name().equals(name) && reads.affects(binding))
                            .findFirst();
        }
    }

    record JavaValidator(JavaPolicy policy, MatchConstraints constraints, List<PolicyBinding> bindings)
            implements Validator {

        static JavaValidator of(JavaPolicy policy, List<PolicyBinding> bindings) {
            GroupVersionResource resource = policy.resource();
            ResourceRule rule = new ResourceRule(
                    List.of("CREATE", "UPDATE"),
                    List.of(resource.group()),
                    List.of(resource.version()),
                    List.of(resource.resource()),
                    "*",
                    List.of());
            LabelSelector all = LabelSelector.everything();
            return new JavaValidator(policy, new MatchConstraints(List.of(rule), List.of(), true, all, all), bindings);
        }

        @Override
        public String name() {
            return policy.name();
        }

        @Override
        public PolicyOptions options() {
            return PolicyOptions.NONE;
        }

        @Override
        public @Nullable ResultBeforeExceptions evaluate(PolicyRequest request, ParamResolver resolver) {
            MatchedVersion matchedVersion = constraints.match(request);
            ObjectNode object = matchedVersion == null ? null : request.object(matchedVersion);
            if (matchedVersion == null || object == null) {
                return null;
            }
            List<Action> actions = bindings.stream()
                    .filter(binding -> binding.matchResources().match(request) != null)
                    .flatMap(binding -> binding.validationActions().stream())
                    .distinct()
                    .map(Action::valueOf)
                    .toList();
            if (actions.isEmpty()) {
                return null;
            }
            List<String> unavailable = policy.reads().stream()
                    .flatMap(kind -> resolver.clusterObjects().unavailable(new RequiredObjects(kind, "")).stream())
                    .toList();
            List<String> messages = unavailable.isEmpty()
                    ? policy.violations(object, request.oldObject(matchedVersion), resolver.clusterObjects())
                    : unavailable;
            Cause cause = unavailable.isEmpty() ? Cause.POLICY : Cause.EVICTED_OBJECTS;
            return new ResultBeforeExceptions(
                    messages.stream()
                            .flatMap(message -> actions.stream()
                                    .map(action -> new Violation(action, message, Reason.INVALID, cause)))
                            .toList(),
                    Map.of());
        }
    }
}
