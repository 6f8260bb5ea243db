package io.davit.admission.verdict;

import io.davit.admission.known.ParamResolver;
import io.davit.admission.verdict.Result.Violation;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.Reason;
import io.davit.model.selector.LabelSelector;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyBinding;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ResourceRule;
import io.davit.policy.ValidatingPolicy;
import io.davit.policy.ValidationResults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A CEL or Java validating policy with its bindings. */
sealed interface Validator {

    String name();

    MatchConstraints constraints();

    /** Returns null if the policy does not match the request. */
    @Nullable
    Said evaluate(PolicyRequest request, ParamResolver known);

    /** A {@link Result} before exceptions are applied. */
    record Said(List<Violation> violations, Map<String, String> annotations) {

        static final Said NOTHING = new Said(List.of(), Map.of());
    }

    record InCel(BoundPolicy<ValidatingPolicy> bound) implements Validator {

        @Override
        public String name() {
            return bound.policy().name();
        }

        @Override
        public MatchConstraints constraints() {
            return bound.policy().constraint();
        }

        @Override
        public @Nullable Said evaluate(PolicyRequest request, ParamResolver known) {
            ValidationResults found = ValidationResults.of(List.of(bound), request, known);
            if (found.refusals().isEmpty()
                    && found.warnings().isEmpty()
                    && found.annotations().isEmpty()) {
                return found.evaluated().isEmpty() ? null : Said.NOTHING;
            }
            List<Violation> violations = new ArrayList<>();
            found.refusals().forEach(each -> violations.add(new Violation(Action.Deny, each.why(), each.reason())));
            found.warnings().forEach(each -> violations.add(new Violation(Action.Warn, each.why(), Reason.INVALID)));
            found.audited().forEach(each -> violations.add(new Violation(Action.Audit, each.why(), Reason.INVALID)));
            Map<String, String> annotations = new LinkedHashMap<>();
            found.annotations().forEach(each -> annotations.put(each.key(), each.value()));
            annotations.remove(ValidationResults.FAILURE);
            return new Said(violations, annotations);
        }
    }

    record InJava(JavaPolicy policy, MatchConstraints constraints, List<PolicyBinding> bindings) implements Validator {

        static InJava of(JavaPolicy policy, List<PolicyBinding> bindings) {
            GroupVersionResource resource = policy.resource();
            ResourceRule rule = new ResourceRule(
                    List.of("CREATE", "UPDATE"),
                    List.of(resource.group()),
                    List.of(resource.version()),
                    List.of(resource.resource()),
                    "*",
                    List.of());
            LabelSelector all = LabelSelector.everything();
            return new InJava(policy, new MatchConstraints(List.of(rule), List.of(), true, all, all), bindings);
        }

        @Override
        public String name() {
            return policy.name();
        }

        @Override
        public @Nullable Said evaluate(PolicyRequest request, ParamResolver known) {
            MatchedVersion as = constraints.match(request);
            ObjectNode object = as == null ? null : request.object(as);
            if (as == null || object == null) {
                return null;
            }
            List<Action> actions = bindings.stream()
                    .filter(binding -> binding.constraint().match(request) != null)
                    .flatMap(binding -> binding.actions().stream())
                    .distinct()
                    .map(Action::valueOf)
                    .toList();
            if (actions.isEmpty()) {
                return null;
            }
            return new Said(
                    policy.violations(object, request.oldObject(as), known.others()).stream()
                            .flatMap(message ->
                                    actions.stream().map(action -> new Violation(action, message, Reason.INVALID)))
                            .toList(),
                    Map.of());
        }
    }
}
