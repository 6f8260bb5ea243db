package io.davit.builtin.admission;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.cel.Escaping;
import io.davit.model.name.Names;
import io.davit.policy.PolicyCompiler;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation shared by validating and mutating admission policies. */
final class PolicyRules {

    static final String MISSING_EXPRESSION_MESSAGE = "expression is not specified";

    private PolicyRules() {}

    static void setDefaults(ObjectNode spec) {
        Defaulting.defaultStringIfAbsent(spec, "failurePolicy", "Fail");
        if (spec.get("matchConstraints") instanceof ObjectNode match) {
            MatchRules.setDefaults(match);
        }
    }

    /**
     * Validates the fields that both policy kinds have.
     *
     * @param expressions receives the declarations of the policy's variables
     * @param old the previous spec, whose unchanged match conditions are not revalidated; absent on create
     */
    static void validateSpec(Field spec, Field old, PolicyCompiler expressions, FieldValidator fieldValidator) {
        fieldValidator.validateOneOf(spec.get("failurePolicy"), "Fail", "Ignore");
        if (spec.get("paramKind").isPresent()) {
            validateParamKind(spec.get("paramKind"), fieldValidator);
        }
        Field match = spec.get("matchConstraints");
        if (match.isAbsent()) {
            fieldValidator.required(match);
        } else {
            MatchRules.validateMatchResources(match, fieldValidator);
            if (match.get("resourceRules").size() == 0) {
                fieldValidator.required(match.get("resourceRules"));
            }
            if (expressions.isMutating()) {
                MatchRules.validateMutatingOperations(match, fieldValidator);
            }
        }
        boolean unchanged = old.isPresent()
                && spec.get("paramKind").semanticallyEquals(old.get("paramKind"))
                && spec.get("matchConditions").semanticallyEquals(old.get("matchConditions"));
        if (!unchanged) {
            MatchRules.validateMatchConditions(spec.get("matchConditions"), expressions, fieldValidator);
        }
        spec.get("variables").items().forEach(variable -> validateVariable(variable, expressions, fieldValidator));
    }

    private static void validateVariable(Field variable, PolicyCompiler expressions, FieldValidator fieldValidator) {
        Field name = variable.get("name");
        if (name.text().isBlank()) {
            fieldValidator.required(name, "name is not specified");
        } else if (!Escaping.isIdentifier(name.text())) {
            fieldValidator.reportInvalidString(name, "must be a valid CEL identifier");
        }
        Field expression = variable.get("expression");
        if (expression.text().isBlank()) {
            fieldValidator.required(expression, MISSING_EXPRESSION_MESSAGE);
        } else {
            MatchRules.reportCompileError(
                    expression,
                    expression.text(),
                    expressions.compileVariable(name.text(), expression.text()),
                    fieldValidator);
        }
    }

    private static void validateParamKind(Field kind, FieldValidator fieldValidator) {
        Field version = kind.get("apiVersion");
        if (fieldValidator.requireNonEmpty(version)) {
            String[] parts = version.text().split("/", -1);
            if (parts.length > 2) {
                fieldValidator.reportInvalidString(version, "unexpected GroupVersion string: " + version.text());
            } else {
                validateGroupAndVersion(version, parts, fieldValidator);
            }
        }
        if (fieldValidator.requireNonEmpty(kind.get("kind"))) {
            List<String> problems = Names.dns1035Label(kind.get("kind").text().toLowerCase(Locale.ROOT));
            if (!problems.isEmpty()) {
                fieldValidator.reportInvalidString(
                        kind.get("kind"),
                        "may have mixed case, but should otherwise match: " + String.join(", ", problems));
            }
        }
    }

    private static void validateGroupAndVersion(Field version, String[] parts, FieldValidator fieldValidator) {
        if (parts.length == 2 && !parts[0].isEmpty()) {
            List<String> problems = Names.dns1123Subdomain(parts[0]);
            if (!problems.isEmpty()) {
                fieldValidator.errors().invalid(version.path(), parts[0], String.join(",", problems));
            }
        }
        String last = parts[parts.length - 1];
        if (last.isEmpty()) {
            fieldValidator.reportInvalidString(version, "version must be specified");
            return;
        }
        List<String> problems = Names.dns1035Label(last);
        if (!problems.isEmpty()) {
            fieldValidator.errors().invalid(version.path(), last, String.join(",", problems));
        }
    }
}
