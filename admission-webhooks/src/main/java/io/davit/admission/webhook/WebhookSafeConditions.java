package io.davit.admission.webhook;

import static io.davit.admission.webhook.CelExpressions.TRUE;
import static io.davit.admission.webhook.CelExpressions.and;
import static io.davit.admission.webhook.CelExpressions.in;
import static io.davit.admission.webhook.CelExpressions.or;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.verdict.PolicyScope;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which match conditions of a policy a webhook can have. One that the API server cannot compile would invalidate
 * the whole configuration, and one that fails there rejects the request even though the service is up.
 */
final class WebhookSafeConditions {

    private static final int MAX_LENGTH = 2_000;

    /** Functions of the oldest supported Kubernetes version. */
    private static final Set<String> WEBHOOK_SAFE_FUNCTIONS = Set.of(
            "all contains dyn endsWith exists exists_one filter has hasValue in int lowerAscii map matches orValue size split startsWith string value"
                    .split(" "));

    private static final Pattern STRING_LITERAL_PATTERN = Pattern.compile("'[^'\\\\]*'|\"[^\"\\\\]*\"");
    private static final Pattern CALL_PATTERN = Pattern.compile("(\\w+)\\s*\\(");

    /** Escapes, comments, comprehensions with two variables, and variables that webhooks lack. */
    private static final Pattern UNSUPPORTED_SYNTAX_PATTERN = Pattern.compile(
            "[\\\\`]|//|\\(\\s*\\w+\\s*,\\s*\\w+\\s*,|\\b(params|variables|authorizer|namespaceObject)\\b");

    private static final String MAY_BE_CLEANUP_UPDATE_EXPR = and(
            "request.operation == 'UPDATE'",
            or(
                    "has(oldObject.metadata.deletionTimestamp)",
                    "object.metadata.?finalizers != oldObject.metadata.?finalizers",
                    "object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences"));

    /** The conditions of the built-in policies, which never fail. */
    private static final Set<String> BUILT_IN_CONDITIONS = BuiltInPolicies.names().stream()
            .flatMap(name -> BuiltInPolicies.loadWithExampleParameters(name).stream())
            .flatMap(each -> each.object().at("/spec/matchConditions").valueStream())
            .map(each -> each.path("expression").asString(""))
            .collect(Collectors.toSet());

    private WebhookSafeConditions() {}

    /** Returns an expression that is true if the conditions hold, and fails only for a request that the policy would reject. */
    static String toExpression(PolicyScope scope) {
        if (!scope.matchConditions().stream().allMatch(WebhookSafeConditions::isWebhookSafe)) {
            return TRUE;
        }
        String conditions = and(scope.matchConditions().stream().map(each -> "(" + each + ")"));
        if (BUILT_IN_CONDITIONS.containsAll(scope.matchConditions())) {
            return conditions;
        }
        String mayBeExempt = or(scope.exceptions().stream()
                .map(each ->
                        each.namespaces().isEmpty() ? TRUE : in(ScopeExpression.NAMESPACE_EXPR, each.namespaces())));
        return scope.rejectsOnError() ? or(mayBeExempt, MAY_BE_CLEANUP_UPDATE_EXPR, conditions) : TRUE;
    }

    private static boolean isWebhookSafe(String expression) {
        String code = STRING_LITERAL_PATTERN.matcher(expression).replaceAll("''");
        if (expression.length() > MAX_LENGTH
                || UNSUPPORTED_SYNTAX_PATTERN.matcher(code).find()) {
            return false;
        }
        Matcher calls = CALL_PATTERN.matcher(code);
        while (calls.find()) {
            if (!WEBHOOK_SAFE_FUNCTIONS.contains(calls.group(1))) {
                return false;
            }
        }
        return true;
    }
}
