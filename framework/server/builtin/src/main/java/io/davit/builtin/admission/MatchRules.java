package io.davit.builtin.admission;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import io.davit.policy.PolicyCompiler;
import io.davit.policy.PolicyExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Validates the rules, selectors and conditions with which a webhook or policy matches requests. */
final class MatchRules {

    private static final int MAX_MATCH_CONDITIONS = 64;

    private MatchRules() {}

    /** Validates the {@code matchConstraints} of a policy or the {@code matchResources} of a binding. */
    static void validateMatchResources(Field match, FieldValidator fieldValidator) {
        fieldValidator.validateOneOf(match.get("matchPolicy"), "Equivalent", "Exact");
        fieldValidator.validateLabelSelector(match.get("namespaceSelector"));
        fieldValidator.validateLabelSelector(match.get("objectSelector"));
        for (String list : List.of("resourceRules", "excludeResourceRules")) {
            for (Field rule : match.get(list).items()) {
                validateResourceNameList(rule.get("resourceNames"), fieldValidator);
                validateRule(rule, fieldValidator);
            }
        }
    }

    static void setDefaults(ObjectNode match) {
        Defaulting.defaultStringIfAbsent(match, "matchPolicy", "Equivalent");
        Defaulting.ensureObject(match, "namespaceSelector");
        Defaulting.ensureObject(match, "objectSelector");
        for (String list : List.of("resourceRules", "excludeResourceRules")) {
            Defaulting.objectsInList(match, list).forEach(rule -> Defaulting.defaultStringIfAbsent(rule, "scope", "*"));
        }
    }

    private static void validateResourceNameList(Field names, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field name : names.items()) {
            List<String> problems = Names.pathSegment(name.text());
            if (!problems.isEmpty()) {
                fieldValidator.reportInvalidString(name, String.join(",", problems));
            }
            if (!seen.add(name.text())) {
                fieldValidator.errors().duplicate(name.path(), name.text());
            }
        }
    }

    static void validateRule(Field rule, FieldValidator fieldValidator) {
        Field operations = rule.get("operations");
        requireNonEmpty(operations, fieldValidator);
        rejectWildcardWithOtherValues(operations, "operations", fieldValidator);
        for (Field operation : operations.items()) {
            fieldValidator.validateOneOf(operation, "*", "CONNECT", "CREATE", "DELETE", "UPDATE");
        }
        requireNonEmpty(rule.get("apiGroups"), fieldValidator);
        rejectWildcardWithOtherValues(rule.get("apiGroups"), "API groups", fieldValidator);
        requireNonEmpty(rule.get("apiVersions"), fieldValidator);
        rejectWildcardWithOtherValues(rule.get("apiVersions"), "API versions", fieldValidator);
        rule.get("apiVersions").items().forEach(fieldValidator::requireNonEmpty);
        validateRuleResources(rule.get("resources"), fieldValidator);
        if (rule.get("scope").isPresent()) {
            fieldValidator.validateOneOf(rule.get("scope"), "*", "Cluster", "Namespaced");
        }
    }

    private static void requireNonEmpty(Field list, FieldValidator fieldValidator) {
        if (list.size() == 0) {
            fieldValidator.required(list);
        }
    }

    private static void rejectWildcardWithOtherValues(Field list, String description, FieldValidator fieldValidator) {
        if (list.size() > 1 && list.strings().contains("*")) {
            fieldValidator.invalid(list, "if '*' is present, must not specify other " + description);
        }
    }

    private static void validateRuleResources(Field resources, FieldValidator fieldValidator) {
        requireNonEmpty(resources, fieldValidator);
        Set<String> wildcardResources = new HashSet<>();
        Set<String> wildcardSubresources = new HashSet<>();
        boolean hasPlainResource = false;
        for (Field resource : resources.items()) {
            String[] parts = resource.text().split("/", 2);
            if (!fieldValidator.requireNonEmpty(resource)) {
                continue;
            }
            if (parts.length == 1) {
                hasPlainResource = !resource.textEquals("*");
                continue;
            }
            String messageSuffix = ", must not specify " + resource.text();
            if (wildcardResources.contains(parts[0])) {
                fieldValidator.reportInvalidString(resource, "if '" + parts[0] + "/*' is present" + messageSuffix);
            }
            if (wildcardSubresources.contains(parts[1])) {
                fieldValidator.reportInvalidString(resource, "if '*/" + parts[1] + "' is present" + messageSuffix);
            }
            if (parts[1].equals("*")) {
                wildcardResources.add(parts[0]);
            }
            if (parts[0].equals("*")) {
                wildcardSubresources.add(parts[1]);
            }
        }
        if (resources.size() > 1 && resources.strings().contains("*/*")) {
            fieldValidator.invalid(resources, "if '*/*' is present, must not specify other resources");
        }
        if (hasPlainResource && resources.strings().contains("*")) {
            fieldValidator.invalid(
                    resources, "if '*' is present, must not specify other resources without subresources");
        }
    }

    /** Rejects DELETE, which has no object to change. Errors are reported for the rules as a whole. */
    static void validateMutatingOperations(Field match, FieldValidator fieldValidator) {
        Field resourceRules = match.get("resourceRules");
        for (Field rule : resourceRules.items()) {
            for (Field operation : rule.get("operations").items()) {
                fieldValidator.validateOneOf(
                        operation.withPath(resourceRules.path().child("operations")),
                        "*",
                        "CONNECT",
                        "CREATE",
                        "UPDATE");
            }
        }
    }

    /**
     * @param expressions compiles the conditions, with the CEL variables that they may use
     */
    static void validateMatchConditions(Field conditions, PolicyCompiler expressions, FieldValidator fieldValidator) {
        if (conditions.size() > MAX_MATCH_CONDITIONS) {
            fieldValidator.errors().tooMany(conditions.path(), conditions.size(), MAX_MATCH_CONDITIONS);
        }
        Set<String> names = new HashSet<>();
        for (Field condition : conditions.items()) {
            Field expression = condition.get("expression");
            String text = expression.text().strip();
            if (text.isEmpty()) {
                fieldValidator.required(expression);
            } else {
                reportCompileError(expression, text, expressions.compileMatchCondition(text), fieldValidator);
            }
            Field name = condition.get("name");
            if (fieldValidator.requireNonEmpty(name)) {
                fieldValidator.validateQualifiedName(name);
                if (!names.add(name.text())) {
                    fieldValidator.errors().duplicate(name.path(), name.text());
                }
            }
        }
    }

    /** Reports the compile error of an expression, if there is one. */
    static void reportCompileError(
            Field field, String badValue, PolicyExpression compiled, FieldValidator fieldValidator) {
        if (compiled instanceof PolicyExpression.Invalid(String reason, boolean internal)) {
            if (internal) {
                fieldValidator.errors().internal(field.path(), reason);
            } else {
                fieldValidator.errors().invalid(field.path(), badValue, reason);
            }
        }
    }
}
