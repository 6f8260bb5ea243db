package io.davit.builtin.admission;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Labels;
import io.davit.policy.PolicyCompiler;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for ValidatingAdmissionPolicies. */
final class ValidatingPolicyStrategy extends PolicyStrategy {

    private static final String EMPTY_POLICY_MESSAGE = "validations or auditAnnotations must contain at least one item";
    private static final int MAX_AUDIT_ANNOTATIONS = 20;
    private static final int MAX_VALUE_EXPRESSION_LENGTH = 5 * 1024;

    ValidatingPolicyStrategy() {
        super(Trait.STATUS, Trait.GENERATION);
    }

    @Override
    void validate(ObjectNode object, Field old, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        PolicyCompiler expressions = PolicyCompiler.forValidatingPolicy(
                spec.get("paramKind").isPresent(), spec.get("variables").size() > 0);
        PolicyRules.validateSpec(spec, old.get("spec"), expressions, fieldValidator);
        Field validations = spec.get("validations");
        Field annotations = spec.get("auditAnnotations");
        if (validations.size() + annotations.size() == 0) {
            fieldValidator.required(validations, EMPTY_POLICY_MESSAGE);
            fieldValidator.required(annotations, EMPTY_POLICY_MESSAGE);
            return;
        }
        validations.items().forEach(validation -> validateValidationRule(validation, expressions, fieldValidator));
        if (annotations.size() > MAX_AUDIT_ANNOTATIONS) {
            fieldValidator
                    .errors()
                    .invalid(
                            annotations.path(),
                            formatAuditAnnotations(annotations),
                            "must not have more than " + MAX_AUDIT_ANNOTATIONS + " auditAnnotations");
        }
        Set<String> keys = new HashSet<>();
        for (Field annotation : annotations.items()) {
            validateAuditAnnotation(Meta.of(object).name(), annotation, expressions, fieldValidator);
            if (!keys.add(annotation.get("key").text())) {
                errors.duplicate(
                        annotation.get("key").path(), annotation.get("key").text());
            }
        }
    }

    /**
     * Formats audit annotations for error messages as kube-apiserver does, with Go field names instead of JSON names.
     */
    private static ArrayNode formatAuditAnnotations(Field annotations) {
        ArrayNode result = Json.array();
        for (Field annotation : annotations.items()) {
            result.addObject()
                    .put("Key", annotation.get("key").text())
                    .put("ValueExpression", annotation.get("valueExpression").text());
        }
        return result;
    }

    private static void validateValidationRule(
            Field validation, PolicyCompiler expressions, FieldValidator fieldValidator) {
        Field expression = validation.get("expression");
        if (expression.text().isBlank()) {
            fieldValidator.required(expression, PolicyRules.MISSING_EXPRESSION_MESSAGE);
        } else {
            MatchRules.reportCompileError(
                    expression, expression.text(), expressions.compileValidation(expression.text()), fieldValidator);
        }
        Field messageExpression = validation.get("messageExpression");
        validateNotBlank(messageExpression, fieldValidator);
        if (!messageExpression.text().isBlank()) {
            MatchRules.reportCompileError(
                    messageExpression,
                    messageExpression.text(),
                    expressions.compileMessage(messageExpression.text()),
                    fieldValidator);
        }
        Field message = validation.get("message");
        validateNotBlank(message, fieldValidator);
        if (message.text().strip().indexOf('\n') >= 0) {
            fieldValidator.invalid(message, "must not contain line breaks");
        }
        if (validation.get("reason").isPresent()) {
            fieldValidator.validateOneOf(validation.get("reason"), "Forbidden", "Invalid", "RequestEntityTooLarge");
        }
    }

    private static void validateNotBlank(Field field, FieldValidator fieldValidator) {
        if (!field.isZeroValue() && field.text().isBlank()) {
            fieldValidator.invalid(field, "must be non-empty if specified");
        }
    }

    private static void validateAuditAnnotation(
            String policy, Field annotation, PolicyCompiler expressions, FieldValidator fieldValidator) {
        String key = policy + "/" + annotation.get("key").text();
        Labels.key(key)
                .forEach(problem ->
                        fieldValidator.errors().invalid(annotation.get("key").path(), key, problem));
        Field value = annotation.get("valueExpression");
        String text = value.text().strip();
        if (text.isEmpty()) {
            fieldValidator.required(value, "valueExpression is not specified");
        } else if (text.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_EXPRESSION_LENGTH) {
            fieldValidator.required(value, "must not exceed " + MAX_VALUE_EXPRESSION_LENGTH + " bytes in length");
        } else {
            MatchRules.reportCompileError(
                    value, value.text(), expressions.compileAuditAnnotation(text), fieldValidator);
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field status = Field.of(object).get("status");
        for (Field warning : status.get("typeChecking", "expressionWarnings").items()) {
            fieldValidator.requireNonEmpty(warning.get("warning"));
            fieldValidator.requireNonEmpty(warning.get("fieldRef"));
        }
        fieldValidator.validateConditions(status.get("conditions"));
    }
}
