package io.davit.admission.verdict;

import io.davit.model.selector.Requirement;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.Policy;
import io.davit.policy.PolicyBinding;
import io.davit.policy.PolicyExpression;
import io.davit.policy.ResourceRule;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes the requests to which one binding of a policy applies.
 *
 * @param templates the workloads to whose pod templates it also applies
 * @param matchConditions the expressions of the match conditions
 * @param failsClosed whether it rejects a request that it cannot evaluate
 * @param rejectsOnError whether it rejects a request for which a match condition fails, unless that is exempt or a {@link CleanupUpdates}
 */
public record PolicyScope(
        MatchConstraints policyConstraints,
        MatchConstraints bindingConstraints,
        List<PodTemplateRule> templates,
        List<String> matchConditions,
        List<PolicyException> exceptions,
        boolean failsClosed,
        boolean rejectsOnError) {

    /** @param path the JSON pointer to the pod template in the objects that the rule matches */
    public record PodTemplateRule(ResourceRule rule, String path) {}

    static Stream<PolicyScope> of(Validator validator, List<PolicyException> exceptions) {
        return switch (validator) {
            case Validator.CelValidator cel -> of(cel.boundPolicy(), cel.options(), exceptions);
            case Validator.JavaValidator java ->
                java.bindings().stream()
                        .map(binding -> new PolicyScope(
                                java.constraints(),
                                binding.matchResources(),
                                List.of(),
                                List.of(),
                                exceptions,
                                hasDenyAction(binding),
                                false));
        };
    }

    static Stream<PolicyScope> of(BoundPolicy<?> bound, PolicyOptions options, List<PolicyException> exceptions) {
        Policy policy = bound.policy();
        List<PodTemplateRule> templates = options.workloads().stream()
                .map(each -> new PodTemplateRule(
                        each.toResourceRule(), each.templatePointer().toString()))
                .toList();
        List<String> conditions = policy.matchConditions().stream()
                .map(each -> each instanceof PolicyExpression.Compiled compiled ? compiled.source() : "true")
                .toList();
        boolean strict = policy.paramKind() == null && !options.allowsExistingViolations();
        return bound.bindings().stream().map(binding -> {
            boolean failsClosed =
                    !policy.ignoresFailures() && (policy instanceof MutatingPolicy || hasDenyAction(binding));
            return new PolicyScope(
                    policy.matchConstraints(),
                    binding.matchResources(),
                    templates,
                    conditions,
                    exceptions,
                    failsClosed,
                    failsClosed && strict);
        });
    }

    private static boolean hasDenyAction(PolicyBinding binding) {
        return binding.validationActions().contains(Action.Deny.name());
    }

    /** Returns the rules of the policy and of its templates. */
    public List<ResourceRule> rules() {
        return Stream.concat(
                        policyConstraints.rules().stream(), templates.stream().map(PodTemplateRule::rule))
                .toList();
    }

    /** Returns what the namespace selectors require of the namespace's name. */
    public List<Requirement> namespaceNameRequirements() {
        return namespaceRequirements()
                .filter(each -> each.key().equals(Selectors.NAMESPACE_NAME_LABEL))
                .toList();
    }

    /** Returns what the namespace selectors require of the namespace's other labels. */
    public List<Requirement> namespaceLabelRequirements() {
        return namespaceRequirements()
                .filter(each -> !each.key().equals(Selectors.NAMESPACE_NAME_LABEL))
                .toList();
    }

    private Stream<Requirement> namespaceRequirements() {
        return Stream.of(policyConstraints, bindingConstraints)
                .flatMap(each -> each.namespaceSelector().requirements().stream());
    }
}
