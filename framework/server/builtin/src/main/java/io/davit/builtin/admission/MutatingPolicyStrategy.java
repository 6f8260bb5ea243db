package io.davit.builtin.admission;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.policy.PolicyCompiler;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for MutatingAdmissionPolicies. */
final class MutatingPolicyStrategy extends PolicyStrategy {

    MutatingPolicyStrategy() {
        super(Trait.GENERATION);
    }

    @Override
    void validate(ObjectNode object, Field old, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        PolicyCompiler expressions =
                PolicyCompiler.forMutatingPolicy(spec.get("paramKind").isPresent());
        PolicyRules.validateSpec(spec, old.get("spec"), expressions, fieldValidator);
        if (spec.get("mutations").size() == 0) {
            fieldValidator.required(spec.get("mutations"), "mutations must contain at least one item");
        }
        spec.get("mutations").items().forEach(mutation -> validateMutation(mutation, expressions, fieldValidator));
        if (fieldValidator.requireNonEmpty(spec.get("reinvocationPolicy"))) {
            fieldValidator.validateOneOf(spec.get("reinvocationPolicy"), "IfNeeded", "Never");
        }
    }

    private static void validateMutation(Field mutation, PolicyCompiler expressions, FieldValidator fieldValidator) {
        Field type = mutation.get("patchType");
        if (!fieldValidator.requireNonEmpty(type)
                || !fieldValidator.validateOneOf(type, "ApplyConfiguration", "JSONPatch")) {
            return;
        }
        boolean isApplyConfiguration = type.textEquals("ApplyConfiguration");
        String patchField = isApplyConfiguration ? "applyConfiguration" : "jsonPatch";
        String other = isApplyConfiguration ? "jsonPatch" : "applyConfiguration";
        Field patch = mutation.get(patchField);
        if (patch.isAbsent()) {
            fieldValidator.required(patch, "must be specified when patchType is " + type.text());
        } else {
            validateExpression(patch.get("expression"), isApplyConfiguration, expressions, fieldValidator);
        }
        if (mutation.get(other).isPresent()) {
            fieldValidator
                    .errors()
                    .invalid(
                            mutation.get(other).path(),
                            "{" + other + "}",
                            "must not be specified when patchType is " + type.text());
        }
    }

    private static void validateExpression(
            Field expression, boolean isApplyConfiguration, PolicyCompiler expressions, FieldValidator fieldValidator) {
        String text = expression.text().strip();
        if (text.isEmpty()) {
            fieldValidator.required(expression);
        } else {
            MatchRules.reportCompileError(
                    expression,
                    text,
                    isApplyConfiguration
                            ? expressions.compileApplyConfiguration(text)
                            : expressions.compileJsonPatch(text),
                    fieldValidator);
        }
    }
}
