package io.davit.builtin.limits;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldPath;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Validates the scopes of a ResourceQuota.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-scopes">Quota scopes</a>
 */
final class QuotaScopes {

    private static final Set<String> POD_COUNT_RESOURCES = Set.of("pods");
    private static final Set<String> POD_COMPUTE_RESOURCES =
            Set.of("pods", "cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory");
    private static final Set<String> PVC_RESOURCES = Set.of("persistentvolumeclaims", "requests.storage");
    private static final String UNSUPPORTED_SCOPE_MESSAGE = "unsupported scope applied to resource";
    private static final String MUST_USE_EXISTS_MESSAGE =
            "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating,"
                    + " ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or"
                    + " ResourceQuotaScopeCrossNamespacePodAffinity";
    private static final Map<String, Set<String>> RESOURCES_BY_SCOPE = Map.of(
            "BestEffort", POD_COUNT_RESOURCES,
            "NotBestEffort", POD_COMPUTE_RESOURCES,
            "Terminating", POD_COMPUTE_RESOURCES,
            "NotTerminating", POD_COMPUTE_RESOURCES,
            "PriorityClass", POD_COMPUTE_RESOURCES,
            "CrossNamespacePodAffinity", POD_COMPUTE_RESOURCES,
            "VolumeAttributesClass", PVC_RESOURCES);

    private static final List<List<String>> CONFLICTING_SCOPES =
            List.of(List.of("BestEffort", "NotBestEffort"), List.of("Terminating", "NotTerminating"));

    private QuotaScopes() {}

    static void validateScopes(Field spec, FieldValidator fieldValidator) {
        Field scopes = spec.get("scopes");
        for (String scope : scopes.strings()) {
            if (!RESOURCES_BY_SCOPE.containsKey(scope)) {
                fieldValidator.invalid(scopes, "unsupported scope");
            }
            findUnsupportedResources(scope, spec.get("hard"))
                    .forEach(each -> fieldValidator.invalid(scopes, UNSUPPORTED_SCOPE_MESSAGE));
        }
        findConflictingScopes(scopes.strings()).forEach(each -> fieldValidator.invalid(scopes, "conflicting scopes"));
        validateScopeSelector(spec, fieldValidator);
    }

    private static void validateScopeSelector(Field spec, FieldValidator fieldValidator) {
        Field selector = spec.get("scopeSelector");
        Field expressions = selector.get("matchExpressions");
        for (Field expression : expressions.items()) {
            Field scope =
                    expression.get("scopeName").withPath(expressions.path().child("scopeName"));
            if (!RESOURCES_BY_SCOPE.containsKey(scope.text())) {
                fieldValidator.reportInvalidString(scope, "unsupported scope");
            }
            findUnsupportedResources(scope.text(), spec.get("hard"))
                    .forEach(each -> fieldValidator
                            .errors()
                            .invalid(
                                    expressions.path(),
                                    GoStructFormat.format("ScopeSelector", selector.value()),
                                    UNSUPPORTED_SCOPE_MESSAGE));
            validateOperator(expression, expressions.path(), fieldValidator);
        }
        List<String> scopes = expressions.items().stream()
                .map(expression -> expression.get("scopeName").text())
                .toList();
        findConflictingScopes(scopes)
                .forEach(each -> fieldValidator
                        .errors()
                        .invalid(
                                expressions.path(),
                                GoStructFormat.format("ScopeSelector", selector.value()),
                                "conflicting scopes"));
    }

    private static void validateOperator(Field expression, FieldPath path, FieldValidator fieldValidator) {
        Field operator = expression.get("operator").withPath(path.child("operator"));
        Field values = expression.get("values").withPath(path.child("values"));
        boolean selected = List.of("PriorityClass", "VolumeAttributesClass")
                .contains(expression.get("scopeName").text());
        boolean supported =
                RESOURCES_BY_SCOPE.containsKey(expression.get("scopeName").text());
        if (supported && !selected && !operator.textEquals("Exists")) {
            fieldValidator.reportInvalidString(operator, MUST_USE_EXISTS_MESSAGE);
        }
        switch (operator.text()) {
            case "In", "NotIn" -> {
                if (values.size() == 0) {
                    fieldValidator.required(
                            values, "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (values.size() > 0) {
                    fieldValidator.invalid(
                            values, "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector");
                }
            }
            default -> fieldValidator.reportInvalidString(operator, "not a valid selector operator");
        }
    }

    /** Returns the limited resources that the scope does not support. */
    private static List<String> findUnsupportedResources(String scope, Field hard) {
        Set<String> supported = RESOURCES_BY_SCOPE.get(scope);
        return hard.entries().stream()
                .map(Field.Entry::key)
                .filter(ResourceNames::isQuotaResource)
                .filter(name -> supported != null && !supported.contains(name))
                .toList();
    }

    private static List<List<String>> findConflictingScopes(List<String> scopes) {
        return CONFLICTING_SCOPES.stream().filter(scopes::containsAll).toList();
    }
}
